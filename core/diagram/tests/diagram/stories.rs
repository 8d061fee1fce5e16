//! Verdicts in sentences.

use crate::samples::{self, STALE, TWO_KEYS, UNFENCED, WRITE_SKEW, judged, timed};
use std::collections::BTreeSet;
use switchyard_diagram::Language::{En, Zh};
use switchyard_diagram::{Broken, Judged, View, definition, text};
use switchyard_history::Consistency;

#[test]
fn a_stale_read_is_told_with_what_each_other_order_would_need() {
    let story = timed(STALE).story(En);
    assert_eq!((story.holds, &*story.headline), (Some(false), "Not linearizable: B reads 2 after it has read 3."));
    assert_eq!(story.summary, "The first 10 operations fit in the order 1 to 10. The next fits nowhere.");
    let reasons: Vec<_> = story.reasons.iter().map(|(question, answer)| format!("{question} {answer}")).collect();
    let expected = [
        "2 from B's write 2? No: B's read 3 comes later, and was answered 5 ms before B asked.",
        "2 from another write? No: no other operation writes 2.",
    ];
    assert_eq!(reasons, expected);
    assert_eq!(timed(STALE).story(Zh).headline, "不满足线性一致性：B 读到 3 之后又读到 2。");
}

#[test]
fn the_headline_gives_the_plainest_reason() {
    let behind = "A,write,x,1,0,1\nA,write,x,2,2,3\nA,read,x,1,4,5";
    let cases = [
        ("A,read,x,7,0,1", "linearizable", "Not linearizable: A reads 7, which no operation writes."),
        ("A,read,x,7,0,1\nB,write,x,7,2,3", "linearizable", "Not linearizable: A reads 7 before it is written."),
        ("A,read,x,7,0,1\nB,write,x,7,2,3", "sequential", "Sequentially consistent."),
        (
            "client,operation,value,called,answered,result\nA,write,1,0,1,ok\nA,write,2,2,3,ok\nA,write,1,4,5,fail\nB,read,1,6,7,ok",
            "linearizable",
            "Not linearizable: B reads 1 after A has written 2.",
        ),
        (behind, "linearizable", "Not linearizable: A reads 1 after it has written 2."),
        (behind, "read-your-writes", "Read your writes is broken: A's read 1 misses A's write 2."),
        (behind, "monotonic-reads", "Monotonic reads is kept."),
        (behind, "bounded-staleness", "Not within the bound on staleness: A's read 1 is 1 version behind."),
        (TWO_KEYS, "sequential", "Not sequentially consistent: B's read x = 0 fits nowhere."),
        (UNFENCED, "fencing", "Not fenced: client 0 writes with token 33 after client 1 has written with token 34."),
        (WRITE_SKEW, "serializable", "Not serializable: write skew."),
        (WRITE_SKEW, "snapshot-isolation", "Snapshot isolated."),
    ];
    for (history, consistency, headline) in cases {
        assert_eq!(judged(history, consistency).story(En).headline, headline);
    }
}

#[test]
fn other_writes_are_ruled_out_only_when_all_are_named() {
    let writes: String = (0..6).map(|at| format!("A,write,x,1,{at}0,{at}5\n")).collect();
    let story = judged(&format!("{writes}A,write,x,2,70,75\nB,read,x,1,80,85"), "").story(En);
    assert_eq!(story.reasons.len(), 3, "{story:?}");
    assert!(story.reasons.iter().all(|(question, _)| !question.contains("another")));
}

#[test]
fn a_cycle_is_told_once() {
    assert_eq!(judged(WRITE_SKEW, "serializable").story(En).reasons.len(), 3);
}

#[test]
fn a_promise_that_the_recording_reports_broken_leads_story_and_views() {
    let mut recording = samples::elections(3, 7).recording;
    recording.history = timed("A,write,x,1,0,1").recording.history;
    recording.broken = Some(Broken { promise: "one_leader", at: 7, text: text!("Two lead.", "两个领导者。") });
    let judged = Judged::new(recording.clone(), None).unwrap();
    let story = judged.story(En);
    assert_eq!((story.holds, &*story.headline, &*story.facts[0]), (Some(false), "Two lead.", "Linearizable."));
    assert_eq!(judged.views(), [View::Messages, View::Operations]);
    recording.broken = None;
    assert_eq!(Judged::new(recording, None).unwrap().views(), [View::Operations, View::Messages]);
}

#[test]
fn every_model_has_a_name_and_a_sentence_of_its_own_in_both_languages() {
    let definitions = Consistency::ALL.map(|(_, consistency, _)| definition(consistency));
    let all = definitions.iter().flat_map(|(name, sentence)| [&name.en, &name.zh, &sentence.en, &sentence.zh]);
    assert_eq!(all.collect::<BTreeSet<_>>().len(), 4 * 15);
}

#[test]
fn every_sentence_of_a_story_has_its_chinese() {
    let is_chinese = |text: &str| text.is_empty() || text.chars().any(|letter| ('一'..='龥').contains(&letter));
    for (name, judged) in samples::all() {
        let (english, story) = (judged.story(En), judged.story(Zh));
        assert_eq!((english.reasons.len(), english.facts.len()), (story.reasons.len(), story.facts.len()));
        let reasons = story.reasons.iter().flat_map(|(question, answer)| [question, answer]);
        for sentence in [&story.headline, &story.summary].into_iter().chain(reasons).chain(&story.facts) {
            assert!(is_chinese(sentence), "{name}: {sentence}");
        }
    }
}
