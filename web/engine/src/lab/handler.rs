//! The request handler for one subject, which caches its last verdict and curve. Nothing here needs a browser.

use super::search;
use switchyard::import::ForeignFile;
use switchyard::lab::{Group, LabInput, builtins};
use switchyard_diagram::{Caption, Chance, Judged, Options, Scale, View, chances, definition_of, text};
use switchyard_history::{Criterion, Question};
use switchyard_lab::protocol::{Catalogue, ConsistencyModel, DrawOptions, RenderedSource, Reply, Request, SourceInfo};

/// What the page opens with.
const DEFAULT_BUILTIN: &str = "lock-without-fencing";
/// The most bytes that the editor takes: a browser lays a text field out within one frame.
const EDITED_MAX: usize = 100_000;
/// The longest link: the address is written again at each choice, and has to fit into a message.
const LINK_MAX: usize = 32_000;
/// The most keys that the page lists.
const KEYS_MAX: usize = 200;
/// How many futures are sampled from each moment.
const SAMPLES: u32 = 40;

/// The built-ins and the consistency models.
pub fn catalogue() -> Catalogue {
    let group = |group: Group| {
        let members = builtins().filter(|builtin| builtin.group == group);
        (group.title(), members.map(|builtin| (builtin.name.to_owned(), builtin.title())).collect::<Vec<_>>())
    };
    let model = |criterion: Criterion| {
        let (name, definition) = definition_of(criterion);
        ConsistencyModel { key: criterion.words().0.to_owned(), name, definition }
    };
    Catalogue {
        groups: Group::ALL.into_iter().map(group).filter(|(_, members)| !members.is_empty()).collect(),
        models: Criterion::all().map(model).collect(),
    }
}

/// An open subject.
pub struct Handler {
    input: LabInput,
    about: SourceInfo,
    /// The model that was asked for last, with what came of it.
    last_check: Option<(Option<Criterion>, CheckResult)>,
    /// The condition that was asked for last, with its curve.
    curve: Option<(String, Vec<Chance>, Scale)>,
}

enum CheckResult {
    /// A scenario of the scheduler has no recording.
    Nothing,
    Judged(Box<Judged>),
    /// The model is not defined for this history, and why.
    Undefined(Criterion, String),
}

impl Handler {
    /// Opens a built-in's name, a link or a file's text; nothing at all stands for the first built-in.
    pub fn open(source: &str) -> Result<Self, String> {
        let first = builtins().find(|builtin| builtin.name == DEFAULT_BUILTIN).or_else(|| builtins().next());
        let source = first.filter(|_| source.is_empty()).map_or(source, |builtin| builtin.name);
        ForeignFile::refuse_undrawable(source.as_bytes()).map_err(|kind| kind.to_string())?;
        let input = LabInput::open(source)?;
        let known = input.about();
        let name = builtins().find(|builtin| builtin.name == source).map(|builtin| builtin.name.to_owned());
        let about = SourceInfo {
            title: known.title,
            summary: known.summary,
            text: Some(known.text).filter(|text| text.len() <= EDITED_MAX),
            playground: known.link.clone().filter(|_| known.on_playground),
            link: name.or(known.link).filter(|link| link.len() <= LINK_MAX),
            conditions: known.conditions,
            explorable: known.explorable,
        };
        Ok(Self { input, about, last_check: None, curve: None })
    }

    /// The last reply to a request; `report` gets those before it.
    pub fn answer(&mut self, request: Request, report: &mut dyn FnMut(Reply)) -> Result<Reply, String> {
        Ok(match request {
            Request::Show(options) => Reply::Shown(Box::new(self.show(&options)?)),
            Request::Figure(options) => Reply::Figure(self.show(&options)?.drawing.ok_or("there is no picture")?.svg),
            Request::Hunt { condition, seeds } => Reply::Hunted(search::hunt(&self.input, &condition, seeds, report)?),
            Request::Explore { depth, states } => Reply::Explored(search::explore(&self.input, depth, states, report)?),
            Request::Futures { condition, options } => {
                let (curve, scale) = match self.curve.take() {
                    Some((known, curve, scale)) if known == condition => (curve, scale),
                    _ => self.input.futures(&condition, SAMPLES)?,
                };
                let options = Options { key: None, window: None, ..for_view(&options, View::Operations) };
                let drawing = chances(&curve, scale, &options);
                self.curve = Some((condition, curve, scale));
                Reply::Futures(drawing)
            }
        })
    }

