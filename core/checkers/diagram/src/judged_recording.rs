//! A recording of a distributed run (its messages and its history of client operations) with the
//! verdict of a consistency check.

use crate::frame::{self, Picture};
use crate::labels::{self, OperationLabels};
use crate::operations::{self, HistoryIndex, JudgedHistory};
use crate::time_format::TimeFormat;
use crate::{Caption, Drawing, Language, Options, Recording, View, caption, messages, window};
use switchyard_history::session::WriteOrder;
use switchyard_history::{
    Consistency, ConsistencyCheck, Criterion, Error, Holds, Verdict, WorkBudget,
};
use switchyard_text::translate;

/// A recording, with what its producer knows beyond it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RecordedRun {
    /// The recorded events.
    pub recording: Recording,
    /// The store's order of writes, which decides the session guarantees. If it is `None`, they are
    /// checked in the order of the calls.
    pub write_order: Option<WriteOrder>,
}

impl From<Recording> for RecordedRun {
    fn from(recording: Recording) -> Self {
        Self { recording, write_order: None }
    }
}

/// A recording with the verdict of a consistency check. The check runs once, and the result can be
/// drawn any number of times.
#[derive(Clone, Debug)]
pub struct JudgedRecording {
    /// The recorded events.
    pub recording: Recording,
    /// The result of the check; `None` if the recording has no history.
    pub verdict: Option<Verdict>,
    /// The consistency model that was checked; `None` if the recording has no history.
    pub consistency: Option<Consistency>,
    /// The exact model, which is a plain `Consistency` or an isolation level.
    criterion: Option<Criterion>,
    /// Data derived from the history for drawing, such as its keys.
    index: HistoryIndex,
    /// The verdict used for captions and pictures. For linearizability, its order omits reads that
    /// are answered after the violation.
    displayed_verdict: Option<Verdict>,
}

impl JudgedRecording {
    /// Checks the recording's history, if it has one. `consistency` overrides the model in
    /// [`Recording::question`], the check that the recording asks for.
    ///
    /// # Errors
    /// Returns an error if the model is not defined for some operation, located at the first such
    /// operation.
    pub fn new(recording: Recording, consistency: Option<Consistency>) -> Result<Self, Error> {
        Self::with_criterion(recording, consistency.map(Criterion::Plain))
    }

    /// Checks the recording's history like [`Self::new`], against any model in [`Criterion::all`].
    ///
    /// # Errors
    /// Returns an error if the model is not defined for some operation, like [`Self::new`].
    pub fn with_criterion(
        recording: Recording,
        criterion: Option<Criterion>,
    ) -> Result<Self, Error> {
        Self::from_run(recording.into(), criterion)
    }

    /// Checks a run's history like [`Self::with_criterion`], and uses the store's order of writes
    /// if the run has one.
    ///
    /// # Errors
    /// Returns an error if the model is not defined for some operation, like [`Self::new`].
    pub fn from_run(run: RecordedRun, criterion: Option<Criterion>) -> Result<Self, Error> {
        let RecordedRun { recording, write_order } = run;
        let Some(history) = &recording.history else {
            let index = HistoryIndex::default();
            return Ok(Self {
                recording,
                verdict: None,
                consistency: None,
                criterion: None,
                index,
                displayed_verdict: None,
            });
        };

        let question = recording.question.unwrap_or_else(|| ConsistencyCheck::default_for(history));
        let criterion = criterion.unwrap_or(Criterion::Plain(question.consistency));
        let consistency = criterion.consistency();
        // Replicas have been compared only if the recording itself asks for eventual consistency.
        // The question's `work`, otherwise a search budget, is then 0 unless they were seen to
        // converge.
        let work =
            match [question.consistency, consistency].map(|model| model == Consistency::EVENTUAL) {
                [false, true] => WorkBudget(0),
                [true, false] => WorkBudget::DEFAULT,
                _ => question.work,
            };
        let verdict = match (consistency, write_order) {
            (Consistency::Session(guarantees @ [_, ..]), Some(order)) => {
                order.check(history, guarantees, work)?
            }
            _ => criterion.judge(history, &ConsistencyCheck { work, ..question })?,
        };

        let index = HistoryIndex::new(history, consistency, &verdict);
        let displayed_verdict = Some(if consistency == Consistency::Linearizable {
            operations::without_reads_after_violation(history, &verdict)
        } else {
            verdict.clone()
        });
        Ok(Self {
            recording,
            verdict: Some(verdict),
            consistency: Some(consistency),
            criterion: Some(criterion),
            index,
            displayed_verdict,
        })
    }

    /// Returns the exact model that was checked, which [`Self::consistency`] approximates, or
    /// `None` if there is no history.
    pub fn criterion(&self) -> Option<Criterion> {
        self.criterion
    }

