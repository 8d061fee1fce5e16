//! The runs that the page shows. A figure, a clip or a data file holds one of them.

use crate::dialogs::branches::branch_name_by_id;
use crate::state::{Overlay, Scene, share};
use switchyard_api::diagnosis::Goal;
use switchyard_api::link::RunLink;
use switchyard_api::session::BranchTree;
use switchyard_view::frame::Frame;
use switchyard_view::layout::protocols::protocol_names;
use switchyard_view::race::LaneChoice;
use switchyard_view::still::{self, TableOfJobs};
use switchyard_view::story::Story;
use switchyard_view::text::Text;
use switchyard_view::wording::policy::lane_name;

/// The maximum number of characters that the name of a run adds to the name of a file.
const FILE_KEY_CHARS_MAX: usize = 60;

/// The plain run, a story's step, a compared branch, or one or all of a race's lanes or of the
/// compared protocols.
pub struct ShownRun {
    /// The name that tells it from the others. The plain run has none.
    pub name: String,
    /// The title of its figures.
    pub title: String,
    /// The beginning of the names of its files.
    pub file_prefix: String,
    /// The link that opens it alone, at the time that is shown.
    pub link: RunLink,
    /// Whether it stands for all compared protocols, which only the figure of the stage can hold.
    pub has_all_protocols: bool,
    /// The fragment of the story's step, which its figures show with the sentence and the parts.
    story_fragment: Option<String>,
}

impl ShownRun {
    /// Returns the runs in `scene`, of which there is at least one, and the index of the one that
    /// the user has worked with last.
    pub fn all(scene: &Scene) -> (Vec<Self>, usize) {
        let Scene { frame, ui, .. } = scene;
        match ui.overlay(frame) {
            Some(Overlay::Race(race)) if frame.race_lanes.is_some() => {
                let lanes = race_lanes(scene, &race.lane_choices);
                let current = ui.picture.lane.min(lanes.len() - 1);
                (lanes, current)
            }
            Some(Overlay::Compare(compared)) => {
                (vec![branch(scene, frame), branch(scene, &compared.frame)], 0)
            }
            _ if compares_protocols(scene) => (protocols(scene), 0),
            _ => (vec![Self::plain(scene, frame)], 0),
        }
    }

    /// Returns the choices of the export dialog, of which the first is what the screen shows: all
    /// lanes of a race before each of them, or the step of a story.
    pub fn offered(scene: &Scene) -> Vec<Self> {
        let Scene { frame, ui, .. } = scene;
        let (mut runs, _) = Self::all(scene);
        if matches!(ui.overlay(frame), Some(Overlay::Race(_))) && frame.race_lanes.is_some() {
            let race = Self {
                name: scene.translate(Text::ExportAllLanes).to_owned(),
                file_prefix: "switchyard-race".to_owned(),
                link: RunLink { source: None, ..share::link_of_frame(frame, ui) },
                ..Self::plain(scene, frame)
            };
            runs.insert(0, race);
        } else if let Some(facts) = &ui.mode.story
            && let Some((source, step)) = facts.story.as_ref().zip(facts.step)
        {
            let link = Story::link_to(&source.to_yaml());
            runs[0].story_fragment = Some(format!("story={link}&step={step}"));
        }
        runs
    }

    /// Returns the fragment from which the run's figures are drawn, and to which they link.
    pub fn figure_fragment(&self) -> String {
        self.story_fragment.clone().unwrap_or_else(|| self.link.encode())
    }

    /// Returns whether it stands for all lanes of a race.
    pub fn has_all_lanes(&self) -> bool {
        !self.link.lanes.is_empty()
    }

    /// Returns the run in `frame`, as its session has it.
    fn plain(scene: &Scene, frame: &Frame) -> Self {
        let session = frame.session();
        let hash = session.fingerprint().value();
        Self {
            name: String::new(),
            title: still::title(frame, scene.ui.lang),
            file_prefix: match TableOfJobs::from_frame(frame) {
                Some(table) => format!("switchyard-{}", table.file_key()),
                None => "switchyard".to_owned(),
            },
            link: RunLink::from_branch(&session, session.now(), Some(hash)),
            has_all_protocols: false,
            story_fragment: None,
        }
    }

    /// Returns the run in `frame` as one of several, with `name` in its title and its files' names.
    fn named(scene: &Scene, frame: &Frame, name: String) -> Self {
        let mut run = Self::plain(scene, frame);
        run.file_prefix = format!("switchyard-{}", file_key(&name));
        if run.link.at != frame.view.now {
            // The lane is catching up, and shows its last state meanwhile.
            run.link.at = frame.view.now;
            run.link.fingerprint = None;
        }

        // The title of a table of jobs has its policy, and with another it would no longer be one.
        if TableOfJobs::from_frame(frame).is_none() {
            run.title = if run.link.scenario.title.is_empty() {
                name.clone()
            } else {
                format!("{} · {name}", still::title(&scene.frame, scene.ui.lang))
            };
            run.link.scenario.title.clone_from(&run.title);
        }
        if let Some(compare) = &mut run.link.scenario.compare {
            compare.with.clear();
        }
        Self { name, ..run }
    }
}

/// Returns whether `scene` shows the protocols of its scenario side by side.
pub fn compares_protocols(Scene { frame, ui, .. }: &Scene) -> bool {
    // The ending of a game also has lanes, but they are not those of its scenario.
    !ui.mode.hides_run
        && ui.shows_protocols(frame)
        && !frame.session().model().compared_protocols().is_empty()
}

fn race_lanes(scene: &Scene, choices: &[LaneChoice]) -> Vec<ShownRun> {
    let mut runs = Vec::new();
    for (index, frame) in scene.frame.lane_frames().iter().enumerate().take(choices.len()) {
        let mut run = ShownRun::named(scene, frame, lane_name(scene.ui.lang, index, choices));

        // A lane has no expectations, but its picture judges a system by the scenario's goals.
        if frame.system().is_some() {
            let expect = &mut run.link.scenario.expect;
            expect.clone_from(&scene.frame.session().scenario().expect);
            expect.retain(|metric, bounds| Goal::new(metric, *bounds).is_some());
        }
        runs.push(run);
    }
    runs
}

fn branch(scene: &Scene, frame: &Frame) -> ShownRun {
    let name = branch_name_by_id(&scene.frame, scene.ui.lang, frame.branch);
    let mut run = ShownRun::named(scene, frame, name);

    // Both branches have one session, whose inputs and fingerprint are those of the current one.
    if frame.branch != scene.frame.branch {
        let inputs = frame.session().inputs_of(frame.branch).unwrap_or_default().to_vec();
        run.link.tree = BranchTree::single_branch(inputs);
        run.link.fingerprint = None;
    }
    run
}

fn protocols(scene: &Scene) -> Vec<ShownRun> {
    let name = scene.translate(Text::ExportAllProtocols).to_owned();
    let all = ShownRun { name, has_all_protocols: true, ..ShownRun::plain(scene, &scene.frame) };

    let mut runs = vec![all];
    let frames = &scene.frame.protocol_frames;
    for (frame, name) in frames.iter().zip(protocol_names(frames, scene.ui.lang)) {
        runs.push(ShownRun::named(scene, frame, name));
    }
    runs
}

/// Returns the words of `name` as a part of a file's name, such as `lane-b-round-robin`.
fn file_key(name: &str) -> String {
    let words: Vec<_> =
        name.split(|ch: char| !ch.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    words.join("-").to_ascii_lowercase().chars().take(FILE_KEY_CHARS_MAX).collect()
}
