//! The functions of a script that nothing calls, and the names that were probably meant as
//! functions.

use super::{Role, Script, runner};
use switchyard_base::hint::nearest_word;
use switchyard_base::interpreter::UnusedName;

/// Length of the prefix that identifies a function's name, so that `preem` matches
/// `should_preempt`.
const PREFIX_LEN: usize = 5;

/// Returns the unused definitions of `script` under `roles` (the kinds of policy that it
/// implements), each with the signature that was probably intended, if any. An unused value, unlike
/// a function, is listed only if its name resembles a missing function.
pub fn unused_definitions(roles: &[Role], script: &Script) -> Vec<(UnusedName, Option<String>)> {
    let Some(definitions) = roles.first().and_then(|role| runner::compile(*role, script).ok())
    else {
        return Vec::new();
    };
    let called_by_simulator = || roles.iter().flat_map(|role| role.functions());
    let missing = || {
        called_by_simulator()
            .filter(|(name, _)| definitions.functions.iter().all(|function| function.name != *name))
    };
    let explain = |unused: &UnusedName| {
        let lower = unused.name.to_lowercase();
        let is_similar = |name: &str| {
            lower.contains(&name[..PREFIX_LEN.min(name.len())])
                || nearest_word(&lower, &[name]).is_some()
        };
        let intended = missing().find(|(name, _)| is_similar(name));
        let intended = intended.map(|(name, arguments)| runner::signature(name, arguments));
        let should_report = if unused.is_function {
            called_by_simulator().all(|(name, _)| *name != unused.name)
        } else {
            intended.is_some()
        };
        should_report.then(|| (unused.clone(), intended))
    };
    definitions.unused.iter().filter_map(explain).collect()
}
