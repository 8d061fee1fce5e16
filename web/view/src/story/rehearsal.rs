//! A story played to its end in a run of its own, which tells its author at once whether each step
//! comes.

use super::{Limits, Reading, STEPS_MAX, Story};
use crate::numbers::format_time;
use crate::text::{Lang, Text};

/// A reading that has gone as far as its story leads.
pub struct Rehearsal(Reading);

impl Rehearsal {
    /// Plays `source`. Returns `None` if it cannot be opened, or if the time runs out, which proves
    /// nothing about a step.
    pub fn new(source: Story, limits: Limits) -> Option<Self> {
        let (mut reading, mut player) = Reading::open(source, "", limits).ok()?;
        reading.skip_to(STEPS_MAX, &mut player, limits);
        (reading.is_at_end() || !(limits.is_out_of_time)()).then_some(Self(reading))
    }

    /// Returns whether every step comes.
    pub fn is_complete(&self) -> bool {
        self.0.is_at_end()
    }

    /// Names the step that never comes, or else lists the time of each step.
    pub fn describe(&self, lang: Lang) -> String {
        self.0.describe_obstacle(lang).unwrap_or_else(|| {
            let times: Vec<_> = self.0.times().map(format_time).collect();
            lang.translate_with(Text::StoryStepTimes, &[&lang.join_with_and(&times)])
        })
    }
}
