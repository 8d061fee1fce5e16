//! Figures: static images (stills) of a scenario at a given time, one for each value of a parameter
//! (the knob).
//!
//! `<switchyard-figure scenario="sixteen-queues" at="30s" views="stage" knob="policies.balance"
//! values="random | round_robin" show="all.turnaround.mean s">Caption.</switchyard-figure>` becomes
//! one still per value, selected by radio buttons. This works without JavaScript; with it, the
//! element becomes interactive. Every still links to the same run and time in the playground.
//!
//! `show` lists metrics, measured at the end of the run or at the time after an `@`, and `labels`
//! gives their labels. `names` overrides the display names of the values. `from` makes the
//! interactive figure play from that time to the still's. `slider` makes the page's script show the
//! values as a slider. `steps` and `says` make the buttons select times in a single run, each with
//! a caption. `parts` lists what the picture shows, and `follow` makes it follow the scenario's
//! commands.

use super::element::{Element, escape_xml};
use super::funnel;
use super::labels::{UiText, setting_value_label};
use super::marker::{format_value, parse_overrides};
use super::run_cache::{RunCache, RunSpec, parse_time};
use anyhow::{Context as _, Result, anyhow, ensure};
use switchyard_api::clock::Time;
use switchyard_api::link;
use switchyard_api::session::Session;
use switchyard_view::numbers::format_time;
use switchyard_view::pictures::Parts;
use switchyard_view::player::Player;
use switchyard_view::share::run_until_params;
use switchyard_view::speed::Speed;
use switchyard_view::still::{FigureKind, FigureOptions, draw};
use switchyard_view::text::Lang;
use switchyard_view::wording;

/// The attributes that a figure accepts.
const ATTRIBUTES: [&str; 17] = [
    "scenario", "from", "slider", "at", "views", "set", "knob", "values", "names", "label", "show",
    "labels", "width", "steps", "says", "parts", "follow",
];
/// Maximum number of values of a knob, limited by the variants that the style sheet can switch
/// between.
pub const VARIANTS_MAX: usize = 6;
/// Number of events listed in a transcript.
const TRANSCRIPT_EVENTS: usize = 6;

/// Width of stills for wide screens, unless the figure's `width` attribute overrides it.
pub const WIDE_WIDTH: u32 = 800;
/// Width of stills for phones. A chart that cannot be so narrow is drawn at its minimum width.
pub const PHONE_WIDTH: u32 = 380;
/// Minimum wall-clock duration of playback from a figure's `from` time, in microseconds, as far as
/// the slowest speed allows.
const PLAYBACK_US: u64 = 12_000_000;

/// Renders each of `views` at time `at`, once at `wide_width` pixels and once for narrow screens.
/// The pictures show only the listed `parts`, if any. Each image contains its own text description.
///
/// # Errors
/// Returns an error if a view or a part is unknown.
pub fn render_stills(
    player: &mut Player,
    at: Time,
    views: &str,
    parts: &str,
    wide_width: u32,
    lang: Lang,
) -> Result<String> {
    let hidden = Parts::hidden_by_list(parts).map_err(|error| anyhow!("{error}"))?;
    let mut out = String::new();
    for view in views.split_whitespace() {
        // The funnel shows how filters and scores narrow down the nodes for a placement.
        if view == "funnel" {
            player.seek(at);
            out += &funnel::html(&player.frame(), lang);
            continue;
        }

        let kind = match view {
            "resilience" => Some(FigureKind::Charts),
            // The picture of the scenario's topic.
            "main" => Some(FigureKind::TopicPicture),
            _ => FigureKind::ALL.into_iter().find(|kind| kind.key() == view),
        };
        let kind = kind.with_context(|| format!("there is no view {view:?}"))?;
        let main_only = view == "main";
        out += &responsive_images([wide_width, PHONE_WIDTH].map(|width| {
            draw(
                player,
                at,
                &FigureOptions {
                    kind,
                    main_only,
                    hidden,
                    lang,
                    width,
                    caption: false,
                    ..FigureOptions::default()
                },
            )
        }));
    }
    Ok(out)
}

