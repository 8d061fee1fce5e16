//! The figure of a race: the figure of each lane below its name, all at one time.

use super::picture::Emphasis;
use super::sheet::{MARGIN, Sheet};
use super::{FigureOptions, frame_at, summary_sentence, title};
use crate::player::Player;
use crate::race::LaneChoice;
use crate::wording::policy::lane_name;
use switchyard_api::clock::Time;
use switchyard_diagram::svg::{Colour, Style, TextStyle};

/// Renders the race that `player` runs between `choices`, at time `at`.
pub fn draw_race(
    player: &mut Player,
    choices: &[LaneChoice],
    at: Time,
    request: &FigureOptions,
) -> String {
    let lang = request.lang;
    let run = frame_at(player, at, request);
    let lanes = run.lane_frames();
    let mut sheet = Sheet::new(&run, request);

    for (index, lane) in lanes.iter().enumerate() {
        if index > 0 {
            sheet.bottom += 16.0;
            let rule = [MARGIN, sheet.bottom, sheet.width - MARGIN, sheet.bottom];
            sheet.svg.line(rule, Style::line(Colour::StrongLine, 1.0));
        }
        sheet.bottom += 10.0;
        let name = lane_name(lang, index, choices);
        let sentence = summary_sentence(lane, &sheet.request);
        sheet.add_paragraph(&name, TextStyle::new(16.0, Colour::Text).bold(), 2);
        sheet.add_paragraph(&sentence, TextStyle::new(13.0, Colour::MutedText), 3);
        sheet.transcript.extend([name, sentence]);

        // Every lane shares its scales with the first, which is drawn against the second.
        let rival = lanes.get(usize::from(index == 0));
        sheet.add_views(lane, Emphasis { rival, pointed: None });
        sheet.add_broken_rules(lane);
    }

    let title = sheet.title(&title(&run, lang), &run);
    sheet.finish(&title, "")
}
