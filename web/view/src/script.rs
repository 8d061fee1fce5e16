//! Support for user-written policy scripts: their errors and fixes, sample scenarios, and
//! comparison with built-in policies. A script's `Role` is the kind of policy that it implements.
//!
//! Scripts from links are untrusted, so every run here takes a bounded number of steps at a time.

mod words;
pub mod fix;
pub mod comparison;
pub mod comparison_text;

use crate::budget::Budget;
use crate::effective;
use crate::numbers::format_time;
use crate::text::{Lang, Text};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::script::{self, Role, Script, ScriptError, Slider};
use switchyard_api::session::Session;
use switchyard_api::subject::PictureKind;
use switchyard_text::with_language;

/// The number of events retained by a run of which only the result is needed.
const EVENTS_MAX: usize = 4_000;

/// Tasks on which first come, first served, shortest job first and the optimum all differ.
const QUEUE_SAMPLE_YAML: &str = "version: 1
nodes: [{name: cpu}]
workload:
  - class: tasks
    tasks: [{work: 6s}, {arrival: 1s, work: 8s}, {arrival: 1s, work: 2s}, {arrival: 1s, work: 1s}, {arrival: 4s, work: 3s},
      {arrival: 9s, work: 4s}, {arrival: 11s, work: 2s}, {arrival: 14s, work: 3s}]";

/// Returns a scenario in which a policy of this `role` matters, and an interesting time in its run.
///
/// # Panics
/// Panics if a sample scenario is invalid, which a test rules out.
pub fn sample_scenario(role: Role) -> (Scenario, Time) {
    let (scenario, seconds) = match role {
        Role::Queue => (Scenario::parse(QUEUE_SAMPLE_YAML).ok(), 12),
        Role::Balance => (builtin::scenario("fast-and-slow-round-robin"), 30),
        Role::Place => (builtin::scenario("packing-first-fit"), 30),
        Role::Retry => (builtin::scenario("full-jitter"), 8),
        _ => (builtin::scenario("autoscaler-oscillates"), 300),
    };
    (scenario.expect("a test opens every sample"), Time(seconds * 1_000_000))
}

/// Returns the role of the policy whose decisions this kind of picture (a topic-specific drawing of
/// a run) shows.
pub fn role_for_picture(kind: PictureKind) -> Option<Role> {
    Some(match kind {
        PictureKind::Queue => Role::Queue,
        PictureKind::Balance => Role::Balance,
        PictureKind::Packing => Role::Place,
        PictureKind::Requests | PictureKind::System => Role::Retry,
        PictureKind::Autoscale => Role::Autoscaler,
        _ => return None,
    })
}

/// Returns the first role for which `model` uses a script.
pub fn scripted_role(model: &Model) -> Option<Role> {
    Role::ALL.into_iter().find(|role| effective::script(model, *role).is_some())
}

/// Infers the role of a script from the function that its `source` defines.
pub fn infer_role(source: &str) -> Option<Role> {
    let words = words::words(source);
    let defines = |name: &str| words.windows(2).any(|pair| pair == ["fn", name]);
    Role::ALL.into_iter().find(|role| {
        let (main_function, ..) = role.functions()[0];
        defines(main_function)
    })
}

/// Returns the name of `role` and a one-sentence description of its task.
pub fn role_texts(role: Role) -> [Text; 2] {
    match role {
        Role::Queue => [Text::QueueDiscipline, Text::ScriptHeadlineQueue],
        Role::Balance => [Text::Balancer, Text::ScriptHeadlineBalance],
        Role::Place => [Text::PlacementRule, Text::ScriptHeadlinePlace],
        Role::Retry => [Text::RetryFamily, Text::ScriptHeadlineRetry],
        _ => [Text::ScriptAutoscaler, Text::ScriptHeadlineAutoscaler],
    }
}

