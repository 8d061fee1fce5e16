//! Tests of the files written for a workload run, including invalid and extreme values from nodes.

use super::{check_script, history_from_script};
use crate::random::is_satisfied;
use serde_json::json;
use switchyard_history::workload::{
    Entry, Kind, Options, Workload, check, history_edn, history_txt, results_edn,
};
use switchyard_history::{ConsistencyCheck, Holds, Value, judge, read};

#[test]
fn a_history_is_written_as_jepsen_writes_it() {
    let mut history = history_from_script(r#"final; 0 txn [["r",1,null]] => error 30"#);
    history.push(Entry::nemesis(5, "start-partition", json!({"n0": ["n1"]})));
    assert_eq!(
        history_edn(&history).lines().skip(1).collect::<Vec<_>>(),
        [
            "{:index 1, :time 100000000, :type :fail, :process 0, :f :txn, :value [[:r 1 nil]], :node \"n0\", \
             :error [:txn-conflict \"no\"], :final? true}",
            r#"{:index 2, :time 5, :type :info, :process :nemesis, :f :start-partition, :value {"n0" ["n1"]}}"#,
        ],
    );
    assert_eq!(
        history_txt(&history).lines().nth(1),
        Some("0\t:fail\t:txn\t[[:r 1 nil]]\t[:txn-conflict \"no\"]")
    );
}

#[test]
fn both_files_of_a_history_are_read_back() {
    for (script, holds) in [
        (
            r#"0 write [0,"a\"\n\u001b\\"] => ok; 0 cas [0,[1,2]] => info; 1 read [0,null] => ok [0,"a\"\n\u001b\\"]"#,
            Holds::Yes,
        ),
        ("0 write [0,1] => ok; 1 read [0,null] => ok [0,2]", Holds::No),
        (r#"0 txn [["append",1,1]] => ok; 1 txn [["r",1,null]] => ok [["r",1,[1]]]"#, Holds::Yes),
        (
            r#"0 txn [["append",1,1]] => error 30; 1 txn [["r",1,null]] => ok [["r",1,[1]]]"#,
            Holds::No,
        ),
        ("0 add 1 => ok; 1 read null => ok [1]", Holds::Yes),
    ] {
        let mut history = history_from_script(script);
        history.insert(1, Entry::nemesis(1, "stop-partition", json!(" 7 :ok :read 1")));
        for text in [history_edn(&history), history_txt(&history)] {
            let parsed = read(&text).unwrap();
            assert_eq!(
                judge(&parsed, &ConsistencyCheck::default_for(&parsed)).unwrap().holds,
                holds,
                "{text}"
            );
        }
    }
}

#[test]
fn results_have_a_part_for_each_checker() {
    let report = check_script(
        Workload::GCounter,
        "0 add 2 => ok; 1 read null => ok 3; final; 0 read null => ok 2",
    );
    let results = report.results([("net", true.into())]);
    let field = |part, name| results.get(part).and_then(|part| part.get(name)).unwrap().to_string();
    assert_eq!(field("workload", "acceptable"), "[[2 2]]");
    assert_eq!(field("stats", "ok-count"), "3");
    let end = " :availability {:valid? true, :ok-fraction 1.0},\n :net true,\n :strict-valid? false,\n :valid? true}\n";
    assert!(results_edn(&results).ends_with(end), "{}", results_edn(&results));
}

#[test]
fn report_is_printable_and_parsable_for_arbitrary_values() {
    let deep = (0..127).fold(json!(1), |inner, _| json!([inner]));
    let atoms = [
        json!(null),
        json!(i64::MIN),
        json!(u64::MAX),
        json!(-1e308),
        json!("\u{1b}[2J\n\u{9b}\""),
        deep,
    ];
    let shapes = |atom: &serde_json::Value| {
        let send = json!([["send", "\u{9b}", [i64::MAX, atom]]]);
        let poll = json!([["poll", {"\n": [[i64::MAX, atom], [0, atom]]}]]);
        [
            atom.clone(),
            json!([atom, [atom, atom]]),
            json!([["w", atom, atom], ["r", atom, atom]]),
            json!({"\n": atom}),
            send,
            poll,
        ]
    };
    let values: Vec<_> = atoms.iter().flat_map(shapes).collect();

    for shift in [0, 1, 6] {
        let mut history = Vec::new();
        for f in ["add", "read", "write", "cas", "send", "poll", "assign", "txn"] {
            for (request, response) in values.iter().zip(values.iter().cycle().skip(shift)) {
                let mut call =
                    Entry::invoke(u64::MAX - shift as u64, 0, "n\u{7}", f, request.clone());
                call.is_final = shift == 1;
                history.extend([call.clone(), call.completed(0, Kind::Ok, response.clone())]);
            }
        }

        for (name, workload) in Workload::ALL {
            let report = check(workload, &history, &Options::default());
            // `strict` is the verdict under stricter rules than Maelstrom's.
            assert_eq!(is_satisfied(report.strict), name == "echo" && shift == 0, "{name}");
            assert!(
                report.findings.iter().all(|finding| !finding.sentence.contains(char::is_control)),
                "{name}"
            );

            let extra_parts = [];
            let text = results_edn(&report.results(extra_parts));
            assert!(Value::read(&text).is_ok(), "{name}");
            assert!(!text.contains(['\u{1b}', '\u{9b}']), "{name}");
        }
    }
}
