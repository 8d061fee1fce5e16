use super::Parts;
use crate::frame::Frame;
use crate::pictures::test_support::{RenderedPicture, player};
use crate::pictures::{Canvas, Picture};
use crate::text::Lang;
use crate::wording::caption::caption;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Input;
use switchyard_api::subject::PictureKind;

const WRITES: &str = include_str!("../../../../../static/learn/scenarios/log-three.yaml");
const RETRY: &str = include_str!("../../../../../static/learn/scenarios/once-retry.yaml");
const OUTAGE: &str = include_str!("../../../../../static/learn/scenarios/alerts-page.yaml");
const PAXOS: &str = include_str!("../../../../../static/learn/scenarios/paxos-adopt.yaml");
/// The sizes of a lesson's picture on a laptop and on a phone.
const SIZES: [[f64; 2]; 2] = [[760.0, 460.0], [340.0, 460.0]];

fn followed_frame(scenario: &str, millis: u64) -> Frame {
    let mut player = player(scenario);
    player.follow_scenario(true);
    player.seek(Time(millis * 1_000));
    player.frame()
}

/// Returns the texts of a picture that shows only `parts`, after checking that they are legible.
fn texts(kind: PictureKind, frame: &Frame, parts: &str, size: [f64; 2]) -> Vec<String> {
    let mut canvas = Canvas::new(frame, Lang::En, size);
    canvas.interaction.hidden = Parts::hidden_by_list(parts).unwrap();
    let drawn = RenderedPicture::draw(Picture::of_kind(kind), &canvas);
    assert_eq!(drawn.layout_errors(size), [""; 0], "{parts}");
    drawn.texts.into_iter().map(|(text, ..)| text).collect()
}

#[test]
fn a_write_is_named_in_plain_words_from_its_client_and_back() {
    for size in SIZES {
        for (millis, label) in [(125, "write A"), (135, "Store A"), (145, "Stored"), (155, "Done")]
        {
            let frame = followed_frame(WRITES, millis);
            let texts = texts(PictureKind::Cluster, &frame, "clients messages roles logs", size);
            // On a phone, the client's wire has space only for a letter or a tick.
            let label = match label {
                "write A" if size == SIZES[1] => "A",
                "Done" if size == SIZES[1] => continue,
                other => other,
            };
            for expected in ["Client", label] {
                assert!(texts.iter().any(|text| text == expected), "{expected}: {texts:?}");
            }
            for jargon in ["term", "no-op", "Append", "match", "commit", "timeout"] {
                assert!(!texts.concat().contains(jargon), "{jargon}: {texts:?}");
            }
        }
    }
}

#[test]
fn the_caption_follows_a_scripted_write_or_the_first_task() {
    for (scenario, millis, expected) in [
        (WRITES, 125, "The client sends “A” to n1."),
        (WRITES, 135, "n1 has “A” in its log as entry 2."),
        (WRITES, 145, "n1 will commit “A” when enough replies arrive."),
        (WRITES, 155, "n1 has committed “A”, and answers the client."),
        (WRITES, 165, "“A” is committed as entry 2."),
        (WRITES, 225, "The client sends “B” to n1."),
        (RETRY, 1_025, "n1 has T1 in its log as entry 2."),
    ] {
        assert_eq!(caption(&followed_frame(scenario, millis), Lang::En).text, expected);
    }
}

#[test]
fn the_submission_of_the_followed_task_stays_in_sight_on_a_phone() {
    let frame = followed_frame(RETRY, 1_400);
    let texts = texts(PictureKind::Cluster, &frame, "gateway logs workers", SIZES[1]);
    assert!(texts.iter().any(|text| text.contains("submit")), "{texts:?}");
}

#[test]
fn following_ends_when_the_reader_interferes() {
    let mut player = player(WRITES);
    player.follow_scenario(true);
    player.seek(Time(135_000));
    assert!(player.frame().is_following());
    player.apply_input(Input::Crash("n3".to_owned())).unwrap();
    assert!(!player.frame().is_following());
}

#[test]
fn ballots_and_load_can_be_hidden_in_the_pictures_of_their_topics() {
    for (kind, scenario, millis, hidden, kept) in [
        (PictureKind::Paxos, PAXOS, 35, "1.1", "Accept"),
        (PictureKind::Requests, OUTAGE, 20_000, "ttempts", "in time"),
    ] {
        let frame = followed_frame(scenario, millis);
        let [whole, reduced] =
            ["all", "nodes"].map(|it| texts(kind, &frame, it, SIZES[0]).concat());
        assert!(whole.contains(hidden), "{whole}");
        assert!(!reduced.contains(hidden), "{reduced}");
        assert!(reduced.contains(kept), "{reduced}");
    }
}
