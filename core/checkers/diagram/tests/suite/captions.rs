//! Tests of the captions that explain verdicts.

use crate::samples::{
    self, STALE_READ_HISTORY, TWO_KEYS, UNFENCED, WRITE_SKEW, judged_in_microseconds,
    read_and_judge,
};
use std::collections::BTreeSet;
use switchyard_diagram::Language::{En, Zh};
use switchyard_diagram::{
    JudgedRecording, View, ViolatedProperty, criterion_definition, read, text,
};
use switchyard_history::{Consistency, ConsistencyCheck, Criterion, WorkBudget};

#[test]
fn stale_read_caption_rules_out_each_source_of_the_value() {
    let caption = judged_in_microseconds(STALE_READ_HISTORY).caption(En);
    assert_eq!(caption.holds, Some(false));
    assert_eq!(&*caption.headline, "Not linearizable: B reads 2 after it has read 3.");
    assert_eq!(
        caption.summary,
        "The first 10 operations have a valid order. The next fits nowhere."
    );
    let reasons: Vec<_> =
        caption.reasons.iter().map(|(question, answer)| format!("{question} {answer}")).collect();
    let expected = [
        "2 from B's write 2? No: B's read 3 comes later, and was answered 5 ms before B asked.",
        "2 from another write? No: no other operation writes 2.",
    ];
    assert_eq!(reasons, expected);
    assert_eq!(
        judged_in_microseconds(STALE_READ_HISTORY).caption(Zh).headline,
        "不满足线性一致性：B 读到 3 之后又读到 2。"
    );
}

#[test]
fn the_headline_gives_the_plainest_reason() {
    let stale_history = "A,write,x,1,0,1\nA,write,x,2,2,3\nA,read,x,1,4,5";
    let cases = [
        (
            "A,read,x,7,0,1",
            "linearizable",
            "Not linearizable: A reads 7, which no operation writes.",
        ),
        (
            "A,read,x,7,0,1\nB,write,x,7,2,3",
            "linearizable",
            "Not linearizable: A reads 7 before it is written.",
        ),
        ("A,read,x,7,0,1\nB,write,x,7,2,3", "sequential", "Sequentially consistent."),
        (
            "client,operation,value,called,answered,result\nA,write,1,0,1,ok\nA,write,2,2,3,ok\nA,write,1,4,5,fail\nB,read,1,6,7,ok",
            "linearizable",
            "Not linearizable: B reads 1 after A has written 2.",
        ),
        (stale_history, "linearizable", "Not linearizable: A reads 1 after it has written 2."),
        (
            stale_history,
            "read-your-writes",
            "Read your writes is violated: A's read 1 misses A's write 2.",
        ),
        (stale_history, "monotonic-reads", "Monotonic reads is satisfied."),
        (
            stale_history,
            "bounded-staleness",
            "Not within the bound on staleness: A's read 1 is 1 version behind.",
        ),
        (TWO_KEYS, "sequential", "Not sequentially consistent: B's read x = 0 fits nowhere."),
        (
            UNFENCED,
            "fencing",
            "Not fenced: client 0 writes with token 33 after client 1 has written with token 34.",
        ),
        (WRITE_SKEW, "serializable", "Not serializable: write skew."),
        (WRITE_SKEW, "snapshot-isolation", "Snapshot isolated."),
    ];

    for (history, consistency, headline) in cases {
        assert_eq!(read_and_judge(history, consistency).caption(En).headline, headline);
    }
}

#[test]
fn other_writes_are_ruled_out_only_when_all_are_named() {
    let writes: String = (0..6).map(|at| format!("A,write,x,1,{at}0,{at}5\n")).collect();
    let caption =
        read_and_judge(&format!("{writes}A,write,x,2,70,75\nB,read,x,1,80,85"), "").caption(En);
    assert_eq!(caption.reasons.len(), 3, "{caption:?}");
    assert!(caption.reasons.iter().all(|(question, _)| !question.contains("another")));
}

#[test]
fn a_cycle_is_described_once() {
    assert_eq!(read_and_judge(WRITE_SKEW, "serializable").caption(En).reasons.len(), 3);
}

