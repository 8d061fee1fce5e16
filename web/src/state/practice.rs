//! A Gantt chart that a student draws.

use switchyard::jobs::practice::Slots;

/// The table that it is for, and what is filled in so far.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Practice {
    /// That of the table.
    pub seed: u32,
    /// Whether its jobs do I/O.
    pub has_io: bool,
    /// The right chart; `None` when it has too many slots to be drawn.
    pub slots: Option<Slots>,
    /// For each slot its job, `Some(None)` for none, and `None` while it is blank.
    pub answer: Vec<Option<Option<usize>>>,
    /// The slot that is filled in next.
    pub cursor: usize,
    /// True from a check until the next change.
    pub is_checked: bool,
}

/// A request about practice. Keys may come faster than the page is drawn, so none depends on what was drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PracticeRequest {
    /// The table of this seed, with or without I/O.
    Begin(u32, bool),
    /// Fills in the slot at the cursor, which moves on.
    Fill(Option<usize>),
    /// Erases that slot, or the one before a blank one.
    Erase,
    /// Moves the cursor by so many slots.
    MoveBy(isize),
    /// Moves the cursor.
    MoveTo(usize),
    /// Checks the chart, and moves the cursor to the first slot that is wrong or blank.
    Check,
    /// Shows the table with its solution.
    End,
}

impl Practice {
    /// The first slot that is wrong, or else the first that is blank; `None` when the chart is right.
    pub fn first_unsolved_slot(&self) -> Option<usize> {
        let slots = self.slots.as_ref()?;
        let is_blank = |slot: &usize| self.answer.get(*slot).is_none_or(Option::is_none);
        slots.first_wrong(&self.answer).or_else(|| (0..slots.jobs.len()).find(is_blank))
    }

    pub(super) fn change(&mut self, request: PracticeRequest) {
        let Some(last) = self.slots.as_ref().map(|slots| slots.jobs.len() - 1) else { return };
        self.answer.resize(last + 1, None);
        match request {
            PracticeRequest::Fill(job) => {
                self.answer[self.cursor] = Some(job);
                self.is_checked = false;
                self.cursor = (self.cursor + 1).min(last);
            }
            PracticeRequest::Erase => {
                self.cursor = self.cursor.saturating_sub(self.answer[self.cursor].is_none().into());
                self.answer[self.cursor] = None;
                self.is_checked = false;
            }
            PracticeRequest::MoveBy(slots) => self.cursor = self.cursor.saturating_add_signed(slots).min(last),
            PracticeRequest::MoveTo(slot) => self.cursor = slot.min(last),
            PracticeRequest::Check => {
                self.cursor = self.first_unsolved_slot().unwrap_or(self.cursor);
                self.is_checked = true;
            }
            PracticeRequest::Begin(..) | PracticeRequest::End => {}
        }
    }
}
