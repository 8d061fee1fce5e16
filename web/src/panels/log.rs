//! The replicated logs as the cluster picture draws them, with a row for every control node.

use crate::state::{Command, Scene, filter_callback, parse_data_about_token};
use crate::widgets::drawing::drawing;
use switchyard_view::pictures::{Canvas, describe_logs, draw_logs, logs_height};
use switchyard_view::text::Text;
use web_sys::Element;
use yew::{Html, MouseEvent, TargetCast, html};

/// Renders the log panel. A click on a name or an entry selects its subject.
pub fn panel(scene: &Scene) -> Html {
    let node_count = scene.frame.view.control.len();
    if node_count == 0 {
        return html! { <p class="soft">{ scene.translate(Text::NoLog) }</p> };
    }

    let (frame, lang, selected) = (scene.frame.clone(), scene.ui.lang, scene.ui.selected.part());
    let label = lang.join_sentences(describe_logs(&frame, lang));
    // The widest card is also the highest.
    let height = logs_height(node_count, f64::INFINITY);
    let logs = drawing(Some(label), Some(height), move |svg, area| {
        let mut canvas = Canvas::exact(&frame, lang, [area.width, area.height]);
        canvas.interaction.selected = selected;
        canvas.interaction.is_live = true;
        draw_logs(svg, &canvas, area);
    });

    let onclick = filter_callback(&scene.emit, |event: MouseEvent| {
        let part = event.target_dyn_into::<Element>()?.closest("[data-about]").ok()??;
        Some(Command::Select(parse_data_about_token(&part.get_attribute("data-about")?)?))
    });
    html! { <div class="log" tabindex="0" data-testid="log" {onclick}>{ logs }</div> }
}
