//! The dialog for choosing consensus protocols, and optionally one rule of each to break
//! deliberately.

use crate::state::{Command, Scene};
use crate::widgets::dialog::Modal;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::consensus::{
    BrokenRule, Consensus, ControlPlaneConfig, ControlPolicy, MISTAKE_PARAM_KEY, profile,
};
use switchyard_api::policy::{Entry, Family as _, Value};
use switchyard_view::protocol_choice::with_protocols;
use switchyard_view::race::LANES_MAX;
use switchyard_view::text::{Text, policy_name, policy_summary, translate_protocol_phrase};
use yew::{Callback, Component, Context, Html, MouseEvent, html};

/// The protocol selection dialog.
pub struct ProtocolChooser {
    chosen: Vec<ControlPolicy>,
}

/// A change to one of the dialog's checkboxes.
pub enum Toggle {
    /// Adds or removes the protocol with this key.
    Protocol(&'static str),
    /// Selects a deliberate mistake (the rule to break) for the protocol with this key. Mistakes
    /// are numbered from 1, and 0 means none.
    Mistake(&'static str, usize),
}

impl Component for ProtocolChooser {
    type Message = Toggle;
    /// The page's state, whose `frame` is a snapshot of the current run.
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let session = cx.props().frame.session();
        let mut chosen: Vec<ControlPolicy> = Vec::new();
        for control in
            session.model().control.clone().into_iter().chain(session.model().compared_protocols())
        {
            // A profile describes a protocol, including the rules that can be broken.
            if profile(control.key()).is_some()
                && chosen.iter().all(|existing| existing.key() != control.key())
            {
                chosen.push(control);
            }
        }
        Self { chosen }
    }

    fn update(&mut self, _cx: &Context<Self>, toggle: Toggle) -> bool {
        let (Toggle::Protocol(key) | Toggle::Mistake(key, _)) = toggle;
        let with_mistake =
            |control: ControlPolicy, rule| control.with(MISTAKE_PARAM_KEY, Value::Choice(rule));
        match (toggle, self.chosen.iter().position(|control| control.key() == key)) {
            (Toggle::Protocol(_), Some(index)) => drop(self.chosen.remove(index)),
            (Toggle::Protocol(_), None) => self.chosen.extend(ControlPolicy::new(key)),
            (Toggle::Mistake(_, rule), Some(index)) => {
                self.chosen[index] = with_mistake(self.chosen[index].clone(), rule)
            }
            (Toggle::Mistake(_, rule), None) => self
                .chosen
                .extend(ControlPolicy::new(key).map(|control| with_mistake(control, rule))),
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let lang = scene.ui.lang;
        let run = run_callback(scene, self.chosen.clone());
        // A comparison runs each protocol in its own lane, so `LANES_MAX` limits the choice.
        let count = self.chosen.len();
        html! {
            <Modal scene={scene.clone()} title={Text::Protocols} name="protocols-sheet">
                <Stylesheet text={super::STYLESHEET} />
                <p>{ scene.translate(Text::ProtocolsHint) }</p>
                <ul class="protocol-list">{ for Consensus::TABLE.iter().filter_map(|entry| self.protocol_row(cx, entry)) }</ul>
                <footer>
                    <button class="plain main" data-testid="run-protocols" disabled={!(1..=LANES_MAX).contains(&count)} onclick={run}>
                        { lang.translate_count(count.max(1) as u64, Text::ProtocolsRun, Text::ProtocolsCompare) }</button>
                </footer>
            </Modal>
        }
    }
}

impl ProtocolChooser {
    fn protocol_row(
        &self,
        cx: &Context<Self>,
        entry: &'static Entry<ControlPlaneConfig>,
    ) -> Option<Html> {
        let scene = cx.props();
        let key = entry.key;
        let rules = profile(entry.key)?.mistakes;
        let lang = scene.ui.lang;
        let selected = self.chosen.iter().find(|control| control.key() == key);
        let mistake = selected.and_then(ControlPolicy::injected_bug);

        let name = policy_name::<Consensus>(lang, entry);
        let run_alone = run_callback(scene, vec![selected.cloned().or(ControlPolicy::new(key))?]);

        let rule = |(number, rule): (usize, &'static BrokenRule)| {
            let checked = mistake == Some(rule.key);
            let onchange =
                cx.link().callback(move |_| Toggle::Mistake(key, if checked { 0 } else { number }));
            html! {
                <li>
                    <label><input type="checkbox" data-testid={format!("break-{}", rule.key)} {checked} {onchange} />{ translate_protocol_phrase(lang, rule.question) }</label>
                    <button class="link" data-testid={format!("show-{}", rule.key)} onclick={scene.command_callback(Command::OpenText(rule.example.to_owned()))}>
                        { scene.translate(Text::ShowBugEffect) }</button>
                </li>
            }
        };

        Some(html! {
            <li>
                <label>
                    <input type="checkbox" data-testid={format!("choose-{key}")} checked={selected.is_some()} onchange={cx.link().callback(move |_| Toggle::Protocol(key))} />
                    <span><b>{ name }</b>{ " " }{ policy_summary::<Consensus>(lang, entry) }</span>
                </label>
                <button class="plain boxed" data-testid={format!("run-{key}")} aria-label={scene.translate_with(Text::ProtocolsRunAlone, &[name])} onclick={run_alone}>
                    { scene.translate(Text::ProtocolsRun) }</button>
                if !rules.is_empty() {
                    <details>
                        <summary data-testid={format!("rules-{key}")}>{ scene.translate(Text::BreakRule) }if mistake.is_some() { { " ✓" } }</summary>
                        <ul>{ for (1..).zip(rules).map(rule) }</ul>
                    </details>
                }
            </li>
        })
    }
}

/// Returns the callback that starts the current scenario under the `chosen` protocols.
fn run_callback(scene: &Scene, chosen: Vec<ControlPolicy>) -> Callback<MouseEvent> {
    let frame = scene.frame.clone();
    let lang = scene.ui.lang;
    scene.emit.reform(move |_| {
        let session = frame.session();
        let scenario = with_protocols(session.scenario(), &chosen, lang);
        Command::StartScenario(Box::new(scenario), None)
    })
}
