//! Notes about settings that have no effect or do not fit together: as a list, and as a bar above
//! the page that unfolds to that list.

use crate::state::Scene;
use switchyard_api::scenario::Note;
use switchyard_text::capitalised;
use switchyard_view::text::{Lang, Text};
use yew::{Html, html};

/// Renders the notes bar for `scene` (the page's state). The bar is hidden in a side-by-side
/// comparison of policies, where each shows its own notes, and in figures embedded in other pages,
/// whose readers cannot act on them. The comparison of two timelines, the job table and the
/// Kubernetes cluster view hide it too.
pub fn bar(scene: &Scene) -> Html {
    let is_shown = !scene.frame.unused_setting_notes.is_empty()
        && scene.ui.embed.is_none()
        // A knob may turn a setting of a built-in scenario off on purpose.
        && scene.ui.knob.as_ref().is_none_or(|knob| knob.builtin_index.is_none())
        && !scene.ui.mode.hides_run
        && scene.ui.overlay(&scene.frame).is_none();
    if is_shown {
        collapsible_bar(scene)
    } else {
        html! {}
    }
}

fn collapsible_bar(scene: &Scene) -> Html {
    let paths: Vec<_> =
        scene.frame.unused_setting_notes.iter().map(|note| note.path.as_str()).collect();
    // A note without a path is a warning about the whole scenario.
    let (title, paths) =
        match scene.frame.unused_setting_notes.iter().find(|note| note.path.is_empty()) {
            Some(warning) => headline(warning.reason_in(scene.ui.lang)),
            None => (scene.translate(Text::NoEffect).to_owned(), paths.join(", ")),
        };
    html! {
        <aside class="notes-bar" aria-label={title.clone()}>
            <details>
                <summary data-testid="notes-bar"><b>{ title }</b><code>{ paths }</code></summary>
                { list(scene.ui.lang, &scene.frame.unused_setting_notes, "notes") }
            </details>
        </aside>
    }
}

/// Returns the first clause of `reason` with a capital letter, and the path that precedes it.
fn headline(reason: &str) -> (String, String) {
    let is_path = |text: &str| text.chars().all(|it| it.is_ascii_graphic());
    let (path, text) = match reason.split_once([':', '：']) {
        Some((path, text)) if is_path(path) => (path, text.trim_start()),
        _ => ("", reason),
    };
    let clause = text.split([':', '：', ';', '；']).next().unwrap_or(text);
    (capitalised(clause), path.to_owned())
}

/// Renders each note's setting and reason, or nothing if there are no notes.
pub fn list(lang: Lang, notes: &[Note], testid: &str) -> Html {
    let item =
        |note: &Note| html! { <li><code>{ &note.path }</code>{ " " }{ note.reason_in(lang) }</li> };
    html! {
        if !notes.is_empty() {
            // The list may scroll, so it must be focusable.
            <ul class="notes" tabindex="0" data-testid={testid.to_owned()}>{ for notes.iter().map(item) }</ul>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::headline;

    #[test]
    fn a_folded_warning_names_its_problem_and_not_only_its_path() {
        for (reason, title, path) in [
            ("workload.4: its backlog grows; add replicas", "Its backlog grows", "workload.4"),
            ("workload.4：积压会无限增长；请增加副本", "积压会无限增长", "workload.4"),
            ("nothing runs: there is no task", "Nothing runs", ""),
        ] {
            assert_eq!(headline(reason), (title.to_owned(), path.to_owned()));
        }
    }
}
