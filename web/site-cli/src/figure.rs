//! The `switchyard-site figure` command. Exports a run's state at a given time, or its history
//! until then, as SVG or PNG, or the interactive run as a single HTML file.

use crate::{raster, source};
use anyhow::{Context as _, Result, anyhow, bail};
use clap::Args;
use clap::builder::PossibleValuesParser;
use std::fs;
use std::io::{self, Write};
use std::path::PathBuf;
use switchyard_api::clock::Time;
use switchyard_api::session::BranchTree;
use switchyard_api::{builtin, link};
use switchyard_view::embed::EmbedOptions;
use switchyard_view::embed::offline::{self, OfflinePage};
use switchyard_view::embed_layout::EmbedLayout;
use switchyard_view::pictures::Parts;
use switchyard_view::player::Player;
use switchyard_view::still::{
    self, ColourScheme, FigureKind, FigureOptions, STORYBOARD_FRAMES_MAX, WIDTH_RANGE,
};
use switchyard_view::text::Lang;
use switchyard_view::theme::Theme;

#[derive(Args)]
pub struct Options {
    /// A file (scenario, SWF, CSV, WfCommons, DOT, Compose, Kubernetes), the key of a built-in
    /// scenario, or a shared link
    source: String,
    /// The moment, such as 12.5s; without it that of the link, or the end of the run
    #[arg(long)]
    at: Option<Time>,
    /// What it shows
    #[arg(long, default_value = "stage", value_parser = PossibleValuesParser::new(FigureKind::ALL.map(FigureKind::key)))]
    view: String,
    /// The only parts that its picture shows, such as roles,messages,logs
    #[arg(long = "parts", value_name = "PARTS", value_parser = parse_parts)]
    hidden: Option<Parts>,
    /// Its language
    #[arg(long, default_value = "en", value_parser = PossibleValuesParser::new(["en", "zh"]))]
    language: String,
    // The colour scheme: for a light or a dark background.
    /// For which ground
    #[arg(long, default_value = "light", value_parser = PossibleValuesParser::new(ColourScheme::ALL.map(ColourScheme::class_name)))]
    theme: String,
    /// Its width in CSS pixels
    #[arg(long, default_value_t = 960, value_parser = parse_width)]
    width: u32,
    // A storyboard is a series of pictures of the run at different times.
    /// How many frames a storyboard has
    #[arg(long, default_value_t = 6, value_parser = parse_frames)]
    frames: usize,
    /// Leave out the title, the moment and the sentence below it
    #[arg(long)]
    no_caption: bool,
    // The playground is the simulator's interactive web page.
    /// The address of a playground, where the caption's link opens this run at this moment
    #[arg(long, value_name = "ADDRESS", value_parser = parse_url)]
    page: Option<String>,
    /// Where it goes; standard output without it. A name that ends with .png gets the picture in
    /// pixels, two for each of CSS; one that ends with .html the figure itself with its program, as
    /// one file
    #[arg(short, long)]
    output: Option<PathBuf>,
    /// The folder of a built site, which such a file is made from
    #[arg(long, default_value = "dist")]
    site: PathBuf,
}

/// Returns the parts that are hidden if those in `list` are shown.
fn parse_parts(list: &str) -> Result<Parts, String> {
    Parts::hidden_by_list(list).map_err(|error| error.to_string())
}

fn parse_width(text: &str) -> Result<u32, String> {
    parse_in_range(text, *WIDTH_RANGE.start(), *WIDTH_RANGE.end())
}

fn parse_frames(text: &str) -> Result<usize, String> {
    Ok(parse_in_range(text, 1, STORYBOARD_FRAMES_MAX as u32)? as usize)
}

fn parse_in_range(text: &str, min: u32, max: u32) -> Result<u32, String> {
    let number = text.parse().ok().filter(|number| (min..=max).contains(number));
    number.ok_or_else(|| format!("expected a number from {min} to {max}"))
}

fn parse_url(text: &str) -> Result<String, String> {
    if text.starts_with("https://") || text.starts_with("http://") {
        Ok(text.to_owned())
    } else {
        Err("expected an address that begins with https:// or http://".to_owned())
    }
}

