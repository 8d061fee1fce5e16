//! Tests of a figure's options.

use super::*;
use crate::still::FigureKind;

fn read(pairs: &[(&str, &str)]) -> Result<EmbedOptions, Message> {
    EmbedOptions::read(|key| pairs.iter().find(|pair| pair.0 == key).map(|pair| pair.1.to_owned()))
}

#[test]
fn a_link_gives_way_to_a_starting_time_and_to_an_exercise() {
    let mut run_link = RunLink::from_scenario(builtin::scenario("convoy-fcfs").unwrap());
    run_link.at = Time(5_000_000);
    let link = run_link.encode();
    let view = |pairs: &[(&str, &str)]| read(pairs).unwrap().open().unwrap().0.view();

    assert_eq!(view(&[("scenario", &link)]).now, Time(5_000_000));
    assert_eq!(view(&[("scenario", &link), ("at", "20s")]).now, Time(20_000_000));
    let exercise = ("exercise", "partition");
    assert!(view(&[("scenario", &link), exercise]) == view(&[exercise]));
}

#[test]
fn url_parameters_select_the_run_and_its_views() {
    let defaults = read(&[]).unwrap();
    assert_eq!(defaults.layout, EmbedLayout::WHOLE_CLUSTER);
    assert_eq!(
        defaults.open().unwrap().0.session().borrow().model().title,
        builtin::scenario("playground").unwrap().title
    );

    // `lanes` is the panel with the space-time diagram.
    let pairs = [
        ("scenario", "leader-crash"),
        ("views", "stage,lanes"),
        ("controls", "no"),
        ("at", "2500ms"),
        ("autoplay", ""),
        ("theme", "dark"),
        ("language", "zh"),
    ];
    let options = read(&pairs).unwrap();
    assert_eq!(options.theme, Some(Theme::Dark));
    assert_eq!(options.lang, Some(Lang::Zh));
    assert!(options.autoplay);

    let (player, view_request) = options.open().unwrap();
    assert_eq!(
        view_request.embed,
        Some(EmbedLayout {
            panel: Some(Tab::Lanes),
            controls: false,
            ..EmbedLayout::WHOLE_CLUSTER
        })
    );
    assert_eq!(player.session().borrow().now(), Time(2_500_000));
    assert!(player.is_playing());

    let inline = read(&[("scenario", "version: 1\nnodes: [{count: 3}]\n")]).unwrap();
    assert_eq!(inline.open().unwrap().0.view().workers.len(), 3);
}

#[test]
fn the_parts_option_hides_all_other_parts() {
    let options = read(&[("parts", "roles,logs names"), ("follow", "")]).unwrap();
    let shown = Parts::ROLES.with(Parts::LOGS);
    assert_eq!(options.layout.hidden, Parts::ALL.with(Parts::LOAD).without(shown));
    let params = options.params();
    let pairs: Vec<_> = params.iter().map(|(key, value)| (*key, value.as_str())).collect();
    assert_eq!(read(&pairs).unwrap(), options);
    assert_eq!(read(&[("parts", "all")]).unwrap().layout.hidden, Parts::NONE);
}

#[test]
fn the_speed_option_sets_the_playback_speed() {
    for text in ["1/20", "1/20x", "1/20×"] {
        let options = read(&[("speed", text)]).unwrap();
        let (player, _) = options.open().unwrap();
        assert_eq!(player.speed_override().unwrap().label(), "1/20×");
        assert_eq!(options.query(), "speed=1%2F20");
    }
}

#[test]
fn an_election_is_slowed_unless_the_figure_names_a_speed() {
    let frames_until_elected = |pairs: &[(&str, &str)]| {
        let options = read(pairs).unwrap();
        let (mut player, _) = options.open().unwrap();
        player.set_playback_options(!options.keeps_speed(&player), false, false);
        let mut frames = 0;
        while player.frame().leader().is_none() {
            player.advance(Duration::from_millis(100), || false);
            frames += 1;
        }
        frames
    };
    let election = ("scenario", "first-election");
    assert!(frames_until_elected(&[election]) >= 20);
    assert!(frames_until_elected(&[election, ("speed", "1")]) <= 3);
}

#[test]
fn the_headline_implies_the_picture_and_yields_to_an_exercise() {
    let options = read(&[("views", "headline")]).unwrap();
    let picture = EmbedLayout { starts_with_picture: true, ..EmbedLayout::WHOLE_CLUSTER };
    assert_eq!(options.layout, EmbedLayout { headline: true, ..picture });
    assert_eq!(options.query(), "views=headline%2Csubject");
    let exercise = read(&[("views", "headline"), ("exercise", "election")]).unwrap();
    assert_eq!(exercise.layout, picture);
}

#[test]
fn a_figure_without_a_time_shows_the_opening_of_its_scenario() {
    let frame = |key| read(&[("scenario", key)]).unwrap().open().unwrap().0.frame();
    assert!(frame("raft-sandbox").leader().is_some());
    let convoy = frame("convoy-fcfs");
    assert_eq!(convoy.view.now, Time::ZERO);
    assert!(convoy.view.tally.arrived > 0);
}

#[test]
fn static_and_live_figures_have_the_same_kind() {
    for kind in FigureKind::ALL {
        let live_kind = EmbedLayout::from_figure_kind(kind).figure_kind();
        assert!(
            live_kind == kind || (kind == FigureKind::Storyboard && live_kind == FigureKind::Stage),
            "{kind:?}: {live_kind:?}"
        );
    }
}

fn error_of(pairs: &[(&str, &str)]) -> Message {
    read(pairs).and_then(|options| options.open().map(drop)).unwrap_err()
}

#[test]
fn errors_are_in_both_languages() {
    for (pair, english, chinese) in [
        (("views", ""), "is empty", "是空的"),
        (("speed", "slow"), "one of 1/1000, 1/500", "可用的有"),
        (("parts", "log"), "no part \"log\": expected all, nodes, timers", "没有“log”"),
        (("raft", "4"), "expected 1 to 3", "应为 1 至 3"),
        (("at", "soon"), "is not a time", "不是时间"),
        (("scenario", "leader-crush"), "did you mean", "是否应为"),
        (("scenario", "version: 1\nnodes: 3\n"), "line 2", "第 2 行"),
        (("scenario", "v2.9.abc"), "cut", "链接"),
        (("exercise", "none"), "no exercise", "没有练习"),
    ] {
        let error = error_of(&[pair]);
        assert!(error.english().contains(english), "{error:?}");
        assert!(error.get(Lang::Zh).contains(chinese), "{error:?}");
    }
}

#[test]
fn invalid_options_have_helpful_errors() {
    let error_for = |pairs: &[(&str, &str)]| error_of(pairs).to_string();
    assert_eq!(
        error_for(&[("views", "stage,stag")]),
        "views names \"stag\": expected subject, main, stage, race, headline, resilience, services, graph, log, terms, lanes, queues, gantt, metrics, events"
    );
    assert_eq!(error_for(&[("views", "gantt,log")]), "views has more than one panel: log");
    assert_eq!(error_for(&[("theme", "pink")]), "theme is \"pink\": expected one of light, dark");
    assert_eq!(
        error_for(&[("controls", "maybe")]),
        "controls is \"maybe\": expected true or false"
    );
    assert!(error_for(&[("scenario", "leader-crush")]).contains("leader-crash"));
    assert!(error_for(&[("at", "soon")]).starts_with("at: "));
}
