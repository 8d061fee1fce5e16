//! Tests of reading, recording and the file format. The truth of the opening story under
//! interference is tested in [`opening`].

mod opening;
mod scheduling;

use super::*;
use crate::pictures::{Canvas, Knob, Parts, Picture};
use crate::player::Player;
use crate::speed::Speed;
use crate::text::{Lang, Text};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::scenario::Input;
use switchyard_diagram::svg::{Colour, SvgBuilder};

const JUMP: Limits = Limits { reduced_motion: true, is_out_of_time: &|| false };
const PLAY: Limits = Limits { reduced_motion: false, ..JUMP };
const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/stories");

fn builtin(key: &str) -> Story {
    let file = std::fs::read_to_string(format!("{FOLDER}/{key}.yaml")).unwrap();
    Story::parse(&file).unwrap_or_else(|error| panic!("{key}: {error}"))
}

fn with_steps(scenario: &str, steps: &str) -> Result<Story, String> {
    Story::parse(&format!("version: 1\ntitle: T\nscenario: {scenario}\nsteps:\n{steps}"))
}

/// A reading with its player, driven as the page drives them.
struct Reader {
    reading: Reading,
    player: Player,
}

impl Reader {
    fn new(source: Story) -> Self {
        let (reading, player) = Reading::open(source, "", JUMP).unwrap();
        Self { reading, player }
    }

    fn next(&mut self) {
        self.reading.next(&mut self.player, JUMP);
    }

    fn back(&mut self) {
        self.reading.back(&mut self.player);
    }

    fn crash(&mut self, node: &str) {
        self.player.apply_input(Input::Crash(node.to_owned())).unwrap();
        self.reading.follow(&mut self.player, false, JUMP);
    }

    /// Plays one animation frame of a tenth of a second.
    fn animate(&mut self) {
        if self.player.is_playing() {
            self.player.advance(Duration::from_millis(100), || false);
        }
        self.reading.follow(&mut self.player, false, PLAY);
        self.player.frame();
    }

    fn sentence(&self) -> String {
        self.reading.sentence(Lang::En).iter().map(|(piece, _)| *piece).collect()
    }

    /// Returns the time and the hash of the run so far.
    fn state(&self) -> (Time, u64) {
        let session = self.player.session().borrow();
        (session.now(), session.fingerprint().value())
    }
}

#[test]
fn every_built_in_story_plays_to_its_end_in_both_languages() {
    assert_eq!(std::fs::read_dir(FOLDER).unwrap().count(), builtin_keys().count());
    for key in builtin_keys() {
        let mut reader = Reader::new(builtin(key));
        reader.player.set_playback_options(true, false, false);
        loop {
            let number = reader.reading.position();
            let obstacle = reader.reading.describe_obstacle(Lang::En);
            assert_eq!(reader.reading.progress(), Progress::Telling, "{key}: {obstacle:?}");
            let [english, chinese] = [Lang::En, Lang::Zh].map(|it| reader.reading.sentence(it));
            assert_ne!(english, chinese, "{key}, step {number}");
            let step = &reader.reading.story.steps[number - 1];
            assert_eq!(reader.reading.pointed().is_none(), step.point.is_empty(), "{key} {number}");
            if reader.reading.is_at_end() {
                break;
            }

            reader.reading.next(&mut reader.player, PLAY);
            let announced = reader.sentence();
            let start = reader.state();
            let mut frames = 0;
            while reader.reading.progress() == Progress::Playing {
                assert!(
                    frames > 10 || reader.state() == start,
                    "{key} moves at once after {number}"
                );
                reader.animate();
                frames += 1;
                assert!(frames < 160, "{key}: the way from step {number} takes 16 s");
            }
            assert_eq!(reader.sentence(), announced, "{key}, step {number}");
        }
    }
}

