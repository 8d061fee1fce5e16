//! Renders the task from `static/own-raft/task-LANGUAGE.md`.
//!
//! The file has a title, a section for each stage, and then the sections that all stages share. It
//! uses only this part of Markdown: `##` headings, paragraphs and list items of one line each,
//! fenced code without empty lines, and code in backticks.

use switchyard_own_raft::Stage;
use yew::{Html, html};

/// Renders the section of `stage`, followed by the shared sections.
pub fn render(task: &str, stage: Stage) -> Vec<Html> {
    render_blocks(&sections_for(task, stage))
}

/// Renders the blocks of `text`, between which there are empty lines.
pub fn render_blocks(text: &str) -> Vec<Html> {
    let mut blocks = Vec::new();
    for block in text.split("\n\n").map(str::trim).filter(|block| !block.is_empty()) {
        blocks.push(if let Some(heading) = block.strip_prefix("## ") {
            html! { <h3>{ heading }</h3> }
        } else if let Some(code) = block.strip_prefix("```js\n") {
            html! { <pre translate="no">{ code.trim_end_matches(['`', '\n']) }</pre> }
        } else if let Some(items) = block.strip_prefix("- ") {
            html! { <ul>{ for items.split("\n- ").map(|item| html! { <li>{ inline(item) }</li> }) }</ul> }
        } else {
            html! { <p>{ inline(block) }</p> }
        });
    }
    blocks
}

fn sections_for(task: &str, stage: Stage) -> String {
    let mut text = String::new();
    for (position, section) in task.split("\n## ").enumerate() {
        if position == stage.number() || position > Stage::ALL.len() {
            text.extend(["\n## ", section]);
        }
    }
    text
}

fn inline(text: &str) -> Html {
    let piece = |(index, piece): (usize, &str)| {
        if index % 2 == 1 {
            html! { <code>{ piece }</code> }
        } else {
            Html::from(piece)
        }
    };
    text.split('`').enumerate().map(piece).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_own_raft::MessageKind;

    const TASKS: [&str; 2] = [
        include_str!("../../../../../static/own-raft/task-en.md"),
        include_str!("../../../../../static/own-raft/task-zh.md"),
    ];

    #[test]
    fn each_stage_has_its_own_section_and_the_interface() {
        for task in TASKS {
            for stage in Stage::ALL {
                let text = sections_for(task, stage);
                let heading = text.trim_start().lines().next().unwrap();
                assert!(heading.contains(&stage.number().to_string()), "{heading}");
                assert_eq!(text.matches("\n## ").count(), task.matches("\n## ").count() - 2);
                assert!(MessageKind::ALL.iter().all(|kind| text.contains(kind.name())));
            }
        }
    }
}
