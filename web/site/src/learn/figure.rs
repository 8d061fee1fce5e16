//! Figures: the scenario at a moment as a still picture, for each value of one knob.
//!
//! `<switchyard-figure scenario="sixteen-queues" at="30s" views="stage" knob="policies.balance" values="random | round_robin"
//! show="all.turnaround.mean s">Caption.</switchyard-figure>` becomes one still for each value, of which a row of radio
//! buttons shows one: no script is needed, and with a script the element wakes up. What `show` names is measured at the end
//! of the run, its label stands in `labels`, and `names` gives values another name than their policy has. Every still
//! links to the same moment of the same run in the playground. With `from`, the live figure plays from that moment to the
//! still's. With `slider`, the page's script shows the values as one. With `steps` and `says`, the buttons choose among moments
//! of one run, each with its sentence.

use super::element::{Element, escaped};
use super::funnel;
use super::marker::{format_value, parse_overrides};
use super::runs::{RunCache, RunSpec, parse_time};
use super::words::{UiText, value_name};
use anyhow::{Context as _, Result, ensure};
use switchyard::clock::Time;
use switchyard::link;
use switchyard::session::Session;
use switchyard_picture::numbers::format_time;
use switchyard_picture::player::Player;
use switchyard_picture::share::run_until_params;
use switchyard_picture::speed::Speed;
use switchyard_picture::still::{Kind, Request, draw};
use switchyard_picture::text::Lang;
use switchyard_picture::wording;

/// What a figure may say.
const ATTRIBUTES: [&str; 15] = [
    "scenario", "from", "slider", "at", "views", "set", "knob", "values", "names", "label", "show", "labels", "width",
    "steps", "says",
];
/// How many values a knob may have: as many as the style sheet can show one of.
pub const VALUES_MAX: usize = 6;
/// How many events the transcript tells.
const TRANSCRIPT_EVENTS: usize = 6;

/// The width at which stills for wide screens are drawn, unless a figure's `width` says another.
pub const WIDE_WIDTH: u32 = 800;
/// The same for narrow ones.
const NARROW_WIDTH: u32 = 480;
/// The width of a phone, to which the pictures of subjects and diagrams adapt.
pub const PHONE_WIDTH: u32 = 380;
/// How long the way from `from` takes to watch, in microseconds.
const PLAYBACK_US: u64 = 12_000_000;

/// Pictures of a run at a moment, one for each of `views`, `broad` px wide for wide screens, and for narrow ones. Each has its
/// transcript inside.
///
/// # Errors
/// There is no such view.
pub fn stills(player: &mut Player, at: Time, views: &str, broad: u32, lang: Lang) -> Result<String> {
    let mut out = String::new();
    for view in views.split_whitespace() {
        if view == "funnel" {
            player.seek(at);
            out += &funnel::html(&player.frame(), lang);
            continue;
        }
        let kind = match view {
            "resilience" => Some(Kind::Charts),
            "main" => Some(Kind::Subject),
            _ => Kind::ALL.into_iter().find(|kind| kind.key() == view),
        };
        let kind = kind.with_context(|| format!("there is no view {view:?}"))?;
        let main_only = view == "main";
        let narrow = if kind == Kind::Subject { PHONE_WIDTH } else { NARROW_WIDTH };
        out += &responsive_stills([broad, narrow].map(|width| {
            draw(player, at, &Request { kind, main_only, lang, width, caption: false, ..Request::default() })
        }));
    }
    Ok(out)
}

/// A picture for wide screens and one for narrow ones, of which the style sheet shows one.
pub(super) fn responsive_stills([broad, narrow]: [String; 2]) -> String {
    // A blank line would end the HTML in Markdown.
    format!("<div class=\"still broad\">{broad}</div><div class=\"still narrow\">{narrow}</div>").replace('\n', " ")
}

/// The views of stills as the live figure names them. It shows the stage and one panel; a funnel stands beside it.
pub(super) fn live_views(views: &str) -> String {
    let views = views.split_whitespace().filter(|view| *view != "funnel");
    views.map(|view| if view == "charts" { "metrics" } else { view }).collect::<Vec<_>>().join(" ")
}