#[test]
fn next_during_a_motion_leads_to_the_next_sentence() {
    let mut reader = Reader::new(builtin(OPENING_STORY));
    for number in 2..=4 {
        reader.reading.next(&mut reader.player, PLAY);
        assert_eq!(reader.reading.progress(), Progress::Playing);
        assert_eq!(reader.reading.shown_position(), number);
    }
    assert_eq!(reader.sentence(), "A majority votes for n1, so it leads.");
}

#[test]
fn half_the_tempo_doubles_the_length_of_every_motion() {
    let count_frames = |key: &str, number: usize, tempo: &str| {
        let mut reader = Reader::new(builtin(key));
        reader.reading.skip_to(number, &mut reader.player, JUMP);
        reader.player.set_tempo(Speed::from_label(tempo).unwrap());
        reader.reading.next(&mut reader.player, PLAY);
        let start = reader.state();
        let mut frames = 0;
        while reader.reading.progress() == Progress::Playing {
            reader.animate();
            frames += u32::from(reader.state() != start);
        }
        f64::from(frames)
    };
    // The first motion lasts milliseconds of simulated time, and the last one over a minute.
    for (key, number) in [(OPENING_STORY, 3), (SCHEDULING_STORY, 2), ("mapreduce", 1)] {
        let ratio = count_frames(key, number, "1/2×") / count_frames(key, number, "1×");
        assert!((1.7..2.3).contains(&ratio), "{key}: {ratio}");
    }
}

#[test]
fn every_built_in_story_ends_with_the_trial_that_its_button_names() {
    let mut trials = Vec::new();
    for key in builtin_keys().filter(|key| *key != OPENING_STORY) {
        let Story { scenario, steps, .. } = builtin(key);
        let label = steps.last().unwrap().button.as_ref().expect(key).translate("en");
        let target = match Trial::after(key).expect(key) {
            Trial::Knob(index) => {
                let knob = Knob::for_scenario(&scenario, Lang::En).unwrap();
                assert_ne!(index, knob.chosen, "{key}");
                knob.choices[index].label.replace('\u{a0}', " ")
            }
            Trial::Scenario(key) => switchyard_api::builtin::scenario(key).unwrap().title,
            Trial::Fragment(fragment) => format!("#{fragment}"),
        };
        trials.push(format!("{label}: {target}"));
    }
    let expected = [
        "Try it beside Raft: Leader crash: Raft, Multi-Paxos, Zab",
        "Try it beside Raft and Zab: Network partition: Zab, Raft, VR",
        "Try to beat the scheduler: #schedule",
        "Try committing by counting copies: By counting replicas",
        "Try a random wait: up to 20 ms",
        "Try an honest disk: 0: honest",
        "Try it without asking others: 0",
        "Try a retry budget: Retry budget",
        "Try a shorter wait: 500 ms",
        "Try the hash modulo the nodes: Modulo hash",
        "Try it on an example cluster: #cluster",
        "Try shortest job first: Shortest job first",
        "Try a promise for every job: Conservative backfilling",
        "Try all or none: All or none, in order",
        "Try it without copies: No copies",
    ];
    assert_eq!(trials, expected);
}

/// The sentences of an exact story cite names and numbers of its run. If a hash here changes, check
/// each sentence of that story against the new run.
#[test]
fn the_exact_stories_have_the_runs_that_they_were_written_for() {
    let mut hashes = Vec::new();
    for key in builtin_keys().filter(|key| builtin(key).is_exact) {
        let mut reader = Reader::new(builtin(key));
        reader.reading.skip_to(STEPS_MAX, &mut reader.player, JUMP);
        hashes.push((key, reader.state().1 as u16));
    }
    let expected = [
        ("zab", 24766),
        ("vr", 16261),
        ("scheduling", 62198),
        ("figure-8", 44926),
        ("paxos-duel", 52636),
        ("lying-disk", 48386),
        ("detect-swim", 32897),
        ("metastable", 10141),
        ("circuit-breaker", 11104),
        ("sessions-ketama", 16225),
        ("kube-funnel", 50955),
        ("convoy-fcfs", 8913),
        ("easy-backfilling", 7533),
        ("gang-deadlock", 62478),
        ("mapreduce", 433),
    ];
    assert_eq!(hashes, expected);
}

