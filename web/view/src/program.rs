//! The pictures and optional parts of the site's two programs: the playground and the small program.
//!
//! No other file of this crate knows which program runs. The bulk of an optional part is reached
//! only through its entry in a [`Program`], and only `PLAYGROUND` names the entries. The linker
//! therefore drops them from the published small program. Code that is short, and does nothing
//! without its part, needs no entry.
//!
//! The lists of scenarios in `static/loader/choice.js` are generated from
//! [`EmbedOptions::fits_small_program`] by
//! `BLESS=1 cargo test -p switchyard-tests --test suite small_program::the_loader`.

#![expect(clippy::type_complexity, reason = "an entry is clearest with its whole signature")]

use crate::effective;
use crate::embed::EmbedOptions;
use crate::embed::opening::{VARIANTS, VariantsTable};
use crate::frame::Frame;
use crate::library::OPENING_KEY;
use crate::pictures::{self, Picture};
use crate::player::{NOTES, NotesTable, Player, RECORDINGS, RecordingTable};
use crate::race::LaneChoice;
use crate::share::{self, LinkedRace};
use crate::story::OPENING_STORY;
use crate::text::Lang;
use crate::wording::incident;
use switchyard_api::builtin;
use switchyard_api::scenario::{Input, Scenario, ScenarioError};
use switchyard_api::session::Session;
use switchyard_api::subject::PictureKind;
use switchyard_api::trace::{ResilienceEvent, Site};
use switchyard_text::Message;

/// The pictures and optional parts that a program has.
pub struct Program {
    /// The pictures other than the cluster picture, which every program has.
    topic_pictures: &'static [(PictureKind, Picture)],
    /// The key of the scenario that a figure opens until its story replaces the run.
    pub(crate) scenario_before_story: &'static str,
    /// Whether the program can check the text of a scenario. If not, it opens only built-in ones.
    pub(crate) checks_scenarios: bool,
    /// Records the history of a system of tiers.
    pub(crate) recordings: Option<&'static RecordingTable>,
    /// Finds the settings that have no effect.
    pub(crate) notes: Option<&'static NotesTable>,
    /// Reads and opens the variants of a figure, and the race that its scenario declares.
    pub(crate) variants: Option<&'static VariantsTable>,
    /// Begins the race of a link. A program that lacks this cannot decode such a link either.
    pub(crate) open_race: Option<fn(&mut Player, LinkedRace) -> Result<Vec<LaneChoice>, Message>>,
    /// Turns an input into a change of the sources' own policies.
    pub(crate) override_sources:
        Option<fn(&Session, &Input) -> Option<Result<Scenario, ScenarioError>>>,
    /// Describes an event of clients or supervision.
    pub(crate) describe_incident: Option<fn(&Frame, Lang, Site, ResilienceEvent) -> String>,
}

static PLAYGROUND: Program = Program {
    topic_pictures: &[
        (PictureKind::Queue, pictures::queue::PICTURE),
        (PictureKind::Balance, pictures::balance::PICTURE),
        (PictureKind::Ring, pictures::ring::PICTURE),
        (PictureKind::Packing, pictures::packing::PICTURE),
        (PictureKind::Funnel, pictures::funnel::PICTURE),
        (PictureKind::Job, pictures::job::PICTURE),
        (PictureKind::Autoscale, pictures::autoscale::PICTURE),
        (PictureKind::Requests, pictures::requests::PICTURE),
        (PictureKind::Detector, pictures::detector::PICTURE),
        (PictureKind::Paxos, pictures::paxos::PICTURE),
        (PictureKind::Logs, pictures::logs::PICTURE),
        (PictureKind::System, pictures::system::PICTURE),
    ],
    scenario_before_story: builtin::TITLES[0].0,
    checks_scenarios: true,
    recordings: Some(&RECORDINGS),
    notes: Some(&NOTES),
    variants: Some(&VARIANTS),
    open_race: Some(share::open_race),
    override_sources: Some(effective::override_sources),
    describe_incident: Some(incident::describe_incident),
};

static SMALL: Program = Program {
    topic_pictures: &[],
    // The small program lacks the default scenario.
    scenario_before_story: OPENING_KEY,
    checks_scenarios: false,
    recordings: None,
    notes: None,
    variants: None,
    open_race: None,
    override_sources: None,
    describe_incident: None,
};

impl Program {
    /// Returns the program that this thread runs.
    // Once this is inlined, a caller keeps only the entry that it reads, and not the whole table.
    #[inline(always)]
    pub fn current() -> &'static Self {
        if switchyard_api::program::is_small() { &SMALL } else { &PLAYGROUND }
    }

    /// Returns whether this program has the picture of `kind`.
    pub fn has_picture(&self, kind: PictureKind) -> bool {
        kind == PictureKind::Cluster || self.topic_picture(kind).is_some()
    }

    /// Returns the picture of `kind`, unless this program lacks it or it is the cluster picture.
    pub(crate) fn topic_picture(&self, kind: PictureKind) -> Option<Picture> {
        self.topic_pictures.iter().find(|(other, _)| *other == kind).map(|(_, picture)| *picture)
    }
}

impl EmbedOptions {
    /// Returns whether the small program can show this figure. Only that program may ask, because
    /// the answer depends on whether it can open the run.
    pub fn fits_small_program(&self) -> bool {
        let has_only_picture = self.layout.panel.is_none()
            && self.exercise.is_none()
            && self.raft.is_none()
            && self.story.as_deref().is_none_or(|key| ["", OPENING_STORY].contains(&key));
        if !has_only_picture {
            return false;
        }
        let Ok((player, view_request)) = self.open() else { return false };

        // The headline of any other scenario reports a result that is computed ahead.
        let has_headline = !self.layout.headline || player.is_unscripted_sandbox();
        let has_picture =
            !self.layout.starts_with_picture || SMALL.has_picture(player.picture_kind());
        has_headline && has_picture && view_request.is_about_playback_only()
    }
}