#[test]
fn recorded_violation_comes_first_in_the_caption_and_the_views() {
    let mut recording = samples::election_recording(3, 7).recording;
    recording.history = judged_in_microseconds("A,write,x,1,0,1").recording.history;
    recording.violated = Some(ViolatedProperty {
        // The name of the property.
        promise: "one_leader",
        at: 7,
        text: text!("Two lead.", "两个领导者。"),
    });
    let judged = JudgedRecording::new(recording.clone(), None).unwrap();
    let caption = judged.caption(En);
    assert_eq!(caption.holds, Some(false));
    assert_eq!(&*caption.headline, "Two lead.");
    assert_eq!(&*caption.facts[0], "Linearizable.");
    assert_eq!(judged.views(), [View::Messages, View::Operations]);
    recording.violated = None;
    assert_eq!(
        JudgedRecording::new(recording, None).unwrap().views(),
        [View::Operations, View::Messages]
    );
}

#[test]
fn every_model_has_a_name_and_a_sentence_of_its_own_in_both_languages() {
    let definitions: Vec<_> = Criterion::all().map(criterion_definition).collect();
    let all = definitions
        .iter()
        .flat_map(|(name, sentence)| [&name.en, &name.zh, &sentence.en, &sentence.zh]);
    // Each of the 18 models has four distinct texts.
    assert_eq!(all.collect::<BTreeSet<_>>().len(), 4 * 18);
}

#[test]
fn the_weakest_and_the_strongest_isolation_level_have_verdicts_of_their_own() {
    let aborted = "{:process 0 :type :fail :value [[:append :x 1]]}\n{:process 1 :type :ok :value [[:r :x [1]]]}";
    let cases = [
        (aborted, "read-uncommitted", "Read uncommitted."),
        (aborted, "read-committed", "Not read committed: an aborted read (G1a)."),
        (WRITE_SKEW, "strong-serializable", "Not strictly serializable: "),
    ];
    for (history, name, expected) in cases {
        let headline =
            JudgedRecording::with_criterion(read(history).unwrap(), Criterion::from_name(name))
                .unwrap()
                .caption(En)
                .headline;
        assert!(headline.starts_with(expected), "{name}: {headline}");
    }
}

#[test]
fn eventual_consistency_holds_only_where_the_replicas_were_compared() {
    let mut recording = read(STALE_READ_HISTORY).unwrap();
    let caption =
        JudgedRecording::new(recording.clone(), Some(Consistency::EVENTUAL)).unwrap().caption(En);
    assert_eq!(caption.holds, None);
    assert_eq!(&*caption.facts[1], "A history does not show whether the replicas converge.");
    let default_check = ConsistencyCheck::default_for(recording.history.as_ref().unwrap());
    for (work, eventual) in [(WorkBudget::DEFAULT, Some(true)), (WorkBudget(0), None)] {
        // A recording's question is the check that it asks for.
        recording.question =
            Some(ConsistencyCheck { consistency: Consistency::EVENTUAL, work, ..default_check });
        let holds = |consistency| {
            JudgedRecording::new(recording.clone(), Some(consistency)).unwrap().caption(En).holds
        };
        assert_eq!(
            [Consistency::EVENTUAL, Consistency::Linearizable].map(holds),
            [eventual, Some(false)]
        );
    }
}

#[test]
fn every_caption_sentence_has_a_chinese_translation() {
    let is_chinese =
        |text: &str| text.is_empty() || text.chars().any(|ch| ('一'..='龥').contains(&ch));
    for (name, judged) in samples::all() {
        let english = judged.caption(En);
        let caption = judged.caption(Zh);
        assert_eq!(english.reasons.len(), caption.reasons.len());
        assert_eq!(english.facts.len(), caption.facts.len());
        let reasons = caption.reasons.iter().flat_map(|(question, answer)| [question, answer]);
        for sentence in
            [&caption.headline, &caption.summary].into_iter().chain(reasons).chain(&caption.facts)
        {
            assert!(is_chinese(sentence), "{name}: {sentence}");
        }
    }
}

#[test]
fn a_lost_append_is_described_as_missing() {
    let history = "{:process 0 :type :ok :value [[:append :x 1] [:append :y 1]]}
{:process 1 :type :ok :value [[:append :x 2] [:append :y 2]]}
{:process 2 :type :ok :value [[:r :x [2]] [:r :y [1 2]]]}";
    let reasons = read_and_judge(history, "serializable").caption(En).reasons;
    for expected in [
        "ww: a read of x has an item of client 1's transaction, but lacks the 1 of client 0's transaction.",
        "ww: a read of y has an item of client 0's transaction before one of client 1's transaction.",
    ] {
        assert!(reasons.iter().any(|(_, answer)| answer == expected), "{reasons:?}");
    }
}
