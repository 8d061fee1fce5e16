//! A policy that the reader writes: its colours and edits, the scenarios to try it in, and its rivals.
//!
//! Scripts from links are untrusted, so every run here takes a bounded number of steps at a time.

pub mod tokens;
pub mod edit;
pub mod rivals;
pub mod verdict;

use crate::numbers::format_time;
use crate::text::{Lang, Text, TranslateError as _};
use switchyard::builtin;
use switchyard::clock::Time;
use switchyard::scenario::{RunConfig, Scenario};
use switchyard::script::{self, Fault, Role, Script, Slider};
use switchyard::session::Session;
use switchyard::subject::PictureKind;

/// The steps for which a new version is tried before it replaces the one that runs.
const TRIAL_STEPS: u64 = 40_000;
/// The events that a run keeps of which only the result is wanted.
const EVENTS_MAX: usize = 4_000;

/// Tasks on which first come, first served, shortest job first and the optimum all differ.
const TASKS: &str = "version: 1
nodes: [{name: cpu}]
workload:
  - class: tasks
    tasks: [{work: 6s}, {arrival: 1s, work: 8s}, {arrival: 1s, work: 2s}, {arrival: 1s, work: 1s}, {arrival: 4s, work: 3s},
      {arrival: 9s, work: 4s}, {arrival: 11s, work: 2s}, {arrival: 14s, work: 3s}]";

/// A scenario in which a role matters, and a moment of it at which there is something to see.
///
/// # Panics
/// Never: a test opens each.
pub fn sample_scenario(role: Role) -> (Scenario, Time) {
    let (scenario, seconds) = match role {
        Role::Queue => (Scenario::parse(TASKS).ok(), 12),
        Role::Balance => (builtin::scenario("fast-and-slow-round-robin"), 30),
        Role::Place => (builtin::scenario("packing-first-fit"), 30),
        Role::Retry => (builtin::scenario("full-jitter"), 8),
        _ => (builtin::scenario("autoscaler-oscillates"), 300),
    };
    (scenario.expect("a test opens every sample"), Time(seconds * 1_000_000))
}

/// The role whose decisions the picture of a subject shows.
pub fn role_of(subject: PictureKind) -> Option<Role> {
    Some(match subject {
        PictureKind::Queue => Role::Queue,
        PictureKind::Balance => Role::Balance,
        PictureKind::Packing => Role::Place,
        PictureKind::Requests => Role::Retry,
        PictureKind::Autoscale => Role::Autoscaler,
        _ => return None,
    })
}

/// The first role that a script has in a scenario.
pub fn scripted_role(scenario: &Scenario) -> Option<Role> {
    Role::ALL.into_iter().find(|role| scenario.policies.script(*role).is_some())
}

/// The role of a source, by the function that it defines.
pub fn role_in(source: &str) -> Option<Role> {
    let words: Vec<_> = tokens::lines(source).into_iter().flatten().filter(|it| !it.text.trim().is_empty()).collect();
    let defines = |name: &str| words.windows(2).any(|pair| pair[0].text == "fn" && pair[1].text == name);
    Role::ALL.into_iter().find(|role| defines(role.functions()[0].0))
}

/// What a role is called, and its rule in a sentence.
pub fn role_texts(role: Role) -> [Text; 2] {
    match role {
        Role::Queue => [Text::QueueDiscipline, Text::ScriptLeadQueue],
        Role::Balance => [Text::Balancer, Text::ScriptLeadBalance],
        Role::Place => [Text::PlacementRule, Text::ScriptLeadPlace],
        Role::Retry => [Text::RetryFamily, Text::ScriptLeadRetry],
        _ => [Text::ScriptAutoscaler, Text::ScriptLeadAutoscaler],
    }
}

