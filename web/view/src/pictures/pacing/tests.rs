use super::*;
use crate::pictures::test_support::player;
use switchyard_api::clock::Time;

const OVERVIEW: &str = "Running 1, waiting 2, done 0.";

/// Offers each sentence at its real time during playback, and returns the sentences that are shown.
fn shown(lang: Lang, offers: &[(u32, &str)]) -> Vec<String> {
    let mut player = player("convoy-fcfs");
    player.seek(Time(5_000_000));
    player.set_playing(true);
    let frame = player.frame();
    let stage = |(now_ms, text): (u32, &str)| Stage {
        frame: frame.clone(),
        kind: frame.picture_kind,
        lang,
        caption: StageCaption { text: text.to_owned(), detail: String::new() },
        now_ms: now_ms.into(),
    };

    let mut paced = PacedCaption::new(stage(offers[0]));
    let mut sentences = Vec::new();
    for offer in offers {
        paced.update(stage(*offer));
        sentences.push(paced.shown().text.clone());
    }
    sentences
}

#[test]
fn an_event_stays_until_it_is_read() {
    for (lang, first, second) in [
        (Lang::En, "At 1 s, A ran.", "At 2 s, A ran."),
        (Lang::Zh, "在 1 s 时，A 运行。", "在 2 s 时，A 运行。"),
    ] {
        let offers = [(0, first), (1_500, second), (1_600, second)];
        assert_eq!(shown(lang, &offers), [first, first, second]);
    }
}

#[test]
fn a_sentence_about_the_present_is_never_held() {
    let offers = [(0, "w1 is down."), (100, "w1 is up.")];
    assert_eq!(shown(Lang::En, &offers), ["w1 is down.", "w1 is up."]);
}

#[test]
fn the_overview_replaces_quick_sentences_until_they_settle() {
    let offers = [(0, "A"), (100, "B"), (200, "C"), (1_900, "D"), (2_700, "D")];
    assert_eq!(shown(Lang::En, &offers), ["A", "B", OVERVIEW, OVERVIEW, "D"]);
}

#[test]
fn a_new_name_makes_a_new_sentence_but_a_new_number_does_not() {
    assert!(differs_only_in_numbers("Goodput is 69 /s.", "Goodput is 7.5 /s."));
    assert!(differs_only_in_numbers("已完成：9，共 20 个。", "已完成：10，共 20 个。"));
    assert!(!differs_only_in_numbers("T1 went to w2.", "T2 went to w2."));
}

#[test]
fn an_event_is_dropped_when_playback_jumps_back_before_it() {
    let mut player = player("convoy-fcfs");
    let mut stage = |seconds: u64, text: &str| {
        player.seek(Time(seconds * 1_000_000));
        player.set_playing(true);
        let frame = player.frame();
        let caption = StageCaption { text: text.to_owned(), detail: String::new() };
        Stage { kind: frame.picture_kind, frame, lang: Lang::En, caption, now_ms: 0.0 }
    };

    let mut paced = PacedCaption::new(stage(10, "At 10 s, B ran."));
    paced.update(stage(2, "At 1 s, A ran."));
    assert_eq!(paced.shown().text, "At 1 s, A ran.");
}