/// The figure as HTML, and the number that keeps its parts apart from those of other figures.
///
/// # Errors
/// What is wrong with it.
pub fn html(element: &Element<'_>, place: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    element.check_attributes(&ATTRIBUTES)?;
    let variants = if element.get("steps").is_empty() { values(element, lang)? } else { steps(element)? };
    ensure!(variants.len() <= VALUES_MAX, "a figure has at most {VALUES_MAX} values or steps");
    let mut choices = String::new();
    let mut first = None;
    let mut pictures = String::new();
    let mut notes = String::new();
    let mut sentences = String::new();
    for (number, variant) in variants.iter().enumerate() {
        let (address, picture) = picture(element, variant, runs, lang)?;
        if variants.len() > 1 {
            choices += &knob_button(place, number, &variant.name);
        }
        if !variant.caption.is_empty() {
            sentences += &format!("<div class=\"variant v{number}\"><p class=\"said\">{}</p></div>", variant.caption);
        }
        let open = UiText::Open.translate(lang);
        let measured = metrics_html(element, &variant.run, runs, lang)?;
        pictures += &format!("<div class=\"variant v{number}\">{picture}</div>");
        notes += &format!(
            "<div class=\"variant v{number}\">{measured}<p class=\"open\"><a href=\"{address}\">{open}</a></p></div>"
        );
        first.get_or_insert(address);
    }
    // All values share one live figure, so that the knob acts on it while it runs.
    let controls = if variants.len() > 1 { " controls=\"transport\"" } else { "" };
    let figure = format!(
        "<switchyard-figure scenario=\"{}\" views=\"{}\" language=\"{}\"{controls}>{pictures}</switchyard-figure>",
        first.unwrap_or_default().trim_start_matches(PLAYGROUND).trim_start_matches('#'),
        live_views(element.get("views")),
        lang.tag(),
    );
    Ok(figure_frame(element, &choices, &(sentences + &figure + &notes), lang))
}

/// What one button of a figure shows.
struct Variant<'a> {
    name: String,
    run: RunSpec,
    at: Time,
    /// The sentence of a step.
    caption: &'a str,
}

fn run_of(element: &Element<'_>) -> Result<RunSpec> {
    Ok(RunSpec {
        scenario: element.get("scenario").to_owned(),
        overrides: parse_overrides(element.get("set"))?,
        at: None,
    })
}

/// One for each value of the knob, or one where there is none.
fn values<'a>(element: &Element<'a>, lang: Lang) -> Result<Vec<Variant<'a>>> {
    let run = run_of(element)?;
    let at = parse_time(element.get("at"))?;
    let knob = element.get("knob");
    let [values, names] = ["values", "names"].map(|list| split_list(element.get(list)).collect::<Vec<_>>());
    ensure!(knob.is_empty() == values.is_empty() && values.len() != 1, "a knob has 2 values or more");
    ensure!(names.is_empty() || names.len() == values.len(), "as many names as values");
    if values.is_empty() {
        return Ok(vec![Variant { name: String::new(), run, at, caption: "" }]);
    }
    let variant = |(number, value): (usize, &&str)| {
        let mut run = run.clone();
        run.overrides.push((knob.to_owned(), (*value).to_owned()));
        let name = names.get(number).map_or_else(|| value_name(knob, value, lang), |name| (*name).to_owned());
        Variant { name, run, at, caption: "" }
    };
    Ok(values.iter().enumerate().map(variant).collect())
}

/// One for each step.
fn steps<'a>(element: &Element<'a>) -> Result<Vec<Variant<'a>>> {
    element.check_attributes(&["scenario", "set", "views", "width", "steps", "says"])?;
    let moments: Vec<_> = split_list(element.get("steps")).map(parse_time).collect::<Result<_>>()?;
    let run = run_of(element)?;
    let caption: Vec<_> = split_list(element.get("says")).collect();
    ensure!(moments.len() == caption.len() && moments.is_sorted(), "steps in their order, each with a sentence");
    let step =
        |(number, (at, caption)): (usize, _)| Variant { name: (number + 1).to_string(), run: run.clone(), at, caption };
    Ok(moments.into_iter().zip(caption).enumerate().map(step).collect())
}

/// One button of the knob of the figure at `place`.
pub(super) fn knob_button(place: &str, number: usize, name: &str) -> String {
    let checked = if number == 0 { " checked" } else { "" };
    let name = escaped(name);
    format!("<label><input type=\"radio\" name=\"{place}\" value=\"{number}\"{checked}><span>{name}</span></label>")
}