/// Wraps a wide and a narrow image, of which the style sheet shows one.
pub(super) fn responsive_images([wide, narrow]: [String; 2]) -> String {
    // A blank line would end the HTML in Markdown.
    format!("<div class=\"still broad\">{wide}</div><div class=\"still narrow\">{narrow}</div>")
        .replace('\n', " ")
}

/// Converts view names to those of the interactive figure, which shows the stage (the animated
/// picture of the run) and one panel. A funnel is only a still, so the stage takes its place.
pub(super) fn interactive_view_names(views: &str) -> String {
    views.replace("funnel", "stage").replace("charts", "metrics")
}

/// Renders the figure as HTML. `figure_id` distinguishes its radio buttons from those of other
/// figures.
///
/// # Errors
/// Returns an error if an attribute is invalid or a run fails.
pub fn html(element: &Element<'_>, figure_id: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    element.check_attributes(&ATTRIBUTES)?;
    let variants = if element.attribute("steps").is_empty() {
        knob_variants(element, lang)?
    } else {
        step_variants(element)?
    };
    ensure!(variants.len() <= VARIANTS_MAX, "a figure has at most {VARIANTS_MAX} values or steps");

    let mut choices = String::new();
    let mut first_address = None;
    let mut pictures = String::new();
    let mut notes = String::new();
    let mut sentences = String::new();
    for (number, variant) in variants.iter().enumerate() {
        let (address, picture) = render_variant(element, variant, runs, lang)?;
        if variants.len() > 1 {
            choices += &variant_radio_button(figure_id, number, &variant.name);
        }
        if !variant.caption.is_empty() {
            sentences += &format!(
                "<div class=\"variant v{number}\"><p class=\"said\">{}</p></div>",
                variant.caption
            );
        }
        let open = UiText::OpenInPlayground.translate(lang);
        let measured = metrics_html(element, &variant.run, runs, lang)?;
        pictures += &format!("<div class=\"variant v{number}\">{picture}</div>");
        notes += &format!(
            "<div class=\"variant v{number}\">{measured}<p class=\"open\"><a href=\"{address}\">{open}</a></p></div>"
        );
        first_address.get_or_insert(address);
    }

    // All values share one live figure, so that the knob acts on it while it runs.
    let mut options = String::from(if variants.len() > 1 { " controls=\"transport\"" } else { "" });
    for (name, value) in element.attributes() {
        if ["parts", "follow"].contains(&name) {
            options += &format!(" {name}=\"{value}\"");
        }
    }
    let figure = format!(
        "<switchyard-figure scenario=\"{}\" views=\"{}\" language=\"{}\"{options}>{pictures}</switchyard-figure>",
        first_address
            .unwrap_or_default()
            .trim_start_matches(PLAYGROUND_URL)
            .trim_start_matches('#'),
        interactive_view_names(element.attribute("views")),
        lang.tag(),
    );
    Ok(wrap_in_figure(element, &choices, &(sentences + &figure + &notes), lang))
}

/// The run and time that one radio button of a figure selects.
struct Variant<'a> {
    name: String,
    run: RunSpec,
    at: Time,
    /// The caption of a step. Empty for a knob's value.
    caption: &'a str,
}

fn run_of(element: &Element<'_>) -> Result<RunSpec> {
    Ok(RunSpec {
        scenario: element.attribute("scenario").to_owned(),
        overrides: parse_overrides(element.attribute("set"))?,
        at: None,
    })
}

