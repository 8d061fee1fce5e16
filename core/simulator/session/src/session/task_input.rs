//! The input with which a user sends one typical task.

use super::Session;
use switchyard_base::clock::Duration;
use switchyard_scenario::model::Model;
use switchyard_scenario::{Input, Submit};

impl Session {
    /// Returns an input that submits one task like those of the first source. If no worker could
    /// run it, the input is a client's write. Returns `None` if the run accepts neither.
    pub fn task_input(&self) -> Option<Input> {
        let is_accepted = |input: &Input| self.check_input(input).is_ok();
        typical_submit(&self.model)
            .filter(is_accepted)
            .or_else(|| self.next_write().filter(is_accepted))
    }

    /// Returns a write whose letter follows from the number of writes in the script and the inputs.
    fn next_write(&self) -> Option<Input> {
        let steps = self.model.script.iter().chain(self.inputs());
        let write_count = steps.filter(|step| matches!(step.input, Input::Write(_))).count();
        ('a'..='z').cycle().nth(write_count).map(Input::Write)
    }
}

/// Returns the input that submits one task like those of the first source of `model`.
pub(crate) fn typical_submit(model: &Model) -> Option<Input> {
    let source = model.sources().next()?;
    let mean_work = source.service.as_ref().map(|time| time.mean());
    let work = mean_work.or(source.tasks.first().map(|task| task.work)).unwrap_or(Duration::SECOND);
    Some(Input::Submit(Submit {
        class: source.class.to_owned(),
        count: 1,
        work,
        ..Submit::default()
    }))
}
