//! Loads Rhai script files as policies, and displays the output of their `print` and `debug` calls.

use super::{input, output};
use anyhow::{Context as _, Result};
use switchyard_api::clock::Time;
use switchyard_api::race::{Lane, Setting};
use switchyard_api::scenario::Scenario;
use switchyard_api::script::compact_code;
use switchyard_api::script::{PrintedLine, Role, Script, compile_and_list_params};
use switchyard_api::world::World;

/// The number of simulation steps between checks of whether the script output has reached its
/// limit.
const STEPS_PER_CHECK: u64 = 20_000;

/// A script file that replaces a policy.
#[derive(Clone)]
pub struct ScriptFile {
    /// The kind of decision that the script makes, such as queueing or balancing.
    role: Role,
    script: Script,
    pub name: String,
    /// The scenario key that the script replaces, such as `policies.queue`.
    pub policy_path: String,
    /// The policy as JSON, to be assigned to `policy_path`.
    pub policy_json: String,
}

impl ScriptFile {
    /// Compiles the text of a file.
    pub fn new(role: Role, name: &str, source: &str) -> Result<Self> {
        let script = Script::new(source);
        // Only compile errors matter here, not the sliders (the script's adjustable parameters).
        compile_and_list_params(role, &script).with_context(|| input::display_name(name))?;
        let policy = serde_json::json!({ "script": script }).to_string();
        Ok(Self {
            role,
            script,
            name: name.to_owned(),
            policy_path: format!("policies.{}", role.key()),
            policy_json: policy,
        })
    }

    /// Reads the value of `--script`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let (role_key, name) = text.split_once('=').unwrap_or_default();
        let role = Role::from_key(role_key.trim())
            .ok_or("expected queue, balance, place, retry or autoscaler, then = and a file")?;
        input::read_text_any_encoding(name)
            .and_then(|source| Self::new(role, name, &source))
            .map_err(|error| format!("{error:#}"))
    }

    /// Loads the script file named by an override such as `policies.queue=mine.rhai`, using `read`
    /// to get its text. Returns `None` if the override names no script file.
    pub fn from_override(
        path: &str,
        value: &str,
        read: impl FnOnce(&str) -> Result<String>,
    ) -> Result<Option<Self>> {
        let name = serde_json::from_str(value)
            .unwrap_or_else(|_| value.trim().trim_matches('\'').to_owned());
        if !name.ends_with(".rhai") {
            return Ok(None);
        }

        let role = path
            .strip_prefix("policies.")
            .or_else(|| Some(path.strip_prefix("workload.")?.rsplit_once('.')?.1))
            .and_then(Role::from_key);
        role.map(|role| Self::new(role, &name, &read(&name)?)).transpose()
    }

    /// Returns the additional override, if any, without which the script would never be called.
    pub fn required_override(&self) -> Option<(&'static str, &'static str)> {
        switchyard_api::scenario::Policies::script_override(self.role)
    }

    /// Returns the overrides that `--script` implies. They clear the scenario's expectations, which
    /// apply only to its original policies.
    pub fn overrides(&self) -> impl Iterator<Item = (&str, &str)> {
        [(&*self.policy_path, &*self.policy_json), ("expect", "{}")]
            .into_iter()
            .chain(self.required_override())
    }
}

/// Replaces the names of script files in a setting (a named list of scenario overrides, `sets`) by
/// their scripts. The setting keeps its name.
pub fn inline_script_files(
    setting: &mut Setting,
    mut read: impl FnMut(&str) -> Result<String>,
) -> Result<()> {
    for (path, value) in &mut setting.sets {
        if let Some(file) = ScriptFile::from_override(path, value, &mut read)? {
            *value = file.policy_json;
        }
    }
    Ok(())
}

/// Returns a note for each `--script` file that none of the `scenarios` uses.
pub fn unused_script_notes<'a>(
    files: &[ScriptFile],
    scenarios: impl Iterator<Item = &'a Scenario> + Clone,
) -> Vec<String> {
    let is_replaced = |file: &&ScriptFile| {
        let mut active_scripts =
            scenarios.clone().filter_map(|scenario| scenario.policies.script(file.role));
        active_scripts.all(|script| script.source() != file.script.source())
    };
    let note = |file: &ScriptFile| {
        let role_key = file.role.key();
        let name = &file.name;
        output::escape_controls(&format!(
            "--script {role_key}={name} has no effect, because {} is replaced in every run; to compare it, \
             name the file among the values of {role_key}",
            file.policy_path
        ))
    };
    files.iter().filter(is_replaced).map(note).collect()
}

/// Writes what the scripts of a run have printed to standard error. `lane` names the variant if
/// several are compared.
pub fn show_output(world: &World, lane: Option<&str>) {
    let lane = lane.map(|name| format!("{name}, ")).unwrap_or_default();
    for PrintedLine { role, text, at, .. } in world.script_output() {
        output::eprint_line(
            output::escape_controls(&format!("[{lane}{} at {at}] {text}", role.key()))
                .replace('\n', "\\n"),
        );
    }
    if world.is_script_output_truncated() {
        output::print_note(format_args!(
            "only the first {} lines of print and debug are shown",
            world.script_output().len()
        ));
    }
}

/// Prints the script output of each compared variant (lane) under its first seed. A comparison does
/// not retain its simulations, so each lane that may print is run an extra time.
pub fn show_output_of_lanes(lanes: &[Lane]) -> Result<()> {
    for lane in lanes.iter().filter(|lane| may_print(&lane.scenario)) {
        let mut world = World::new(&lane.scenario)?;
        while !world.is_script_output_truncated()
            && !world.run_with_step_limit(Time::NEVER, STEPS_PER_CHECK, &mut ())
        {}
        show_output(&world, Some(&lane.setting.name));
    }
    Ok(())
}

/// Returns a note that script output is suppressed, if any scenario may print. Used by commands
/// with too many runs to show it.
pub fn suppressed_output_note<'a>(
    mut scenarios: impl Iterator<Item = &'a Scenario>,
) -> Option<String> {
    scenarios
        .any(may_print)
        .then(|| "print and debug show nothing in a sweep: use switchyard run".to_owned())
}

fn may_print(scenario: &Scenario) -> bool {
    let mut codes = scenario.scripts().map(compact_code);
    codes.any(|code| code.contains("print(") || code.contains("debug("))
}
