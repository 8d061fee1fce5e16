//! Draws the progress of a slow task beside that of its speculative copy.

use super::model::{JobModel, RunningTask, Straggler};
use crate::chart::bars::caption_bar;
use crate::drawing::{draw_label, draw_progress_bar, heading_style};
use crate::numbers::format_percent;
use crate::pictures::canvas::keyed_group;
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

/// Draws both progress bars. `area` must be at least 34 pixels high, and a title is added if it is
/// at least 54.
pub fn draw(svg: &mut SvgBuilder, model: &JobModel, straggler: &Straggler, mut area: Area) {
    let lang = model.lang;
    if area.height >= 54.0 {
        let title = lang.translate_with(
            if straggler.copy.is_some() { Text::JobOriginalVersusCopy } else { Text::JobStraggler },
            &[&straggler.original.task.name],
        );
        draw_label(
            svg,
            (area.x, area.y + 12.0),
            TextStyle { colour: Colour::Text, ..heading_style() },
            area.width,
            &title,
        );
        area = area.split_top(19.0, 0.0).1;
    }

    let rows = [
        (Some(straggler.original), Text::JobOriginalOn, Colour::Bad),
        (straggler.copy, Text::JobCopyOn, Colour::Good),
    ];
    for (row, (running_task, text, colour)) in rows.into_iter().enumerate() {
        let (left, bar) = area.cell(row, [1, 2], 4.0).split_left(108.0, 4.0);
        let position = (left.x, left.middle().1 + 4.0);
        let Some(running_task @ RunningTask { node, .. }) = running_task else {
            draw_label(
                svg,
                position,
                TextStyle::new(12.0, Colour::MutedText),
                area.width,
                lang.translate(Text::JobNoCopy),
            );
            continue;
        };

        draw_label(
            svg,
            position,
            TextStyle::new(12.0, colour).bold(),
            left.width,
            &lang.translate_with(text, &[&model.frame.node_name(node)]),
        );
        keyed_group(svg, &format!("runner-{}", running_task.task.id.0), (0.0, 0.0), |svg| {
            let filled = draw_progress_bar(svg, bar, colour, running_task.progress());
            let text = format!("{} %", format_percent(running_task.progress()));
            let (label_area, colour) = if running_task.progress() >= 0.5 {
                (filled, Colour::TextOnFill)
            } else {
                (bar.split_left(filled.width, 0.0).1, Colour::Text)
            };
            caption_bar(svg, label_area, colour, &[&text]);
        });
    }
}