#[test]
fn a_crash_before_the_first_election_is_not_told_as_that_of_a_leader() {
    let mut reader = Reader::new(builtin(OPENING_STORY));
    for (number, has_led) in [(3, false), (4, true)] {
        reader.reading.skip_to(number, &mut reader.player, JUMP);
        reader.crash("n1");
        let detail = crate::wording::caption::caption(&reader.player.frame(), Lang::En).detail;
        assert_eq!(detail.contains("no heartbeat"), has_led, "{detail}");
        reader.back();
    }
}

#[test]
fn the_example_in_the_guide_plays_to_its_end() {
    let chapter = std::fs::read_to_string(format!("{FOLDER}/../guide/en/stories.md")).unwrap();
    let (file, _) = chapter.split_once("```yaml\n").unwrap().1.split_once("```").unwrap();
    let mut reader = Reader::new(Story::parse(file).unwrap());
    reader.next();
    assert!(reader.sentence().ends_with(" takes over."));
}

#[test]
fn back_and_next_return_to_the_same_states() {
    let mut reader = Reader::new(builtin(OPENING_STORY));
    let mut states = vec![(reader.state(), reader.sentence())];
    while !reader.reading.is_at_end() {
        reader.next();
        states.push((reader.state(), reader.sentence()));
    }
    assert_eq!(states[2].1, "n1’s timer runs out, so it asks the others for their votes.");

    for expected in states.iter().rev() {
        assert_eq!(&(reader.state(), reader.sentence()), expected);
        reader.back();
    }
    for expected in &states {
        assert_eq!(&(reader.state(), reader.sentence()), expected);
        reader.next();
    }
}

#[test]
fn a_story_goes_on_under_another_leader_until_no_majority_is_left() {
    let mut reader = Reader::new(builtin(OPENING_STORY));
    reader.crash("n1");
    assert_eq!(reader.reading.progress(), Progress::Branched);
    for _ in 0..3 {
        reader.next();
    }
    let leader = reader.player.frame().leader().unwrap().name.clone();
    assert_ne!(leader, "n1");
    assert_eq!(reader.sentence(), format!("A majority votes for {leader}, so it leads."));

    let before = reader.state();
    reader.crash("follower");
    assert_eq!(reader.reading.progress(), Progress::Branched);
    reader.crash("leader");
    assert_eq!(reader.reading.progress(), Progress::Stranded);
    reader.back();
    assert_eq!(reader.state(), before);
}

#[test]
fn making_the_asked_input_leads_on() {
    let mut reader = Reader::new(builtin(OPENING_STORY));
    while !reader.reading.is_asking() {
        reader.next();
    }
    reader.crash("n1");
    assert!(reader.reading.is_at_end());
    assert_eq!(reader.player.session().borrow().inputs().len(), 2);
}

#[test]
fn the_asked_input_also_leads_on_while_its_sentence_is_still_in_motion() {
    let story = builtin(OPENING_STORY);
    let asking_index = story.steps.iter().position(|step| step.ask.is_some()).unwrap();
    let mut reader = Reader::new(story);
    reader.reading.skip_to(asking_index, &mut reader.player, JUMP);
    reader.reading.next(&mut reader.player, PLAY);
    assert_eq!(reader.reading.progress(), Progress::Playing);

    reader.reading.prepare_for_input(&Input::Crash("n1".to_owned()), &mut reader.player);
    reader.crash("n1");
    assert!(reader.reading.is_at_end() && !reader.reading.has_left_story());
}

#[test]
fn an_exact_story_follows_no_branch() {
    let mut reader = Reader::new(builtin("figure-8"));
    reader.crash("n4");
    assert_eq!(reader.reading.progress(), Progress::Stranded);
    reader.back();
    reader.next();
    assert_eq!(reader.reading.position(), 2);
}