/// Compiles `source`, keeping the slider values of the `old` script for parameters whose
/// declaration is unchanged. Each `param(...)` that a script declares gets a slider.
///
/// # Errors
/// Returns an error if `source` does not compile.
pub fn compile(role: Role, source: &str, old: Option<&Script>) -> Result<Script, ScriptError> {
    let compiled = Script::new(source);
    let sliders = script::compile_and_list_params(role, &compiled)?;
    let Some(old) = old else { return Ok(compiled) };
    let defaults =
        script::compile_and_list_params(role, &Script::new(old.source())).unwrap_or_default();
    // If the user edited a default, they want to see its effect, so it overrides the slider's
    // position.
    let is_unchanged = |slider: &&Slider| defaults.contains(slider);
    let moved = script::compile_and_list_params(role, old)
        .unwrap_or_default()
        .into_iter()
        .filter(|it| !defaults.contains(it));
    let carried_over = moved.filter(|moved| {
        sliders.iter().filter(is_unchanged).any(|slider| slider.name == moved.name)
    });
    Ok(carried_over.fold(compiled, |script, slider| script.with(&slider.name, slider.value)))
}

/// Runs the first slice of `scenario` and returns the script error that stopped it, if any. A later
/// error stops the run when it gets there.
pub fn trial_run_error(scenario: &Scenario) -> Option<ScriptError> {
    let mut session = Session::with_event_limit(scenario.clone(), EVENTS_MAX).ok()?;
    let _ = Budget::slice().advance(&mut session, Time::NEVER);
    session.world().script_fault().map(|halt| halt.fault.clone())
}

/// Formats a script error as a sentence with its line number.
pub fn describe_script_error(lang: Lang, fault: &ScriptError) -> String {
    let message = with_language(lang, || fault.message_with_suggestion());
    if fault.line == 0 {
        message
    } else {
        lang.translate_with(Text::ScriptAtLine, &[&fault.line.to_string(), &message])
    }
}

/// Returns an explanation if a script error has permanently stopped the run.
pub fn describe_script_halt(lang: Lang, session: &Session) -> Option<String> {
    let halt = session.world().script_fault()?;
    Some(lang.translate_with(
        Text::ScriptHalted,
        &[&format_time(halt.at), &describe_script_error(lang, &halt.fault)],
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_runs_in_its_sample_and_has_its_role_inferred() {
        switchyard_script::install();
        for role in Role::ALL {
            let (scenario, _) = sample_scenario(role);
            assert!(scenario.has_decisions_for(role), "{role:?}");
            for example in role.examples() {
                let scripted =
                    scenario.with_script(role, compile(role, example.source, None).unwrap());
                assert!(Session::new(scripted.clone()).is_ok(), "{}", example.key);
                assert_eq!(trial_run_error(&scripted.clone()), None, "{}", example.key);
                let roles = [
                    infer_role(example.source),
                    scripted_role(&Model::new(&scripted)),
                    role_for_picture(PictureKind::from_model(&Model::new(&scripted))),
                ];
                assert_eq!(roles, [Some(role); 3], "{}", example.key);
            }
        }
        assert_eq!(infer_role("// fn key(task, now)\nfn keys() {}"), None);
    }

    #[test]
    fn a_slider_keeps_its_position_until_its_declaration_changes() {
        switchyard_script::install();
        let source =
            |constant: &str| format!("const {constant};\nfn key(task, now) {{ task.work }}");
        let old = Script::new(&source("patience = param(10, 0, 60)")).with("patience", 30.0);
        let values = |constant: &str| {
            let script = compile(Role::Queue, &source(constant), Some(&old)).unwrap();
            script::compile_and_list_params(Role::Queue, &script)
                .unwrap()
                .iter()
                .map(|it| it.value)
                .collect::<Vec<_>>()
        };
        assert_eq!(values("patience  = param(10, 0, 60)"), [30.0]);
        assert_eq!(values("patience = param(5, 0, 60)"), [5.0]);
        assert_eq!(values("other = param(10, 0, 60)"), [10.0]);
    }

    #[test]
    fn a_trial_finds_the_line_of_an_endless_loop() {
        switchyard_script::install();
        let endless = Script::new("fn key(task, now) {\n    loop {}\n}");
        let fault =
            trial_run_error(&sample_scenario(Role::Queue).0.with_script(Role::Queue, endless))
                .unwrap();
        assert!(describe_script_error(Lang::En, &fault).starts_with("Line 2: "), "{fault:?}");
        assert!(describe_script_error(Lang::Zh, &fault).starts_with("第 2 行："), "{fault:?}");
    }
}
