//! Tests of the history parsers: all formats give the same operations, and invalid input gives an
//! error with its position.

use crate::misreadings::holds;
use crate::random::Rng;
use switchyard_history::{
    Consistency, ConsistencyCheck, Holds, Model, Value, describe, judge, read,
    read_with_skipped_lines,
};

/// One history in every format: a write of 1, a compare-and-set to 2 without a response, a failed
/// write of 3, and a read of 2.
const FORMATS: [&str; 10] = [
    "INFO  jepsen.util - 0\t:invoke\t:write\t1\nINFO  jepsen.util - 0\t:ok\t:write\t1\nINFO  jepsen.core - Worker 1 starts
INFO  jepsen.util - 1   :invoke :cas    [1 2]\nINFO  jepsen.util - 1   :info :cas  :timed-out
INFO  jepsen.util - :nemesis\t:info\t:start\tnil\n2026-01-05 10:00:01,5{GMT}\tINFO\t[jepsen worker 2] jepsen.util: 2\t:invoke\t:write\t3
2\t:fail\t:write\t3\t[:closed \"(\n0\t:invoke\t:read\tnil\n0\t:ok\t:read\t2\n",
    "; a comment\n({:process 0, :type :invoke, :f :write, :value 1}\n {:process 0 :type :ok :f :write :value 1}
#jepsen.history.Op{:process 1, :type :invoke, :f :cas, :value [1 2]} #_{:left :out}
{:process :nemesis, :type :info, :f :start, :value {\"n1\" #{\"n2\"}, \"n3\" :up}}
{:process 2, :type :invoke, :f :write, :value 3N} {:process 2, :type :fail, :f :write, :error #error {:at \"\\\"\"}}
{:process 0, :type :invoke, :f :read} {:process 0, :type :ok, :f :read, :value 2})",
    r#"[{"process":0,"type":"invoke","f":"write","value":1}, {"process": 0, "type" : "ok", "f": "write", "value": 1},
{"process":1,"type":"invoke","f":"cas","value":[1,2]}, {"process":2,"type":"invoke","f":"write","value":3},
{"process":2,"type":"fail","f":"write"}, {"process":0,"type":"invoke","f":"read","value":null},
{"process":0,"type":"ok","f":"read","value":2}]"#,
    "0 :invoke :write [:k 1]\n0 :ok :write [:k 1]\n1 :invoke :cas [:k [1 2]]\n2 :invoke :write [:k 3]\n2 :fail :write [:k 3]
0 :invoke :read [:k nil]\n0 :ok :read [:k 2]",
    "0 :invoke :write [:k 1]\n0 :ok :write [:k 1]\n1 :invoke :cas [:k 1 2]\n2 :invoke :write [:k 3]\n2 :fail :write [:k 3]
0 :invoke :read [:k nil]\n0 :ok :read [:k 2]",
    "client,op,value,called,answered,result,note\nA,write,\u{200e}1,0,\u{202a}1,,13\" screen\nB,cas,1 2,2,,,\nC,write,3,3,4,fail,\nA,read,２,5,6,,",
    "client,operation,key,value,called,answered,result\nA,write,x,1,0,1\nB,cas,x,1 2,2,\nC,write,x,3,3,4,fail\nA,read,x,2,5,6",
    "\u{feff}sep=;\r\nRun 3, Monday\r\nClient;Operation;Key;Value;Called (ms);Answered (ms);Status;;\r\nA;Write;x;1;0;0,5;;;\r\n;;;;;;;;\r
B;CAS;x;\"1;2\";2;2,25;timeout;;\r\nC;write;x;3;3;4;failed;;\r\nA;read;x;2;5;6;ok;;\r\n",
    "# seconds\nend\tstart\tnote\top\tvalue\tprocess\toutcome\n6\t5\tlast\tread\t2\tA\n1\t0\t\twrite\t1\tA\n\t2\t\tcas\t1->2\tB\n4\t3\t\twrite\t3\tC\tfail",
    "client, op, value, called, answered, result\rA, write, \"1\", 0, 1\rB, cas, \"[1, 2]\", 2,\rC, write, 3, 3, 4, fail\rA, read, 2.0, 5, 6\r",
];

#[test]
fn every_format_gives_the_same_operations() {
    for text in FORMATS {
        let history = read(text).unwrap_or_else(|error| panic!("{error}: {text}"));
        let shown: Vec<_> = history
            .operations
            .iter()
            .map(|operation| format!("{:?} {:?}", operation.action, operation.outcome))
            .collect();
        let expected = [
            "Write(Int(1)) Ok(Nil)",
            "Cas(Int(1), Int(2)) Unknown",
            "Write(Int(3)) Failed",
            "Read Ok(Int(2))",
        ];
        assert_eq!(shown, expected, "{text}");
        assert_eq!(history.clients.len(), 3);
        assert_eq!(history.model, Model::Register);
        assert_eq!(
            judge(&history, &ConsistencyCheck::default_for(&history)).unwrap().holds,
            Holds::Yes
        );
    }
}

#[test]
fn times_are_read_as_programs_print_them() {
    // `expected` holds the two times as fixed-point integers, and their number of decimal places.
    for (called, answered, expected) in [
        ("5e-05", "0.0021", (5, 210, 5)),
        ("1.5E+3", "2e3", (1_500, 2_000, 0)),
        (
            "1.700000000000000001e9",
            "1700000000.000000002",
            (1_700_000_000_000_000_001, 1_700_000_000_000_000_002, 9),
        ),
        ("250us", "1.5 ms", (25, 150, 5)),
        ("\"1,200.5\"", "\"1,300\"", (12_005, 13_000, 1)),
        ("９５０", "1 200", (950, 1_200, 0)),
        ("10:00:00.25", "10:01:00", (25, 6_000, 2)),
        ("23:59:59", "00:00:01", (0, 2, 0)),
        ("2026-02-28T23:59:59.000000001Z", "2026-03-01 01:00:00+01:00", (1, 1_000_000_000, 9)),
    ] {
        let text = format!(
            "ClientID,op,value,StartTime,EndTime\n,,,s,s\nA,write,1,{called},{answered}\nTotal,,1,,\n"
        );
        let history = read(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
        let operation = &history.operations[0];
        assert_eq!(
            (operation.called, operation.answered.unwrap(), history.decimals),
            expected,
            "{text}"
        );
    }

    let mixed = read("A,read,x,1,5,10:00:00").unwrap_err().to_string();
    assert!(mixed.contains("expected a time in the form of those in line 1"), "{mixed}");
}

#[test]
fn model_and_initial_value_are_inferred_from_the_operations() {
    for (rows, model, initial) in [
        ("A,read,x,0,0,1", Model::Register, Value::Int(0)),
        ("A,read,x,,0,1\nA,write,x,0,2,3\nA,read,x,0,4,5", Model::Register, Value::Nil),
        ("A,put,x,1,0,1\nA,append,x,2,2,3\nA,get,x,12,4,5", Model::KeyValue, Value::Nil),
        ("A,enqueue,q,1,0,1\nA,enqueue,q,2,2,3\nB,dequeue,q,1,4,5", Model::Queue, Value::Nil),
        ("A,push,s,1,0,1\nA,push,s,2,2,3\nB,pop,s,2,4,5", Model::Stack, Value::Nil),
        ("A,add,s,1,0,1\nB,read,s,1,1,2\nA,add,s,2,2,3\nB,read,s,2 1,4,5", Model::Set, Value::Nil),
        ("A,add,n,1,0,1\nA,add,n,2,2,3\nB,read,n,3,4,5", Model::Counter, Value::Nil),
        ("A,lock,l,,0,1\nA,unlock,l,,2,3\nB,lock,l,,2,5", Model::Lock, Value::Nil),
    ] {
        let history = read(rows).unwrap();
        assert_eq!(history.model, model, "{rows}");
        assert_eq!(&history.initial, &initial, "{rows}");
        assert_eq!(
            judge(&history, &ConsistencyCheck::default_for(&history)).unwrap().holds,
            Holds::Yes,
            "{rows}"
        );
    }
}

#[test]
fn a_run_in_which_only_the_nemesis_acted_satisfies_every_model() {
    let history = read("[{:process :nemesis, :type :info, :f :kill, :value nil}]").unwrap();
    for (name, consistency, _) in Consistency::ALL {
        let verdict = judge(
            &history,
            &ConsistencyCheck { consistency, ..ConsistencyCheck::default_for(&history) },
        )
        .unwrap();
        assert_eq!(verdict.holds, Holds::Yes, "{name}");
        assert!(describe(&history, consistency, &verdict)[1].starts_with("0 operations"), "{name}");
    }
}

#[test]
fn an_error_names_line_and_column() {
    let deep = format!("{{:value {}", "[".repeat(100_000));
    let tags = format!("{{:value {}", "#_".repeat(100_000));

    for (text, error) in [
        ("", "line 1, column 1: there is no operation of a client here"),
        ("[]", "line 1, column 1: there is no operation of a client here"),
        ("Dear reader", "line 1, column 1: this is not a history"),
        ("client,operation,value,called", "line 1, column 1: there is no column answered"),
        ("A,read,x,1,0,1\nÄ, fly,x,1,2,3", "line 2, column 4: there is no operation fly"),
        (
            "A,read,x,1,soon,1",
            "line 1, column 12: expected a time as a plain number of at most 18 digits, not soon",
        ),
        ("A;read;x;1;950;1,020", "line 1, column 16: \"1,020\" may be thousands or a fraction"),
        ("A;read;x;1;0,5;1.020", "line 1, column 16: \"1.020\" may be thousands or a fraction"),
        ("A,read,x,1,5,1", "line 1, column 14: this answer comes before its call"),
        ("A,read,x,1,0,5\nA,read,x,1,4,6", "line 2, column 1: client A still waits for line 1"),
        ("A,cas,x,1,2,0,5", "line 1, column 15: this row has 7 cells: expected 6"),
        ("A,read,\"x,1,0,5", "line 1, column 8: this quoted cell is not closed"),
        ("[{:type :invoke\n  :f \"read}]", "line 2, column 6: this string is not closed"),
        (
            "[{:process 1 :type :invoke :f :read}",
            "line 1, column 37: the text ends here: expected ]",
        ),
        ("{:process 1 :type}", "line 1, column 18: expected a value, not }"),
        (
            "\n  {:process 1 :type :ok :f :read}",
            "line 2, column 3: client 1 gets an answer, and has no call open",
        ),
        (
            "1 :invoke :read nil\n1 :ok :write 1",
            "line 2, column 1: expected the answer to the read of line 1",
        ),
        ("1 :invoke :read nil\nINFO - :ok :read 1", "line 2, column 1: this event has no process"),
        (
            "{:type :invoke :f :read}\n{:type :invoke :f :read}",
            "line 2, column 1: this call overlaps another",
        ),
        ("1 :invoke :drain nil", "line 1, column 1: this drain may have taken any items"),
        ("1 :invoke :cas [1 2", "line 1, column 20: the text ends here: expected ]"),
        (&deep, "line 1, column 73: this is nested too deeply"),
        (&tags, "line 1, column 137: this is nested too deeply"),
    ] {
        let described = read(text).unwrap_err().to_string();
        assert!(described.starts_with(error), "{described}");
    }
}

#[test]
fn a_damaged_file_gets_a_verdict_or_an_error_without_control_characters() {
    let mut rng = Rng(6);
    let mut judged = 0;
    let chars: Vec<_> = "\u{1b}\u{9b}\u{0}é\"\\#[]{}(:,;\n\t -.091".chars().collect();
    for round in 0..4_000 {
        let mut text: Vec<_> = FORMATS[round % FORMATS.len()].chars().collect();
        for _ in 0..=rng.below(3) {
            let index = rng.below(text.len());
            text.splice(index..index + rng.below(2), [chars[rng.below(chars.len())]]);
        }
        let consistency = Consistency::ALL[rng.below(Consistency::ALL.len())].1;
        let described = read(&text.iter().collect::<String>()).and_then(|history| {
            let verdict = judge(
                &history,
                &ConsistencyCheck { consistency, ..ConsistencyCheck::default_for(&history) },
            )?;
            judged += 1;
            Ok(describe(&history, consistency, &verdict).concat())
        });
        let described = described.unwrap_or_else(|error| error.to_string());
        assert!(!described.contains(char::is_control), "{described:?}");
    }
    assert!(judged > 500, "{judged}");
}

fn verdict_headline(text: &str) -> String {
    let history = read(text).expect("the text is a history");
    let check = ConsistencyCheck::default_for(&history);
    describe(
        &history,
        check.consistency,
        &judge(&history, &check).expect("the model supports every operation"),
    )
    .remove(0)
}

#[test]
fn log_lines_are_parsed_after_any_prefix_or_listed_as_skipped() {
    let log = "INFO [2024-01-02 10:00:00,001] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t1
INFO  jepsen.util - 0 :ok :write 1
INFO [2024-01-02 10:00:00,002] jepsen nemesis - jepsen.util :nemesis\t:info\t:start\tnil

WARN n1 :closed - jepsen.util final :invoke :read nil
7 :fail :read nil
final :ok :read 2
 {:process 1 :type :ok :f :read :value 2}";
    assert_eq!(read_with_skipped_lines(log).unwrap().left_out, [3, 6, 8]);
    assert_eq!(verdict_headline(log), "Not linearizable: final's read → 2 (line 5) fits nowhere.");
    assert_eq!(
        read_with_skipped_lines(
            "Run 3\nclient,op,value,called,answered\nA,write,1,0,1\nTotal,,1,,"
        )
        .unwrap()
        .left_out,
        [1, 4]
    );
}

#[test]
fn operations_on_one_line_are_distinguished_by_column() {
    let text = "[{:type :invoke :f :write :value 1} {:type :ok :f :write} {:type :invoke :f :read} {:type :ok :f :read}]";
    assert_eq!(
        verdict_headline(text),
        "Not linearizable: T2's read → nil (line 1, column 59) fits nowhere."
    );
}

#[test]
fn a_drain_takes_every_item_in_order() {
    let filled = "0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :enqueue 2\n0 :ok :enqueue 2\n1 :invoke :drain nil\n";
    for (end, expected) in [
        ("1 :ok :drain [1 2]", Holds::Yes),
        ("1 :ok :drain [2 1]", Holds::No),
        ("1 :ok :drain [1]", Holds::No),
        ("0 :invoke :drain nil\n0 :ok :drain [1]\n1 :ok :drain [2]", Holds::Yes),
        ("0 :invoke :drain nil\n0 :ok :drain [2]\n1 :ok :drain [1 2]", Holds::No),
    ] {
        assert_eq!(holds(&format!("{filled}{end}")), expected, "{end}");
    }
}