#[test]
fn a_step_that_never_comes_is_explained() {
    let endless = "{version: 1, control: raft, nodes: [], until: 1000h}";
    for (scenario, step, expected) in [
        ("figure-8", "when: three leaders", "waits in vain for “three leaders”"),
        ("figure-8", "do: {crash: n9}", "Step 2 cannot be played: "),
        ("convoy-fcfs", "point: leader", "Step 2 never comes"),
        (endless, "after: 900h", "Step 2 never comes"),
        ("figure-8", "do: {at: 900h, crash: n1}", "Step 2 cannot be played: the run is over"),
    ] {
        let steps = format!("- say: A\n- say: B\n  {step}");
        let mut reader = Reader::new(with_steps(scenario, &steps).unwrap());
        let start = reader.state();
        reader.next();
        let obstacle = reader.reading.describe_obstacle(Lang::En).unwrap();
        assert!(obstacle.contains(expected), "{obstacle}");
        assert_eq!(reader.state(), start);
    }

    let source = with_steps("figure-8", "- say: A").unwrap();
    let error = Reading::open(source, "", Limits { is_out_of_time: &|| true, ..JUMP }).err();
    assert!(error.unwrap().starts_with("Step 1 never comes"));
}

#[test]
fn errors_have_a_location() {
    let long = format!("- say: {}", "x".repeat(241));
    let many = "- say: A\n".repeat(41);
    for (steps, expected) in [
        ("- sya: A", "line 5, column 3, steps.0: \"sya\" is unknown"),
        ("- when: 1 leader", "line 5, column 3, steps.0: \"say\" is missing"),
        ("- say: A\n  when: n9 leads", "line 6, column 9, steps.0.when: character 1: "),
        ("- say: A\n  show: [log]", "line 6, column 10, steps.0.show: \"log\" is unknown"),
        ("- say: A\n  do: {crush: n1}", "line 6, column 8, steps.0.do"),
        ("- say: A\n  after: soon", "line 6, column 10, steps.0.after: "),
        ("- say: A\nset: [seeed=1]", "line 6, column 6, set"),
        (&long, "line 5, column 8, steps.0.say: expected 1 to 240 characters"),
        (&many, "line 5, column 3, steps: expected 1 to 40 steps"),
    ] {
        let error = with_steps("figure-8", steps).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }

    let error = with_steps("{version: 1, nodes: 3}", "- say: A").unwrap_err();
    assert!(error.starts_with("line 3, column 31, scenario.nodes: "), "{error}");
    let error = Story::parse("version: 2\nchapters: []").unwrap_err();
    assert_eq!(error, "line 1, column 10, version: this page reads version 1 only");
    assert_eq!(Story::parse("s1.eNp").unwrap_err(), "the link was cut or changed");
    assert!(Story::parse("rafd").unwrap_err().starts_with("\"rafd\" is unknown"));
    let bomb = Story::link_to(&" ".repeat(200_000));
    assert_eq!(Story::parse(&bomb).unwrap_err(), "a story has at most 100000 bytes");

    switchyard_script::install();
    let scripted = "- say: A\n  do: {set_queue: {script: {source: 'fn key(task, now) { 0 }'}}}";
    assert!(with_steps("convoy-fcfs", scripted).unwrap_err().ends_with("a scripted policy"));
}

#[test]
fn only_known_names_in_braces_are_replaced() {
    let steps = "- when: 1 leader\n  say: '<b>{x} {{leader}} {'";
    assert_eq!(Reader::new(with_steps("figure-8", steps).unwrap()).sentence(), "<b>{x} {n1} {");
}

#[test]
fn a_story_survives_being_written_and_packed() {
    for key in [OPENING_STORY, "easy-backfilling", "zab"] {
        let source = builtin(key);
        assert!(Story::is_file(&source.to_yaml()));
        assert_eq!(Story::parse(&Story::link_to(&source.to_yaml())).unwrap(), source, "{key}");
    }
}