/// Returns a variant for each value of the knob, or a single variant if there is no knob.
fn knob_variants<'a>(element: &Element<'a>, lang: Lang) -> Result<Vec<Variant<'a>>> {
    let run = run_of(element)?;
    let at = parse_time(element.attribute("at"))?;
    let knob = element.attribute("knob");
    let [values, names] =
        ["values", "names"].map(|list| split_list(element.attribute(list)).collect::<Vec<_>>());
    ensure!(
        knob.is_empty() == values.is_empty() && values.len() != 1,
        "a knob has 2 values or more"
    );
    ensure!(names.is_empty() || names.len() == values.len(), "as many names as values");
    if values.is_empty() {
        return Ok(vec![Variant { name: String::new(), run, at, caption: "" }]);
    }
    let variant = |(number, value): (usize, &&str)| {
        let mut run = run.clone();
        run.overrides.push((knob.to_owned(), (*value).to_owned()));
        let name = names
            .get(number)
            .map_or_else(|| setting_value_label(knob, value, lang), |name| (*name).to_owned());
        Variant { name, run, at, caption: "" }
    };
    Ok(values.iter().enumerate().map(variant).collect())
}

/// Returns a variant for each time in the `steps` attribute.
fn step_variants<'a>(element: &Element<'a>) -> Result<Vec<Variant<'a>>> {
    element.check_attributes(&[
        "scenario", "set", "views", "width", "steps", "says", "parts", "follow",
    ])?;
    let times: Vec<_> =
        split_list(element.attribute("steps")).map(parse_time).collect::<Result<_>>()?;
    let run = run_of(element)?;
    let captions: Vec<_> = split_list(element.attribute("says")).collect();
    ensure!(
        times.len() == captions.len() && times.is_sorted(),
        "steps in their order, each with a sentence"
    );
    let step = |(number, (at, caption)): (usize, _)| Variant {
        name: (number + 1).to_string(),
        run: run.clone(),
        at,
        caption,
    };
    Ok(times.into_iter().zip(captions).enumerate().map(step).collect())
}

/// Returns one radio button of the figure `figure_id`.
pub(super) fn variant_radio_button(figure_id: &str, number: usize, name: &str) -> String {
    let checked = if number == 0 { " checked" } else { "" };
    let name = escape_xml(name);
    format!(
        "<label><input type=\"radio\" name=\"{figure_id}\" value=\"{number}\"{checked}><span>{name}</span></label>"
    )
}

/// Wraps `stills` in a `<figure>`, between the radio buttons in `choices` and the caption.
pub(super) fn wrap_in_figure(
    element: &Element<'_>,
    choices: &str,
    stills: &str,
    lang: Lang,
) -> String {
    let default_label =
        if element.attribute("says").is_empty() { UiText::ParameterLegend } else { UiText::Step };
    let label = if element.attribute("label").is_empty() {
        default_label.translate(lang)
    } else {
        element.attribute("label")
    };
    let knob = if choices.is_empty() {
        String::new()
    } else {
        format!(
            "<fieldset class=\"knob\"><legend>{}</legend>{choices}</fieldset>",
            escape_xml(label)
        )
    };

    let flags = [("slider", " data-slider"), ("from", " data-plays"), ("says", " data-steps")];
    let flags: String = flags
        .iter()
        .filter(|(name, _)| !element.attribute(name).is_empty())
        .map(|(_, flag)| *flag)
        .collect();
    format!(
        "<figure class=\"live\"{flags}>{knob}{stills}<figcaption>{}</figcaption></figure>",
        element.inner
    )
}

/// Returns a variant's playground URL, and its stills followed by their transcript.
fn render_variant(
    element: &Element<'_>,
    variant: &Variant<'_>,
    runs: &RunCache,
    lang: Lang,
) -> Result<(String, String)> {
    let at = variant.at;
    let mut session =
        Session::new(runs.scenario(&variant.run)?).context("the figure's scenario")?;
    let playback_url = match element.attribute("from") {
        "" => None,
        from => Some(playback_address(&mut session, parse_time(from)?, at)?),
    };
    session.seek(at);
    let address = playback_url.unwrap_or_else(|| playground_url_at(&session, at));
    let wide_width = match element.attribute("width") {
        "" => WIDE_WIDTH,
        width => width.parse().with_context(|| format!("width=\"{width}\""))?,
    };
    let mut player = Player::from_session(session);
    let follow = element.attribute("follow");
    ensure!(["", "yes"].contains(&follow), "follow is {follow:?}: expected yes");
    player.follow_scenario(follow == "yes");
    let transcript = transcript(&mut player, lang);
    let [views, parts] = ["views", "parts"].map(|name| element.attribute(name));
    Ok((address, render_stills(&mut player, at, views, parts, wide_width, lang)? + &transcript))
}

