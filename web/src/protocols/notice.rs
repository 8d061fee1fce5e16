//! The line above every view of a run that breaks a rule on purpose. It cannot be dismissed.

use crate::action::Command;
use crate::figures::stamp;
use crate::text::Text;
use crate::ui::Scene;
use crate::wording::promise_text;
use crate::wording::vocabulary::mistake;
use yew::{Html, html};

/// The notice; nothing where all rules are kept.
pub fn notice(scene: &Scene) -> Html {
    mistake(&scene.frame.view, scene.ui.lang).map(|question| line(scene, question)).unwrap_or_default()
}

#[inline(never)]
fn line(scene: &Scene, question: &str) -> Html {
    let view = &scene.frame.view;
    let harm = view.broken.zip(view.broken_at).and_then(|(violation, seq)| {
        let at = stamp(scene.frame.trace().get(seq)?.at);
        let said = scene.fill(Text::BrokenAt, &[scene.say(promise_text(violation.invariant)), &at]);
        Some(html! { <button class="link" data-testid="harm" onclick={scene.on(Command::Visit(seq))}>{ "✕ " }{ said }</button> })
    });
    html! {
        <aside class="broken-rule" data-testid="mistake" aria-label={scene.say(Text::RuleBroken)}>
            <p><b>{ scene.say(Text::RuleBroken) }</b>{ " " }{ question }</p>{ harm }
        </aside>
    }
}