/// The stills between their knob and their caption.
pub(super) fn figure_frame(element: &Element<'_>, choices: &str, stills: &str, lang: Lang) -> String {
    let usual = if element.get("says").is_empty() { UiText::Knob } else { UiText::Step };
    let label = if element.get("label").is_empty() { usual.translate(lang) } else { element.get("label") };
    let knob = if choices.is_empty() {
        String::new()
    } else {
        format!("<fieldset class=\"knob\"><legend>{}</legend>{choices}</fieldset>", escaped(label))
    };
    let marks = [("slider", " data-slider"), ("from", " data-plays"), ("says", " data-steps")];
    let marks: String = marks.iter().filter(|(name, _)| !element.get(name).is_empty()).map(|(_, mark)| *mark).collect();
    format!("<figure class=\"live\"{marks}>{knob}{stills}<figcaption>{}</figcaption></figure>", element.inner)
}

/// The address of a variant, and its stills with their transcript.
fn picture(element: &Element<'_>, variant: &Variant<'_>, runs: &RunCache, lang: Lang) -> Result<(String, String)> {
    let at = variant.at;
    let mut session = Session::from_config(runs.config(&variant.run)?).context("the figure's scenario")?;
    let played = match element.get("from") {
        "" => None,
        from => Some(playback_address(&mut session, parse_time(from)?, at)?),
    };
    session.seek(at);
    let address = played.unwrap_or_else(|| address(&session, at));
    let broad = match element.get("width") {
        "" => WIDE_WIDTH,
        width => width.parse().with_context(|| format!("width=\"{width}\""))?,
    };
    let mut player = Player::from_session(session);
    let transcript = transcript(&mut player, lang);
    Ok((address, stills(&mut player, at, element.get("views"), broad, lang)? + &transcript))
}

/// Where the playground is; the book puts the way to the root of the site there.
pub const PLAYGROUND: &str = "[[root]]play/";

/// The address of this moment in the playground.
pub fn address(session: &Session, at: Time) -> String {
    format!("{PLAYGROUND}#{}", link::RunLink::of_branch(session, at, Some(session.fingerprint().value())).encode())
}

/// The address of the moment `from`, which runs on to `at` at a speed that can be followed.
fn playback_address(session: &mut Session, from: Time, at: Time) -> Result<String> {
    ensure!(from < at, "a figure plays from a moment before that of its still");
    session.seek(from);
    let mut shared = link::RunLink::of(session);
    shared.link.view =
        run_until_params(&format!("time >= {at}"), Speed::for_playback_time(at.since(from), PLAYBACK_US));
    Ok(format!("{PLAYGROUND}#{}", shared.encode()))
}

/// What happened up to this moment, in words.
fn transcript(player: &mut Player, lang: Lang) -> String {
    let frame = player.frame();
    let session = frame.session();
    let next = frame.view.next;
    let told: Vec<_> =
        session.trace().iter().rev().skip_while(|event| event.seq >= next).take(TRANSCRIPT_EVENTS).collect();
    let line = |event: &&switchyard::trace::Event| {
        let sentence = escaped(&wording::sentence(&frame, lang, event));
        format!("<li><time>{}</time> {sentence}</li>", format_time(event.at))
    };
    let lines: String = told.iter().rev().map(line).collect();
    format!(
        "<details class=\"transcript\"><summary>{}</summary><ol>{lines}</ol></details>",
        UiText::Transcript.translate(lang)
    )
}

/// The figures that the run comes to.
fn metrics_html(element: &Element<'_>, run: &RunSpec, runs: &RunCache, lang: Lang) -> Result<String> {
    let shown: Vec<_> = split_list(element.get("show")).collect();
    let labels: Vec<_> = split_list(element.get("labels")).collect();
    ensure!(shown.len() == labels.len(), "as many labels as figures that are shown");
    let mut rows = String::new();
    for (shown, label) in shown.iter().zip(labels) {
        let (name, format) =
            shown.rsplit_once(' ').with_context(|| format!("expected FIGURE FORMAT, not {shown:?}"))?;
        let (name, at) = match name.rsplit_once('@') {
            Some((name, at)) => (name, Some(parse_time(at)?)),
            None => (name, None),
        };
        let value = format_value(runs.metric(&RunSpec { at, ..run.clone() }, name)?, format, lang)?;
        rows += &format!("<div><dt>{}</dt><dd>{value}</dd></div>", escaped(label));
    }
    Ok(if rows.is_empty() { rows } else { format!("<dl class=\"measured\">{rows}</dl>") })
}

/// The parts of a list.
pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    text.split('|').map(str::trim).filter(|part| !part.is_empty())
}