/// A source as a script, with those of the `old` script's values that its own sliders allow.
///
/// # Errors
/// Why it does not compile.
pub fn compile(role: Role, source: &str, old: Option<&Script>) -> Result<Script, Fault> {
    let plain = Script::new(source);
    let sliders = script::sliders(role, &plain)?;
    let Some(old) = old else { return Ok(plain) };
    let defaults = script::sliders(role, &Script::new(old.source())).unwrap_or_default();
    // A default that was edited is meant to be seen, so it goes before the slider's position.
    let is_kept = |slider: &&Slider| defaults.contains(slider);
    let moved = script::sliders(role, old).unwrap_or_default().into_iter().filter(|it| !defaults.contains(it));
    let kept = moved.filter(|moved| sliders.iter().filter(is_kept).any(|slider| slider.name == moved.name));
    Ok(kept.fold(plain, |script, slider| script.with(&slider.name, slider.value)))
}

/// The fault at which the start of a run stops, if any.
pub fn trial_fault(config: &RunConfig) -> Option<Fault> {
    let mut session = Session::from_config_keeping(config.clone(), EVENTS_MAX).ok()?;
    session.advance(Time::NEVER, TRIAL_STEPS);
    session.world().script_fault().map(|halt| halt.fault.clone())
}

/// A fault as a sentence with its line.
pub fn fault_sentence(lang: Lang, fault: &Fault) -> String {
    let message = lang.translate_error(&fault.sentence());
    if fault.line == 0 { message } else { lang.fill(Text::ScriptAtLine, &[&fault.line.to_string(), &message]) }
}

/// Why a run has stopped for good, if a script has stopped it.
pub fn halt_sentence(lang: Lang, session: &Session) -> Option<String> {
    let halt = session.world().script_fault()?;
    Some(lang.fill(Text::ScriptHalted, &[&format_time(halt.at), &fault_sentence(lang, &halt.fault)]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_runs_in_the_sample_of_its_role_and_is_known_by_its_function() {
        switchyard_script::install();
        for role in Role::ALL {
            let (scenario, _) = sample_scenario(role);
            assert!(scenario.suits(role), "{role:?}");
            for example in role.examples() {
                let scripted = scenario.scripted(role, compile(role, example.source, None).unwrap());
                assert!(Session::new(scripted.clone()).is_ok(), "{}", example.key);
                assert_eq!(trial_fault(&scripted.clone().into()), None, "{}", example.key);
                let roles = [role_in(example.source), scripted_role(&scripted), role_of(PictureKind::of(&scripted))];
                assert_eq!(roles, [Some(role); 3], "{}", example.key);
            }
        }
        assert_eq!(role_in("// fn key(task, now)\nfn keys() {}"), None);
    }

    #[test]
    fn a_slider_keeps_its_position_until_its_declaration_changes() {
        switchyard_script::install();
        let source = |constant: &str| format!("const {constant};\nfn key(task, now) {{ task.work }}");
        let old = Script::new(&source("patience = param(10, 0, 60)")).with("patience", 30.0);
        let values = |constant: &str| {
            let script = compile(Role::Queue, &source(constant), Some(&old)).unwrap();
            script::sliders(Role::Queue, &script).unwrap().iter().map(|it| it.value).collect::<Vec<_>>()
        };
        assert_eq!(values("patience  = param(10, 0, 60)"), [30.0]);
        assert_eq!(values("patience = param(5, 0, 60)"), [5.0]);
        assert_eq!(values("other = param(10, 0, 60)"), [10.0]);
    }

    #[test]
    fn a_trial_finds_the_line_of_an_endless_loop() {
        switchyard_script::install();
        let endless = Script::new("fn key(task, now) {\n    loop {}\n}");
        let fault = trial_fault(&sample_scenario(Role::Queue).0.scripted(Role::Queue, endless).into()).unwrap();
        assert!(fault_sentence(Lang::En, &fault).starts_with("Line 2: "), "{fault:?}");
        assert!(fault_sentence(Lang::Zh, &fault).starts_with("第 2 行："), "{fault:?}");
    }
}
