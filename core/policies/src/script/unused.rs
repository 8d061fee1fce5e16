//! The functions of a script that nothing calls, and the names that were probably meant as functions.

use super::{Role, Script, runner};
use switchyard_base::hint::nearest_word;
use switchyard_base::interpreter::UnusedName;

/// So many letters of a function's name tell it from the others: `preem` is in `should_preempt`.
const STEM: usize = 5;

/// What a script defines in vain in all of these roles, each with the signature that was probably meant.
pub fn unused(roles: &[Role], script: &Script) -> Vec<(UnusedName, Option<String>)> {
    let Some(outline) = roles.first().and_then(|role| runner::compile(*role, script).ok()) else { return Vec::new() };
    let called = || roles.iter().flat_map(|role| role.functions());
    let missing = || called().filter(|(name, _)| outline.functions.iter().all(|function| function.name != *name));
    let explain = |unused: &UnusedName| {
        let lower = unused.name.to_lowercase();
        let is_near =
            |name: &str| lower.contains(&name[..STEM.min(name.len())]) || nearest_word(&lower, &[name]).is_some();
        let meant = missing().find(|(name, _)| is_near(name));
        let meant = meant.map(|(name, arguments)| runner::signature(name, arguments));
        let is_vain = if unused.is_function { called().all(|(name, _)| *name != unused.name) } else { meant.is_some() };
        is_vain.then(|| (unused.clone(), meant))
    };
    outline.unused.iter().filter_map(explain).collect()
}
