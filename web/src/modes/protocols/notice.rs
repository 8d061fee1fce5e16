//! The notice above every view of a run whose consensus protocol deliberately breaks a rule. It
//! cannot be dismissed.

use crate::state::{Command, Scene};
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::Text;
use switchyard_picture::wording::invariant_text;
use switchyard_picture::wording::vocabulary::broken_rule_question;
use yew::{Html, html};

/// Renders the notice, or nothing if no rule is broken.
pub fn broken_rule_notice(scene: &Scene) -> Html {
    broken_rule_question(&scene.frame.view, scene.ui.lang)
        .map(|question| line(scene, question))
        .unwrap_or_default()
}

/// Renders the "What if ...?" `question` that describes the broken rule, with a link to the resulting safety violation, if any.
/*>>notice_line*/ fn line(scene: &Scene, question: &str) -> Html {
    let view = &scene.frame.view;
    let violation_link = view.broken.zip(view.broken_at).and_then(|(violation, seq)| {
        let at = format_time(scene.frame.trace().get(seq)?.at);
        let label = scene.fill(Text::ViolatedAt, &[scene.translate(invariant_text(violation.invariant)), &at]);
        Some(html! { <button class="link" data-testid="harm" onclick={scene.command_callback(Command::ExplainEvent(seq))}>{ "✕ " }{ label }</button> })
    });
    html! {
        <aside class="broken-rule" data-testid="mistake" aria-label={scene.translate(Text::RuleBroken)}>
            <p><b>{ scene.translate(Text::RuleBroken) }</b>{ " " }{ question }</p>{ violation_link }
        </aside>
    }
}
