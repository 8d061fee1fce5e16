//! The request handler for one input of the laboratory page (a history, trace or experiment to
//! check), which caches its last verdict and probability curve. It needs no browser.

use super::{replay, search};
use switchyard_api::import::UnsupportedFormat;
use switchyard_diagram::{
    Caption, FailureEstimate, JudgedRecording, Options, TimeScale, View, criterion_definition,
    draw_failure_probability, text,
};
use switchyard_history::{ConsistencyCheck, Criterion};
use switchyard_lab::protocol::{
    Catalogue, ConsistencyModel, DrawOptions, Example, RenderedSource, Reply, Request, SourceInfo,
};
use switchyard_laboratory::replay::Replay;
use switchyard_laboratory::{Builtin, Group, LabInput, builtins};

/// The built-in example that the page opens by default.
const DEFAULT_BUILTIN: &str = "lock-without-fencing";
/// The maximum size of an editable text in bytes, because a browser lays out a text field within a
/// single frame.
const EDITABLE_BYTES_MAX: usize = 100_000;
/// The maximum length of a link. The URL is rewritten at every change of options, and must fit into
/// a message.
const LINK_MAX: usize = 32_000;
/// The maximum number of a history's keys that the page lists.
const KEYS_MAX: usize = 200;
/// Number of random continuations sampled from each point in time.
const SAMPLES: u32 = 40;

/// Returns the built-in examples and the consistency models.
pub fn catalogue() -> Catalogue {
    let example = |builtin: &Builtin| Example {
        name: builtin.name.to_owned(),
        title: builtin.title(),
        summary: builtin.summary(),
    };
    let group = |group: Group| {
        let members = builtins().filter(|builtin| builtin.group == group);
        (group.title(), members.map(example).collect::<Vec<_>>())
    };
    let model = |criterion: Criterion| {
        let (name, definition) = criterion_definition(criterion);
        ConsistencyModel { key: criterion_key(criterion).to_owned(), name, definition }
    };
    Catalogue {
        groups: Group::ALL
            .into_iter()
            .map(group)
            .filter(|(_, members)| !members.is_empty())
            .collect(),
        models: Criterion::all().map(model).collect(),
    }
}

/// An opened input with its cached results.
pub struct Handler {
    input: LabInput,
    about: SourceInfo,
    /// The states of a schedule that has steps.
    replay: Option<Replay>,
    /// The most recently requested consistency model, and the result of checking it.
    last_check: Option<(Option<Criterion>, CheckResult)>,
    /// The most recently requested condition, and its probability curve.
    curve: Option<(String, Vec<FailureEstimate>, TimeScale)>,
}

enum CheckResult {
    /// The input is a scheduler scenario, which has no recording to check.
    Nothing,
    Judged(Box<JudgedRecording>),
    /// The consistency model does not apply to this history, for the given reason.
    Undefined(Criterion, String),
}

impl Handler {
    /// Opens `source`, which is a built-in's name, a link or a file's text. An empty string selects
    /// the default built-in.
    pub fn open(source: &str) -> Result<Self, String> {
        let first = builtins()
            .find(|builtin| builtin.name == DEFAULT_BUILTIN)
            .or_else(|| builtins().next());
        let source = match first {
            Some(builtin) if source.is_empty() => builtin.name,
            _ => source,
        };
        UnsupportedFormat::reject_unless_drawable(source.as_bytes())
            .map_err(|kind| kind.to_string())?;
        let input = LabInput::open(source)?;

        let info = input.about();
        let name = builtins()
            .find(|builtin| builtin.name == source)
            .map(|builtin| builtin.name.to_owned());
        let about = SourceInfo {
            title: info.title,
            summary: info.summary,
            text: (info.text.len() <= EDITABLE_BYTES_MAX).then_some(info.text),
            playground_link: if info.on_playground { info.link.clone() } else { None },
            link: name.or(info.link).filter(|link| link.len() <= LINK_MAX),
            conditions: info.conditions,
            explorable: info.explorable,
        };
        let replay = input.replay().filter(|replay| replay.states.len() > 1);
        Ok(Self { input, about, replay, last_check: None, curve: None })
    }

