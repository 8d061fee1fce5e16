//! Figures: static images (stills) of a scenario at a given time, one for each value of a parameter
//! (the knob).
//!
//! `<switchyard-figure scenario="sixteen-queues" at="30s" views="stage" knob="policies.balance"
//! values="random | round_robin" show="all.turnaround.mean s">Caption.</switchyard-figure>` becomes
//! one still per value, selected by radio buttons. This works without JavaScript; with it, the
//! element becomes interactive. Every still links to the same run and time in the playground.
//!
//! The variants and their numbers are those of any embedded figure; see
//! [`switchyard_view::embed::variants`]. This file prepares them, so that a lesson can be read
//! without the simulator.

use super::element::{Element, escape_xml};
use super::funnel;
use super::labels::UiText;
use super::run_cache::{RunCache, RunSpec, parse_time};
use anyhow::{Context as _, Result, anyhow, ensure};
use switchyard_api::clock::Time;
use switchyard_api::session::Session;
use switchyard_view::embed::variants::{PARAMETERS, Variant, Variants};
use switchyard_view::numbers::format_time;
use switchyard_view::pictures::Parts;
use switchyard_view::player::Player;
use switchyard_view::still::{FigureKind, FigureOptions, draw};
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording;

/// The attributes that a figure accepts beside those of its variants.
const ATTRIBUTES: [&str; 6] = ["scenario", "at", "views", "width", "parts", "follow"];
/// Maximum number of values of a knob, limited by the variants that the style sheet can switch
/// between.
pub const VARIANTS_MAX: usize = 6;
/// Number of events listed in a transcript.
const TRANSCRIPT_EVENTS: usize = 6;

/// Width of stills for wide screens, unless the figure's `width` attribute overrides it.
pub const WIDE_WIDTH: u32 = 800;
/// Width of stills for phones. A chart that cannot be so narrow is drawn at its minimum width.
pub const PHONE_WIDTH: u32 = 380;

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
    let parsed = variants(element)?;
    let variants = parsed.list();
    ensure!(variants.len() <= VARIANTS_MAX, "a figure has at most {VARIANTS_MAX} values or steps");
    let names = parsed.names(lang);

    let mut choices = String::new();
    let mut first_address = None;
    let mut pictures = String::new();
    let mut notes = String::new();
    let mut sentences = String::new();
    for (number, variant) in variants.iter().enumerate() {
        let (address, picture) = render_variant(element, variant, runs, lang)?;
        if variants.len() > 1 {
            choices += &variant_radio_button(figure_id, number, &names[number]);
        }
        if let Some(sentence) = &variant.sentence {
            let sentence = escape_xml(sentence);
            sentences +=
                &format!("<div class=\"variant v{number}\"><p class=\"said\">{sentence}</p></div>");
        }
        let open = UiText::OpenInPlayground.translate(lang);
        let measured = readouts_html(element, &parsed, variant, runs, lang)?;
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

/// Returns the variants that the attributes of a figure describe.
///
/// # Errors
/// Returns an error if an attribute is unknown or invalid.
pub fn variants(element: &Element<'_>) -> Result<Variants> {
    element.check_attributes(&[&ATTRIBUTES[..], &PARAMETERS].concat())?;
    let at = match element.attribute("at") {
        "" => None,
        at => Some(parse_time(at)?),
    };

    let mut parameters = Vec::new();
    for name in PARAMETERS {
        if !element.attribute(name).is_empty() {
            parameters.push((name, element.attribute(name).to_owned()));
        }
    }
    Ok(Variants::parse(parameters, at)?)
}

/// Returns the run of `variant`, up to the time `at` or to its end.
fn run_of(element: &Element<'_>, variant: &Variant, at: Option<Time>) -> RunSpec {
    let scenario = element.attribute("scenario").to_owned();
    RunSpec { scenario, overrides: variant.overrides.clone(), at }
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
        if element.attribute("says").is_empty() { Text::VariantTry } else { Text::VariantStep };
    let label = if element.attribute("label").is_empty() {
        lang.translate(default_label)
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
    variant: &Variant,
    runs: &RunCache,
    lang: Lang,
) -> Result<(String, String)> {
    let at = variant.at.context("a figure needs `at` or `steps` for its stills")?;
    let scenario = runs.scenario(&run_of(element, variant, None))?;
    let mut link = variant.link(scenario.clone());
    let mut session = Session::new(scenario).context("the figure's scenario")?;
    session.seek(link.at);
    link.fingerprint = Some(session.fingerprint().value());
    let address = format!("{PLAYGROUND_URL}#{}", link.encode());

    session.seek(at);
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

/// Returns the readouts of `variant` as an HTML description list.
fn readouts_html(
    element: &Element<'_>,
    variants: &Variants,
    variant: &Variant,
    runs: &RunCache,
    lang: Lang,
) -> Result<String> {
    let mut rows = String::new();
    for readout in variants.shown_readouts() {
        let run = run_of(element, variant, variant.time_of(readout));
        let value = readout.format(Some(runs.metric(&run, readout.metric())?), lang);
        rows +=
            &format!("<div><dt>{}</dt><dd>{value}</dd></div>", escape_xml(&readout.label(lang)));
    }
    Ok(if rows.is_empty() { rows } else { format!("<dl class=\"measured\">{rows}</dl>") })
}
