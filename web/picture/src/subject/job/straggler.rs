//! A slow task against its speculative copy.

use super::model::{Model, RunningTask, Straggler};
use super::tile::meter;
use crate::chart::bars::caption_bar;
use crate::numbers::format_percent;
use crate::parts::{heading_style, label};
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

/// Draws into an area of at least 34 pixels in height; from 54 on, under a title.
pub fn draw(pen: &mut SvgBuilder, model: &Model, race: &Straggler, mut area: Area) {
    let lang = model.lang;
    if area.height >= 54.0 {
        let title = lang
            .fill(if race.copy.is_some() { Text::JobRace } else { Text::JobStraggler }, &[&race.original.task.name]);
        label(pen, (area.x, area.y + 12.0), TextStyle { colour: Colour::Text, ..heading_style() }, area.width, &title);
        area = area.split_top(19.0, 0.0).1;
    }
    let sides = [(Some(race.original), Text::JobOriginalOn, Colour::Bad), (race.copy, Text::JobCopyOn, Colour::Good)];
    for (place, (runner, text, colour)) in sides.into_iter().enumerate() {
        let (left, bar) = area.cell(place, [1, 2], 4.0).split_left(108.0, 4.0);
        let at = (left.x, left.middle().1 + 4.0);
        let Some(runner @ RunningTask { node, .. }) = runner else {
            label(pen, at, TextStyle::new(12.0, Colour::Soft), area.width, lang.translate(Text::JobNoCopy));
            continue;
        };
        label(
            pen,
            at,
            TextStyle::new(12.0, colour).bold(),
            left.width,
            &lang.fill(text, &[&model.frame.node_name(node)]),
        );
        keyed_group(pen, &format!("runner-{}", runner.task.id.0), (0.0, 0.0), |pen| {
            let filled = meter(pen, bar, colour, runner.progress());
            let text = format!("{} %", format_percent(runner.progress()));
            let (on, colour) = if runner.progress() >= 0.5 {
                (filled, Colour::OnClass)
            } else {
                (bar.split_left(filled.width, 0.0).1, Colour::Text)
            };
            caption_bar(pen, on, colour, &[&text]);
        });
    }
}
