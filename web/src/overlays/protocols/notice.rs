//! The notice above every view of a run whose consensus protocol deliberately breaks a rule. It
//! cannot be dismissed.

use crate::state::{Command, Scene};
use switchyard_view::numbers::format_time;
use switchyard_view::text::Text;
use switchyard_view::wording::invariant_text;
use switchyard_view::wording::vocabulary::injected_bug_description;
use yew::{Html, html};

/// Renders the notice, or nothing if no rule is broken.
pub fn broken_rule_notice(scene: &Scene) -> Html {
    injected_bug_description(&scene.frame.view, scene.ui.lang)
        .map(|question| notice_line(scene, question))
        .unwrap_or_default()
}

/// Renders the "What if ...?" `question` that describes the broken rule, with a link to the
/// resulting safety violation, if any.
fn notice_line(scene: &Scene, question: &str) -> Html {
    let view = &scene.frame.view;
    let violation_link = view.violation.zip(view.broken_at).and_then(|(violation, seq)| {
        let at = format_time(scene.frame.trace().get(seq)?.at);
        let label = scene.translate_with(Text::ViolatedAt, &[scene.translate(invariant_text(violation.invariant)), &at]);
        Some(html! { <button class="link" data-testid="harm" onclick={scene.command_callback(Command::ExplainEvent(seq))}>{ "✕ " }{ label }</button> })
    });
    html! {
        <aside class="broken-rule" data-testid="mistake" aria-label={scene.translate(Text::RuleBroken)}>
            <p><b>{ scene.translate(Text::RuleBroken) }</b>{ " " }{ question }</p>{ violation_link }
        </aside>
    }
}
