//! A recording with its verdict.

use crate::frame::{self, Picture};
use crate::labels::{self, Labels};
use crate::operations::{self, HistoryIndex, JudgedHistory};
use crate::time_format::TimeFormat;
use crate::{Caption, Drawing, Language, Options, Recording, View, caption, messages, window};
use switchyard_history::{Consistency, Criterion, Error, Holds, Question, Verdict, Work};
use switchyard_text::translate;

/// A recording with its verdict. It is judged once, and drawn as often as needed.
#[derive(Clone, Debug)]
pub struct Judged {
    /// What happened.
    pub recording: Recording,
    /// None without a history.
    pub verdict: Option<Verdict>,
    /// The model that the verdict is about; none without a history.
    pub consistency: Option<Consistency>,
    criterion: Option<Criterion>,
    index: HistoryIndex,
    /// The verdict as it is explained and drawn.
    explained: Option<Verdict>,
}

impl Judged {
    /// Judges the recording's history, if it has one. `consistency` overrides the recording's question.
    ///
    /// # Errors
    /// At the first operation for which the model is not defined.
    pub fn new(recording: Recording, consistency: Option<Consistency>) -> Result<Self, Error> {
        Self::under(recording, consistency.map(Criterion::Plain))
    }

    /// The same for any model of [`Criterion::all`].
    ///
    /// # Errors
    /// As [`Self::new`].
    pub fn under(recording: Recording, criterion: Option<Criterion>) -> Result<Self, Error> {
        let Some(history) = &recording.history else {
            let index = HistoryIndex::default();
            return Ok(Self { recording, verdict: None, consistency: None, criterion: None, index, explained: None });
        };
        let question = recording.question.unwrap_or_else(|| Question::about(history));
        let criterion = criterion.unwrap_or(Criterion::Plain(question.consistency));
        let consistency = criterion.consistency();
        // Only a recording that asks for eventual consistency has compared its replicas; its `work` holds the result.
        let work = match [question.consistency, consistency].map(|it| it == Consistency::EVENTUAL) {
            [false, true] => Work(0),
            [true, false] => Work::DEFAULT,
            _ => question.work,
        };
        let verdict = criterion.judge(history, &Question { work, ..question })?;
        let index = HistoryIndex::new(history, consistency, &verdict);
        let explained =
            (consistency == Consistency::Linearizable).then(|| operations::up_to_mismatch(history, &verdict));
        let explained = explained.or_else(|| Some(verdict.clone()));
        Ok(Self {
            recording,
            verdict: Some(verdict),
            consistency: Some(consistency),
            criterion: Some(criterion),
            index,
            explained,
        })
    }

    /// The model that the verdict is about, of which [`Self::consistency`] is the nearest; none without a history.
    pub fn criterion(&self) -> Option<Criterion> {
        self.criterion
    }

    /// The verdict in sentences.
    pub fn story(&self, language: Language) -> Caption {
        // Replicas that differ are the whole verdict on eventual consistency.
        let has_diverged = self.recording.broken.is_some() && self.consistency == Some(Consistency::EVENTUAL);
        let judged =
            self.judged_history(language).zip(self.criterion).filter(|_| !has_diverged).map(|(case, criterion)| {
                let words = Labels { keyed: self.index.keys.len() > 1, ..case.words };
                caption::of_verdict(&words, criterion, case.verdict)
            });
        caption::of_recording(&self.recording, judged, language)
    }

    /// The views that have something to show, the most informative first.
    pub fn views(&self) -> Vec<View> {
        let Recording { marks, messages, spans, broken, .. } = &self.recording;
        let has_lanes = !(marks.is_empty() && messages.is_empty() && spans.is_empty());
        let views = [(View::Operations, !self.index.keys.is_empty()), (View::Messages, has_lanes)];
        let mut views: Vec<_> = views.into_iter().filter_map(|(view, shows)| shows.then_some(view)).collect();
        if broken.is_some() && self.verdict.as_ref().is_none_or(|verdict| verdict.holds != Holds::No) {
            views.reverse();
        }
        views
    }

    /// The history's keys, the misfit's first.
    pub fn keys(&self) -> Vec<String> {
        self.index.keys.iter().map(labels::key_name).collect()
    }

    /// True when [`View::Operations`] shows one key at a time, so that [`Options::key`] makes a difference.
    pub fn shows_one_key(&self) -> bool {
        self.index.keys.len() > 1 && !self.consistency.is_some_and(labels::spans_keys)
    }

    /// A picture. Where the view has nothing to show, it is a sentence that says so.
    pub fn draw(&self, options: &Options) -> Drawing {
        let language = options.language;
        let case = self.judged_history(options.language);
        let picture = match (options.view, case) {
            (View::Operations, Some(case)) if !self.index.keys.is_empty() => {
                operations::draw(&self.recording, &case, options)
            }
            (View::Operations, _) => {
                Picture::empty(options, &translate!(language, "There are no operations.", "没有操作。"))
            }
            (View::Messages, case) => {
                let cited = case.map(|case| case.cited(&self.recording.lanes)).unwrap_or_default();
                messages::draw(&self.recording, &cited, case.map(|case| case.focus()).unwrap_or_default(), options)
            }
        };
        frame::finish(picture, &self.story(language), options)
    }

    /// Windows for [`Options::window`] that show all of a view, one after the other, each about as full as a picture can be.
    pub fn pages(&self, options: &Options) -> Vec<(i64, i64)> {
        let Recording { marks, messages, spans, history, .. } = &self.recording;
        let (starts, size): (Vec<_>, _) = match options.view {
            View::Operations => {
                let key = self.judged_history(options.language).and_then(|case| case.key(options));
                let all = history.iter().flat_map(|history| &history.operations);
                let shown = all.filter(|operation| key.is_none_or(|key| operation.key == *key));
                (shown.map(|operation| operation.called).collect(), operations::page_size(f64::from(options.width)))
            }
            View::Messages => {
                let starts = messages.iter().map(|it| it.sent).chain(marks.iter().map(|it| it.at));
                (starts.chain(spans.iter().map(|it| it.from)).collect(), messages::PAGE)
            }
        };
        window::pages(starts, size, self.draw(options).whole)
    }

    fn judged_history(&self, language: Language) -> Option<JudgedHistory<'_>> {
        let history = self.recording.history.as_ref()?;
        let verdict = self.explained.as_ref()?;
        let consistency = self.consistency?;
        let keyed = self.index.keys.len() > 1 && labels::spans_keys(consistency);
        let words = Labels { history, clock: TimeFormat::of(&self.recording, language), language, keyed };
        Some(JudgedHistory { words, consistency, verdict, index: &self.index })
    }
}