#[test]
fn a_recording_replays_the_points_at_which_the_teacher_paused() {
    let scenario = switchyard_api::builtin::scenario("raft-sandbox").unwrap();
    let mut player = Player::new(scenario).unwrap();
    let mut recording = Recording::new(&player.session().borrow(), "A \"title\": #1");
    let mut states = Vec::new();
    for (crash_at, pause_at) in
        [(None, 10_000_000), (Some(10_300_000), 10_400_000), (None, 16_000_000)]
    {
        if let Some(at) = crash_at {
            player.seek(Time(at));
            player.apply_input(Input::Crash("n1".to_owned())).unwrap();
            player.apply_input(Input::Crash("w1".to_owned())).unwrap();
        }
        player.seek(Time(pause_at));
        let session = player.session().borrow();
        recording.add_step(&session);
        recording.story.steps.last_mut().unwrap().say = "Look.".into();
        states.push((session.now(), session.fingerprint().value()));
    }
    recording.show_part(Parts::LOGS, false);
    recording.show_part(Parts::LOGS, true);
    assert_eq!(recording.story.steps[1].when.as_ref().unwrap().text(), "on crash");

    assert!(recording.triggers.len() > 2);
    for trigger in 0..recording.triggers.len() {
        recording.choose_trigger(trigger);
        let mut reader = Reader::new(Story::parse(&recording.story.to_yaml()).unwrap());
        for (state, hidden) in states.iter().zip([Parts::LOGS, Parts::LOGS, Parts::NONE]) {
            assert_eq!(reader.state(), *state, "trigger {trigger}");
            assert_eq!(reader.reading.hidden(), hidden);
            reader.next();
        }
        let (resumed, _) = Recording::resume(&reader.reading.story, JUMP).unwrap();
        assert_eq!(resumed.story, recording.story);
    }

    player.seek(Time(12_000_000));
    assert_eq!(recording.obstacle(&player.session().borrow()), Some(Text::RecorderTooEarly));
    player.apply_input(Input::Crash("n2".to_owned())).unwrap();
    assert_eq!(recording.obstacle(&player.session().borrow()), Some(Text::RecorderOtherBranch));
    recording.remove_step();
    assert_eq!(recording.obstacle(&player.session().borrow()), None);
}

#[test]
fn the_picture_draws_only_the_parts_so_far() {
    // Each mark is in the picture from the step with this number on.
    let marks = [
        (2, "data-timer"),
        (3, "data-testid=\"message\""),
        (4, ">leader<"),
        (5, "data-part=\"gateway\""),
        (6, "data-part=\"logs\""),
        (7, "commit-index"),
        (8, "data-part=\"workers\""),
        (8, "Least connections"),
        (9, "log-progress"),
        (9, ">term 2<"),
    ];
    let mut reader = Reader::new(builtin(OPENING_STORY));
    for number in 1..=9 {
        let frame = reader.player.frame();
        let hidden = reader.reading.hidden();
        let max =
            if hidden.leaves_only_ring() { Canvas::LONE_RING_SIZE_MAX } else { Canvas::SIZE_MAX };
        let mut canvas = Canvas::new(&frame, Lang::En, Canvas::size_within([1_318.0, 410.0], max));
        canvas.interaction.hidden = hidden;
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        (Picture::of_kind(frame.picture_kind).draw)(&mut svg, &canvas);
        let drawn = svg.finish([1_318.0, 410.0], Colour::Panel, "en", "", "");
        for (first, mark) in marks.into_iter().filter(|(first, _)| number <= *first) {
            assert_eq!(drawn.contains(mark), number == first, "{mark} at step {number}");
        }
        if number < 9 {
            assert!(
                !drawn.contains(">AppendEntries<") && !drawn.contains("no-op<"),
                "step {number}"
            );
        }
        assert_eq!(drawn.matches(">Vote for me?<").count(), if number == 3 { 4 } else { 0 });
        reader.next();
    }
}