    /// Returns the explanation of the verdict in `language`.
    pub fn caption(&self, language: Language) -> Caption {
        // Diverged replicas alone decide eventual consistency, so the history's verdict is then
        // omitted.
        let has_violation = self.recording.violated.is_some();
        let has_diverged = has_violation && self.consistency == Some(Consistency::EVENTUAL);
        let history_caption = match (self.judged_history(language), self.criterion) {
            (Some(judged), Some(criterion)) if !has_diverged => {
                let labels =
                    OperationLabels { shows_keys: self.index.keys.len() > 1, ..judged.labels };
                Some(caption::from_verdict(&labels, criterion, judged.verdict))
            }
            _ => None,
        };
        caption::from_recording(&self.recording, history_caption, language)
    }

    /// Returns the views that have something to show, the most informative first.
    pub fn views(&self) -> Vec<View> {
        let Recording { marks, messages, spans, violated: violation, .. } = &self.recording;
        // The message view has a column for each process, with its marks (labelled moments) and
        // spans (labelled periods).
        let has_events = !(marks.is_empty() && messages.is_empty() && spans.is_empty());
        let views = [(View::Operations, !self.index.keys.is_empty()), (View::Messages, has_events)];
        let mut views: Vec<_> = views
            .into_iter()
            .filter_map(|(view, has_content)| has_content.then_some(view))
            .collect();
        if violation.is_some()
            && self.verdict.as_ref().is_none_or(|verdict| verdict.holds != Holds::No)
        {
            views.reverse();
        }
        views
    }

    /// Returns the history's keys, starting with that of the violating operation.
    pub fn keys(&self) -> Vec<String> {
        self.index.keys.iter().map(labels::key_name).collect()
    }

    /// Returns whether [`View::Operations`] shows one key at a time, so that [`Options::key`] makes
    /// a difference.
    pub fn shows_one_key(&self) -> bool {
        self.index.keys.len() > 1 && !self.consistency.is_some_and(labels::is_checked_across_keys)
    }

    /// Draws the diagram, or a placeholder sentence if the view has nothing to show.
    pub fn draw(&self, options: &Options) -> Drawing {
        let language = options.language;
        let judged = self.judged_history(options.language);
        let picture = match (options.view, judged) {
            (View::Operations, Some(judged)) if !self.index.keys.is_empty() => {
                operations::draw(&self.recording, &judged, options)
            }
            (View::Operations, _) => Picture::empty(
                options,
                &translate!(language, "There are no operations.", "没有操作。"),
            ),
            (View::Messages, judged) => {
                // Marks for the operations that the caption mentions.
                let cited = judged
                    .map(|judged| judged.cited_marks(&self.recording.lanes))
                    .unwrap_or_default();
                messages::draw(
                    &self.recording,
                    &cited,
                    judged.map(|judged| judged.focus_times()).unwrap_or_default(),
                    options,
                )
            }
        };
        frame::into_drawing(picture, &self.caption(language), options)
    }

    /// Returns consecutive time ranges for [`Options::window`] that cover the whole view, each
    /// about as full as a picture can be.
    pub fn pages(&self, options: &Options) -> Vec<(i64, i64)> {
        let Recording { marks, messages, spans, history, .. } = &self.recording;
        let (starts, page_size): (Vec<_>, _) = match options.view {
            View::Operations => {
                let key = self
                    .judged_history(options.language)
                    .and_then(|judged| judged.shown_key(options));
                let all = history.iter().flat_map(|history| &history.operations);
                let shown = all.filter(|operation| key.is_none_or(|key| operation.key == *key));
                (
                    shown.map(|operation| operation.called).collect(),
                    operations::page_size(f64::from(options.width)),
                )
            }
            View::Messages => {
                let starts = messages
                    .iter()
                    .map(|message| message.sent)
                    .chain(marks.iter().map(|mark| mark.at));
                (starts.chain(spans.iter().map(|span| span.from)).collect(), messages::PAGE_SIZE)
            }
        };
        let full_range = self.draw(options).whole;
        window::pages(starts, page_size, full_range)
    }

    fn judged_history(&self, language: Language) -> Option<JudgedHistory<'_>> {
        let history = self.recording.history.as_ref()?;
        let verdict = self.displayed_verdict.as_ref()?;
        let consistency = self.consistency?;
        let shows_keys = self.index.keys.len() > 1 && labels::is_checked_across_keys(consistency);
        let labels = OperationLabels {
            history,
            time_format: TimeFormat::for_recording(&self.recording, language),
            language,
            shows_keys,
        };
        Some(JudgedHistory { labels, consistency, verdict, index: &self.index })
    }
}