    /// Handles `request` and returns the final reply. Progress replies are passed to `report`.
    pub fn answer(
        &mut self,
        request: Request,
        report: &mut dyn FnMut(Reply),
    ) -> Result<Reply, String> {
        Ok(match request {
            Request::Show(options) => Reply::Shown(Box::new(self.render(&options)?)),
            Request::Figure(options) => {
                Reply::Figure(self.render(&options)?.drawing.ok_or("there is no picture")?.svg)
            }
            // Search for a seed under which the condition becomes true.
            Request::Hunt { condition, seeds } => {
                Reply::Hunted(search::hunt(&self.input, &condition, seeds, report)?)
            }
            // Model-check all interleavings within the limits.
            Request::Explore { depth, states } => {
                Reply::Explored(search::explore(&self.input, depth, states, report)?)
            }
            // Estimate the condition's probability over time, from random continuations of the run.
            Request::Futures { condition, options } => {
                let (curve, scale) = match self.curve.take() {
                    Some((cached, curve, scale)) if cached == condition => (curve, scale),
                    _ => self.input.estimate_probabilities(&condition, SAMPLES)?,
                };
                let options = Options {
                    key: None,
                    window: None,
                    ..diagram_options(&options, View::Operations)
                };
                let drawing = draw_failure_probability(&curve, scale, &options);
                self.curve = Some((condition, curve, scale));
                Reply::Futures(drawing)
            }
        })
    }

    fn render(&mut self, options: &DrawOptions) -> Result<RenderedSource, String> {
        let requested = options.consistency.as_deref().map(parse_criterion).transpose()?;
        let judgement = match self.last_check.take() {
            Some((cached, judgement)) if cached == requested => judgement,
            _ => self.check_history(requested)?,
        };

        let mut rendered = RenderedSource { info: self.about.clone(), ..RenderedSource::default() };
        match &judgement {
            CheckResult::Nothing => {}
            CheckResult::Undefined(consistency, reason) => {
                rendered.consistency = Some(criterion_key(*consistency).to_owned());
                let headline = text!(
                    "This consistency model does not apply to this history.",
                    "该一致性模型不适用于这段历史。"
                );
                let headline = headline.get(options.language).to_owned();
                let summary = reason.clone();
                rendered.caption = Some(Caption {
                    holds: None,
                    headline,
                    summary,
                    reasons: Vec::new(),
                    facts: Vec::new(),
                });
            }
            CheckResult::Judged(judged) => {
                rendered.consistency =
                    judged.criterion().map(|criterion| criterion_key(criterion).to_owned());
                rendered.caption = Some(judged.caption(options.language));

                rendered.views = judged.views();
                rendered.view = options
                    .view
                    .filter(|view| rendered.views.contains(view))
                    .or(rendered.views.first().copied());
                if self.replay.is_some() && options.view.is_none() {
                    rendered.view = None;
                }
                rendered.keys = if judged.shows_one_key() { judged.keys() } else { Vec::new() };
                rendered.keys.truncate(KEYS_MAX);

                if let Some(options) = rendered.view.map(|view| diagram_options(options, view)) {
                    let drawing = rendered.drawing.insert(judged.draw(&options));
                    rendered.pages = if drawing.window == drawing.whole {
                        Vec::new()
                    } else {
                        judged.pages(&options)
                    };
                }
            }
        }

        rendered.has_cluster = self.replay.is_some();
        if let Some(replay) = &self.replay
            && options.view.is_none()
        {
            let state = replay::draw(replay, options);
            rendered.drawing = Some(state.drawing);
            rendered.event = Some(state.event);
            rendered.cards = state.cards;
        }

        self.last_check = Some((requested, judgement));
        Ok(rendered)
    }

    fn check_history(&self, requested: Option<Criterion>) -> Result<CheckResult, String> {
        let Some(mut run) = self.input.recorded_run()? else { return Ok(CheckResult::Nothing) };
        // The arrows get the names that the messages have in the cluster picture.
        let replayed = self.replay.iter().flat_map(|replay| &replay.messages);
        for (arrow, message) in run.recording.messages.iter_mut().zip(replayed) {
            arrow.label = replay::arrow_label(message);
        }

        let effective = effective_criterion(&run.recording, requested);
        match (JudgedRecording::from_run(run, requested), effective) {
            (Ok(judged), _) => Ok(CheckResult::Judged(Box::new(judged))),
            (Err(error), Some(effective)) => {
                Ok(CheckResult::Undefined(effective, error.to_string()))
            }
            (Err(error), None) => Err(error.to_string()),
        }
    }
}

