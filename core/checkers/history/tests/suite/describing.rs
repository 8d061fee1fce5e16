//! Tests of the English descriptions of verdicts.

use switchyard_history::transactions::strictly_serializable;
use switchyard_history::{Consistency, ConsistencyCheck, WorkBudget, describe, judge, read};

fn described(consistency: &str, text: &str) -> String {
    let history = read(text).expect("a history");
    let consistency = Consistency::from_name(consistency).expect("a name");
    let verdict = judge(
        &history,
        &ConsistencyCheck { consistency, ..ConsistencyCheck::default_for(&history) },
    )
    .expect("a verdict");
    describe(&history, consistency, &verdict).join("\n")
}

const STALE: &str =
    "A,write,x,1,0,10\nA,write,x,2,20,30\nB,read,x,2,32,38\nB,read,x,1,40.5,50\nC,write,x,1,60,70";

#[test]
fn mismatch_description_lists_each_alternative_source() {
    let expected = "\
Not linearizable: B's read x → 1 (line 4) fits nowhere.
5 operations of 3 clients. Model: register, starting empty.

Up to there this order explains the answers:
  1. A's write x = 1 (line 1)  x = 1
  2. A's write x = 2 (line 2)  x = 2
  3. B's read x → 2 (line 3)   x = 2

Orders that come this far end with x = 2.
It needs x = 1. Where could that come from?
  From A's write x = 1 (line 1)? No: B's read x → 2 (line 3) has to lie between the two.
  From C's write x = 1 (line 5)? No: that one was called only after the answer.";
    assert_eq!(described("linearizable", STALE), expected);
}

#[test]
fn each_model_names_its_violation() {
    let written_once = STALE.rsplit_once('\n').unwrap().0;
    let skew = "{:process 0 :type :ok :value [[:r :x nil] [:w :y 1]]}\n{:process 1 :type :ok :value [[:r :y nil] [:w :x 1]]}";
    let undetermined = format!("{skew}\n{{:process 2 :type :ok :value [[:w :x 2]]}}");

    for (consistency, text, sentence) in [
        ("sequential", STALE, "Sequentially consistent."),
        ("causal", STALE, "Causally consistent."),
        ("sequential", written_once, "the longest order ends before B's read x → 1 (line 4)."),
        (
            "causal",
            written_once,
            "B's read x → 1 (line 4) must see A's write x = 2 (line 2), but returns an older value.",
        ),
        ("read-your-writes", written_once, "Read-your-writes consistent."),
        (
            "monotonic-reads",
            written_once,
            "This assumes that the store orders writes as they were called.",
        ),
        (
            "bounded-staleness",
            written_once,
            "is 1 version behind: A's write x = 2 (line 2) was answered 10.5 before it began.",
        ),
        ("linearizable", "A,read,x,7,0,1", "It needs x = 7, and no operation produces that."),
        (
            "fencing",
            "A,acquire,l,1,0,1\nB,acquire,l,2,5,6\nB,write,f,b,7,8\nA,write,f,a,9,10",
            "A's write f = a (line 4) was accepted with token 1, after B's write f = b (line 3) with token 2.",
        ),
        (
            "serializable",
            skew,
            "client 0's txn [read x → nil, write y = 1] (line 1) read x and did not see a write of line 2 (rw)",
        ),
        ("snapshot-isolation", skew, "Snapshot isolated."),
        ("snapshot-isolation", &undetermined, "Unknown whether the history is snapshot isolated."),
    ] {
        let described = described(consistency, text);
        assert!(described.contains(sentence), "{consistency}: {described}");
    }
}

#[test]
fn fencing_is_unknown_if_it_depends_on_which_lock_guards_a_key() {
    for (first, second, key, headline) in [
        ("l", "m", "f", "Unknown whether"),
        ("l", "m", "l", "Not fenced"),
        ("n", "l", "f", "Not fenced"),
        ("k", "n", "f", "Unknown whether"),
        ("m", "n", "f", "Fenced"),
    ] {
        let text = format!(
            "A,acquire,l,1,0,1\nB,acquire,{first},2,2,3\nB,acquire,{second},8,4,5\nA,acquire,m,9,7,8\n\
             B,write,{key},b,9,10\nA,write,{key},a,11,12"
        );
        let described = described("fencing", &text);
        assert!(described.starts_with(headline), "{text}: {described}");
    }
}

/// Describes transactions that run one after another. Each takes one line, with its call and its
/// answer.
fn describe_serial(transactions: &[&str]) -> String {
    let line = |steps| {
        format!(
            "{{:process 0 :type :invoke :value [{steps}]}} {{:process 0 :type :ok :value [{steps}]}}"
        )
    };
    let history =
        read(&transactions.iter().map(line).collect::<Vec<_>>().join("\n")).expect("a history");
    describe(
        &history,
        Consistency::Linearizable,
        &strictly_serializable(&history, WorkBudget(1_000_000)).expect("a verdict"),
    )
    .join("\n")
}

#[test]
fn a_dependency_is_explained_by_what_was_observed() {
    let lost = &["[:append :x 1]", "[:append :x 2]", "[:r :x [2]]"][..];
    let swapped = &["[:append :x 1]", "[:append :x 2]", "[:r :x [2 1]]"];
    let partly_lost = &["[:append :x 1] [:append :x 2]", "[:append :x 3]", "[:r :x [1 3]]"];
    let stale = &["[:append :x 1]", "[:r :x []]"];
    let lost_update = &["[:r :x nil] [:w :x 1]", "[:r :x nil] [:w :x 2]"];
    let future_read = &["[:r :x 2] [:w :x 1]", "[:w :x 2]"];

    for (transactions, sentence) in [
        (lost, "G0-realtime: an acknowledged append is missing from a list that has a later one."),
        (
            lost,
            "(line 2) appended to x, and line 3 read a list that has that item but lacks the 1 of line 1 (ww)",
        ),
        (swapped, "G0-realtime: a list has two appends in the opposite order to real time."),
        (
            swapped,
            "(line 2) appended to x, and line 3 read a list with that item before one of line 1 (ww)",
        ),
        (partly_lost, "lacks the 2 of line 1 (ww)"),
        (stale, "(line 2) read x and did not see a write of line 1 (rw)"),
        (lost_update, "(line 1) and line 2 both read the same value of x and then wrote it (ww)"),
        (future_read, "(line 2) wrote x, and line 1 read that and overwrote it (ww)"),
        (
            future_read,
            "(line 1) wrote x, and was answered before line 2, which also wrote it, was called (ww)",
        ),
    ] {
        let description = describe_serial(transactions);
        assert!(description.contains(sentence), "{sentence}\n{description}");
    }
}