    fn show(&mut self, options: &DrawOptions) -> Result<RenderedSource, String> {
        let requested = options.consistency.as_deref().map(criterion).transpose()?;
        let judgement = match self.last_check.take() {
            Some((known, judgement)) if known == requested => judgement,
            _ => self.check_history(requested)?,
        };
        let mut shown = RenderedSource { about: self.about.clone(), ..RenderedSource::default() };
        match &judgement {
            CheckResult::Nothing => {}
            CheckResult::Undefined(consistency, reason) => {
                shown.consistency = Some(consistency.words().0.to_owned());
                let headline =
                    text!("This consistency model does not apply to this history.", "该一致性模型不适用于这段历史。");
                let headline = headline.of(options.language).to_owned();
                let summary = reason.clone();
                shown.story = Some(Caption { holds: None, headline, summary, reasons: Vec::new(), facts: Vec::new() });
            }
            CheckResult::Judged(judged) => {
                shown.consistency = judged.criterion().map(|it| it.words().0.to_owned());
                shown.story = Some(judged.story(options.language));
                shown.views = judged.views();
                shown.view = options.view.filter(|view| shown.views.contains(view)).or(shown.views.first().copied());
                shown.keys = if judged.shows_one_key() { judged.keys() } else { Vec::new() };
                shown.keys.truncate(KEYS_MAX);
                if let Some(options) = shown.view.map(|view| for_view(options, view)) {
                    let drawing = shown.drawing.insert(judged.draw(&options));
                    shown.pages = if drawing.window == drawing.whole { Vec::new() } else { judged.pages(&options) };
                }
            }
        }
        self.last_check = Some((requested, judgement));
        Ok(shown)
    }

    fn check_history(&self, requested: Option<Criterion>) -> Result<CheckResult, String> {
        let Some(recording) = self.input.recording()? else { return Ok(CheckResult::Nothing) };
        let asked = effective_criterion(&recording, requested);
        match (Judged::under(recording, requested), asked) {
            (Ok(judged), _) => Ok(CheckResult::Judged(Box::new(judged))),
            (Err(error), Some(asked)) => Ok(CheckResult::Undefined(asked, error.to_string())),
            (Err(error), None) => Err(error.to_string()),
        }
    }
}

/// The model that a recording's history is checked against.
fn effective_criterion(recording: &switchyard_diagram::Recording, requested: Option<Criterion>) -> Option<Criterion> {
    let history = recording.history.as_ref()?;
    requested
        .or_else(|| Some(Criterion::Plain(recording.question.unwrap_or_else(|| Question::about(history)).consistency)))
}

fn criterion(key: &str) -> Result<Criterion, String> {
    let keys = || Criterion::all().map(|it| it.words().0).collect::<Vec<_>>().join(", ");
    Criterion::named(key).ok_or_else(|| format!("consistency: expected one of {}", keys()))
}

fn for_view(options: &DrawOptions, view: View) -> Options {
    let DrawOptions { key, window, width, language, theme, .. } = options.clone();
    Options { view, width, language, theme, key, window }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_diagram::{Language, Theme};

    const STALE: &str = "A,write,x,1,0,10\nA,write,x,2,20,30\nB,read,x,1,40,50\n";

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
        let mut handler = Handler::open(STALE)?;
        for (asked, judged, holds) in [(None, "linearizable", false), (Some("sequential"), "sequential", true)] {
            let shown = handler.show(&options(asked))?;
            assert_eq!(shown.consistency.as_deref(), Some(judged));
            assert_eq!(shown.story.and_then(|it| it.holds), Some(holds));
            assert_eq!(shown.drawing.map(|drawing| drawing.stops.len()), Some(3));
        }
        assert!(handler.show(&options(Some("strong"))).is_err_and(|error| error.contains("linearizable, sequential")));
        Ok(())
    }

    #[test]
    fn every_model_of_the_chooser_can_be_chosen() -> Result<(), String> {
        let mut handler = Handler::open(STALE)?;
        let keys = catalogue().models.into_iter().map(|it| it.key).collect::<Vec<_>>();
        for key in ["eventual", "read-uncommitted", "strict-serializable"] {
            assert!(keys.iter().any(|known| known == key), "{key}");
        }
        for key in keys {
            assert_eq!(handler.show(&options(Some(&key)))?.consistency, Some(key));
        }
        Ok(())
    }

    #[test]
    fn only_a_long_history_has_pages_and_it_opens_on_the_first() -> Result<(), String> {
        assert_eq!(Handler::open(STALE)?.show(&options(None))?.pages, []);
        let long: String = (1..=200).map(|it| format!("A,write,x,{it},{it}0,{it}5\n")).collect();
        let RenderedSource { pages, drawing, .. } = Handler::open(&long)?.show(&options(None))?;
        assert_eq!(pages.len(), 8);
        assert_eq!(drawing.map(|it| it.window), Some(pages[0]));
        Ok(())
    }

    #[test]
    fn an_empty_address_opens_a_built_in_by_its_name() -> Result<(), String> {
        let link = Handler::open("")?.about.link;
        assert!(
            catalogue().groups.iter().flat_map(|(_, members)| members).any(|(name, _)| Some(name) == link.as_ref())
        );
        Ok(())
    }
}