/// Draws the figure and writes it to the output file or to standard output.
pub fn export_figure(options: &Options) -> Result<()> {
    let loaded = source::load_run(&options.source)?;
    for note in &loaded.notes {
        writeln!(io::stderr(), "note: {note}")?;
    }

    let mut run_link = link::RunLink::from_scenario(loaded.scenario);
    // A link stores the run's inputs as a tree of alternative histories.
    run_link.tree = BranchTree::single_branch(loaded.inputs);
    let (session, _) = run_link.open().with_context(|| options.source.clone())?;
    let at = match options.at.or(loaded.at) {
        Some(at) => at,
        None if session.until() < Time::NEVER => session.until(),
        None => bail!("{} does not say when it ends: give a moment with --at", options.source),
    };

    let view = FigureKind::ALL.into_iter().find(|kind| kind.key() == options.view);
    let theme = ColourScheme::ALL
        .into_iter()
        .find(|colour_scheme| colour_scheme.class_name() == options.theme);
    let (Some(kind), Some(colour_scheme)) = (view, theme) else {
        return Err(anyhow!("no such view or theme"));
    };

    let mut player = Player::from_session(session);
    let mut page = options.page.as_deref();
    let extension = options.output.as_deref().and_then(|file| file.extension());
    if extension.is_some_and(|extension| extension == "png") && page.take().is_some() {
        eprintln!("note: --page has no effect on a PNG, which cannot hold a link");
    }
    let link = page.map(|page| {
        player.seek(at);
        let session = player.session().borrow();
        let hash = session.fingerprint().value();
        let fragment = link::RunLink::from_branch(&session, session.now(), Some(hash)).encode();
        format!("{}#{fragment}", page.split('#').next().unwrap_or_default())
    });

    let request = FigureOptions {
        kind,
        hidden: options.hidden.unwrap_or_default(),
        lang: Lang::from_tag(&options.language),
        colour_scheme,
        width: options.width,
        frames: options.frames,
        caption: !options.no_caption,
        link,
        ..FigureOptions::default()
    };
    let svg = still::draw(&mut player, at, &request);

    let Some(file) = &options.output else { return Ok(io::stdout().write_all(svg.as_bytes())?) };
    let content = match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => standalone_page(options, &mut player, at, &request, &svg)?.into_bytes(),
        Some("png") => raster::png(&svg)?,
        _ => svg.into_bytes(),
    };
    fs::write(file, content).with_context(|| format!("{} cannot be written", file.display()))
}

/// Returns a self-contained HTML page with the run paused at `at`.
fn standalone_page(
    options: &Options,
    player: &mut Player,
    at: Time,
    request: &FigureOptions,
    svg: &str,
) -> Result<String> {
    let file = options.site.join(offline::TEMPLATE_PATH);
    let template = fs::read_to_string(&file).with_context(|| {
        format!("{} cannot be read: `cargo xtask build` makes it", file.display())
    })?;

    player.seek(at);
    let title = still::title(&player.frame(), request.lang);
    let session = player.session().borrow();
    let builtin_key =
        if session.inputs().is_empty() { builtin::key_of(session.scenario()) } else { None };
    let hash = session.fingerprint().value();
    let scenario = match builtin_key {
        Some(key) => key.to_owned(),
        None => link::RunLink::from_branch(&session, session.now(), Some(hash)).encode(),
    };

    let embed_options = EmbedOptions {
        layout: EmbedLayout {
            hidden: request.hidden,
            ..EmbedLayout::from_figure_kind(request.kind)
        },
        scenario,
        exercise: None,
        student: None,
        story: None,
        raft: None,
        at: builtin_key.map(|_| session.now()),
        autoplay: false,
        speed: None,
        theme: (request.colour_scheme == ColourScheme::Dark).then_some(Theme::Dark),
        lang: Some(request.lang),
        variants: None,
    };

    let page = options.page.as_deref().unwrap_or_default();
    let site =
        page.split('#').next().and_then(|page| page.strip_suffix("play/")).unwrap_or_default();
    let offline =
        OfflinePage { options: &embed_options, lang: request.lang, title: &title, svg, site };
    offline.fill(&template).map_err(|error| anyhow!(error))
}