/// Returns the consistency model that the recording's history is checked against.
fn effective_criterion(
    recording: &switchyard_diagram::Recording,
    requested: Option<Criterion>,
) -> Option<Criterion> {
    // `recording.question` is the check that the recording itself asks for.
    let history = recording.history.as_ref()?;
    requested.or_else(|| {
        Some(Criterion::Plain(
            recording
                .question
                .unwrap_or_else(|| ConsistencyCheck::default_for(history))
                .consistency,
        ))
    })
}

fn parse_criterion(key: &str) -> Result<Criterion, String> {
    let keys = || Criterion::all().map(criterion_key).collect::<Vec<_>>().join(", ");
    Criterion::from_name(key).ok_or_else(|| format!("consistency: expected one of {}", keys()))
}

/// Returns the name of `criterion` on the command line and in URLs.
fn criterion_key(criterion: Criterion) -> &'static str {
    let (key, _) = criterion.name_and_adjective();
    key
}

fn diagram_options(options: &DrawOptions, view: View) -> Options {
    let DrawOptions { key, window, width, language, theme, .. } = options.clone();
    Options { view, width, language, theme, key, window }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_diagram::{Language, Theme};

    const STALE_READ_HISTORY: &str = "A,write,x,1,0,10\nA,write,x,2,20,30\nB,read,x,1,40,50\n";

    fn options(consistency: Option<&str>) -> DrawOptions {
        let consistency = consistency.map(str::to_owned);
        DrawOptions {
            consistency,
            view: None,
            key: None,
            window: None,
            width: 600,
            language: Language::En,
            theme: Theme::Page,
        }
    }

    #[test]
    fn a_history_is_judged_again_under_another_model() -> Result<(), String> {
        let mut handler = Handler::open(STALE_READ_HISTORY)?;
        for (requested, judged, holds) in
            [(None, "linearizable", false), (Some("sequential"), "sequential", true)]
        {
            let rendered = handler.render(&options(requested))?;
            assert_eq!(rendered.consistency.as_deref(), Some(judged));
            assert_eq!(rendered.caption.and_then(|caption| caption.holds), Some(holds));
            // The stops are the drawing's keyboard-focusable parts.
            assert_eq!(rendered.drawing.map(|drawing| drawing.stops.len()), Some(3));
        }
        assert!(
            handler
                .render(&options(Some("strong")))
                .is_err_and(|error| error.contains("linearizable, sequential"))
        );
        Ok(())
    }

    #[test]
    fn every_model_of_the_chooser_can_be_chosen() -> Result<(), String> {
        let mut handler = Handler::open(STALE_READ_HISTORY)?;
        let keys = catalogue().models.into_iter().map(|model| model.key).collect::<Vec<_>>();
        for key in ["eventual", "read-uncommitted", "strict-serializable"] {
            assert!(keys.iter().any(|candidate| candidate == key), "{key}");
        }
        for key in keys {
            assert_eq!(handler.render(&options(Some(&key)))?.consistency, Some(key));
        }
        Ok(())
    }

    #[test]
    fn only_a_long_history_has_pages_and_it_opens_on_the_first() -> Result<(), String> {
        assert_eq!(Handler::open(STALE_READ_HISTORY)?.render(&options(None))?.pages, []);
        let long: String = (1..=200).map(|i| format!("A,write,x,{i},{i}0,{i}5\n")).collect();
        let RenderedSource { pages, drawing, .. } = Handler::open(&long)?.render(&options(None))?;
        assert_eq!(pages.len(), 8);
        assert_eq!(drawing.map(|drawing| drawing.window), Some(pages[0]));
        Ok(())
    }

    #[test]
    fn an_empty_address_opens_a_built_in_by_its_name() -> Result<(), String> {
        let link = Handler::open("")?.about.link;
        assert!(
            catalogue()
                .groups
                .iter()
                .flat_map(|(_, members)| members)
                .any(|example| Some(&example.name) == link.as_ref())
        );
        Ok(())
    }
}