/// The playground's URL. `[[root]]` is later replaced by the relative path of the site root.
pub const PLAYGROUND_URL: &str = "[[root]]play/";

/// Returns the playground URL of `session` at time `at`.
pub fn playground_url_at(session: &Session, at: Time) -> String {
    format!(
        "{PLAYGROUND_URL}#{}",
        link::RunLink::from_branch(session, at, Some(session.fingerprint().value())).encode()
    )
}

/// Returns a playground URL that starts at `from` and plays to `at` at a watchable speed.
fn playback_address(session: &mut Session, from: Time, at: Time) -> Result<String> {
    ensure!(from < at, "a figure plays from a moment before that of its still");
    session.seek(from);
    let mut run_link = link::RunLink::from_session(session);
    run_link.view = run_until_params(
        &format!("time >= {at}"),
        Speed::for_playback_time(at.since(from), PLAYBACK_US),
    );
    Ok(format!("{PLAYGROUND_URL}#{}", run_link.encode()))
}

/// Returns an HTML list of the last events before the player's current position.
fn transcript(player: &mut Player, lang: Lang) -> String {
    let frame = player.frame();
    let session = frame.session();
    let next_seq = frame.view.next;
    let recent_events: Vec<_> = session
        .trace()
        .iter()
        .rev()
        .skip_while(|event| event.seq >= next_seq)
        .take(TRANSCRIPT_EVENTS)
        .collect();
    let line = |event: &&switchyard_api::trace::Event| {
        let sentence = escape_xml(&wording::sentence(&frame, lang, event));
        format!("<li><time>{}</time> {sentence}</li>", format_time(event.at))
    };
    let lines: String = recent_events.iter().rev().map(line).collect();
    format!(
        "<details class=\"transcript\"><summary>{}</summary><ol>{lines}</ol></details>",
        UiText::Transcript.translate(lang)
    )
}

/// Returns the metrics named in the `show` attribute as an HTML description list.
fn metrics_html(
    element: &Element<'_>,
    run: &RunSpec,
    runs: &RunCache,
    lang: Lang,
) -> Result<String> {
    let metrics: Vec<_> = split_list(element.attribute("show")).collect();
    let labels: Vec<_> = split_list(element.attribute("labels")).collect();
    ensure!(metrics.len() == labels.len(), "as many labels as figures that are shown");
    let mut rows = String::new();
    for (metric, label) in metrics.iter().zip(labels) {
        let (name, format) = metric
            .rsplit_once(' ')
            .with_context(|| format!("expected FIGURE FORMAT, not {metric:?}"))?;
        let (name, at) = match name.rsplit_once('@') {
            Some((name, at)) => (name, Some(parse_time(at)?)),
            None => (name, None),
        };
        let value = format_value(runs.metric(&RunSpec { at, ..run.clone() }, name)?, format, lang)?;
        rows += &format!("<div><dt>{}</dt><dd>{value}</dd></div>", escape_xml(label));
    }
    Ok(if rows.is_empty() { rows } else { format!("<dl class=\"measured\">{rows}</dl>") })
}

/// Splits a `|`-separated attribute value into its trimmed, non-empty parts.
pub(super) fn split_list(text: &str) -> impl Iterator<Item = &str> {
    text.split('|').map(str::trim).filter(|part| !part.is_empty())
}
