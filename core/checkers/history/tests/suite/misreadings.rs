//! Tests that the form of a file, such as its other columns or the order of its rows, does not
//! change the verdict.

use switchyard_history::staleness::{self, StalenessBound};
use switchyard_history::verdict::Finding;
use switchyard_history::{
    ConsistencyCheck, History, Holds, Model, ParsedHistory, WorkBudget, judge, read,
    read_with_skipped_lines,
};
use switchyard_support::Edited as _;

fn judged(history: &History) -> Holds {
    judge(history, &ConsistencyCheck::default_for(history)).expect("a verdict").holds
}

pub fn holds(text: &str) -> Holds {
    judged(&read(text).unwrap_or_else(|error| panic!("{error}: {text}")))
}

/// Writes a log in which each `(function, argument, result)` completes before the next is called.
fn serial_log(calls: &[(&str, &str, &str)]) -> String {
    let lines = |(name, argument, result): &(&str, &str, &str)| {
        format!("0 :invoke :{name} {argument}\n0 :ok :{name} {result}\n")
    };
    calls.iter().map(lines).collect()
}

#[test]
fn an_added_column_changes_no_verdict() {
    let headers =
        ["client,operation,value,called,answered", "ThreadID,op_type,val,start_ms,End (ms)"];
    for header in headers {
        for extra in ["call_id", "value_size", "key_size", "op_id", "end_host", "client_host"] {
            let text =
                format!("{extra},{header}\n1,A,write,1,10,20\n2,B,write,2,30,40\n3,C,read,1,50,60");
            let history = read(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
            let stale_read = &history.operations[2];
            assert_eq!((stale_read.called, stale_read.answered), (50, Some(60)), "{text}");
            assert_eq!(history.clients[2], "C".into(), "{text}");
            assert_eq!(stale_read.key, history.operations[0].key, "{text}");
            assert_eq!(judged(&history), Holds::No, "{text}");
        }
    }

    let tie = read("client,op,value_old,value_new,start,end\nA,write,1,2,0,1").unwrap_err();
    assert!(tie.message.starts_with("both value_old and value_new may be"), "{tie}");
}

#[test]
fn a_read_without_a_value_leaves_a_counter_a_counter() {
    let counter = "client,op,value,start,end,result\nA,add,1,0,1\nA,add,2,2,3\nB,read,3,4,5\n";
    for row in ["C,read,,6,", "C,read,,6,7,timeout", "C,read,,6,7,fail"] {
        assert_eq!(holds(&format!("{counter}{row}")), Holds::Yes, "{row}");
    }
}

#[test]
fn a_given_model_decides_whether_a_read_is_a_list() {
    for model in [Model::Set, Model::Counter] {
        let text = "A,read,s,,0,1\nA,add,s,5,2,3\nB,read,s,5,4,5";
        let parsed = ParsedHistory::with_model(text, Some(model)).unwrap();
        assert_eq!(judged(&parsed.history), Holds::Yes, "{model:?}");
    }
}

#[test]
fn reads_decide_whether_appends_make_a_list_or_a_string() {
    for (first, second, result, expected) in [
        ("1", "2", "[1 2]", Holds::Yes),
        ("1", "2", "[2 1]", Holds::No),
        ("a", "b", "[a b]", Holds::Yes),
        ("a", "b", "[ab]", Holds::No),
        ("a", "2", "[a 2]", Holds::Yes),
        ("a", "b", "ab", Holds::Yes),
    ] {
        let table =
            format!("A,append,l,{first},0,1\nA,append,l,{second},2,3\nB,read,l,{result},4,5");
        assert_eq!(holds(&table), expected, "{table}");
        let log = serial_log(&[
            ("append", first, first),
            ("append", second, second),
            ("read", "nil", result),
        ]);
        assert_eq!(holds(&log), expected, "{log}");
    }
    assert_eq!(holds("A,append,l,[a],0,1\nA,append,l,[b],2,3\nB,read,l,[a][b],4,5"), Holds::Yes);
}

#[test]
fn locks_and_queues_have_independent_keys() {
    let two_locks = [("acquire", "[1 nil]", "[1 nil]"), ("acquire", "[2 nil]", "[2 nil]")];
    assert_eq!(holds(&serial_log(&two_locks)), Holds::Yes);
    assert_eq!(holds(&serial_log(&[two_locks[0]; 2])), Holds::No);
    for (result, expected) in [("[2 20]", Holds::Yes), ("[2 10]", Holds::No)] {
        let log = serial_log(&[
            ("enqueue", "[1 10]", "[1 10]"),
            ("enqueue", "[2 20]", "[2 20]"),
            ("dequeue", "[2 nil]", result),
        ]);
        assert_eq!(holds(&log), expected, "{log}");
    }
}

#[test]
fn an_ok_supplies_the_argument_unless_it_is_a_result() {
    for first in [
        ("write", "nil", "3"),
        ("write", "1", "3"),
        ("write", "3", "true"),
        ("cas", "[nil nil]", "[nil 3]"),
        ("add", "3", "7"),
    ] {
        assert_eq!(holds(&serial_log(&[first, ("read", "nil", "3")])), Holds::Yes, "{first:?}");
    }
}

#[test]
fn midnight_is_found_in_any_order_of_rows() {
    let write = "A,write,x,1,23:59:50,23:59:51";
    let fresh_read = "B,read,x,1,00:00:01,00:00:02";
    assert_eq!(holds(&format!("{write}\n{fresh_read}")), Holds::Yes);
    assert_eq!(holds(&format!("{fresh_read}\n{write}")), Holds::Yes);
    assert_eq!(holds("A,write,x,1,05:00:00,05:00:01\nB,read,x,1,19:00:00,19:00:01"), Holds::Yes);
}

#[test]
fn a_row_that_begins_like_a_comment_is_listed_as_skipped() {
    let text =
        "# a comment\nclient,op,value,start,end\n#1,write,1,0,1\nA,write,2,2,3\n#2,read,1,4,5";
    assert_eq!(read_with_skipped_lines(text).unwrap().left_out, [3, 5]);
}

#[test]
fn a_lag_is_measured_in_the_times_of_the_file_even_if_two_are_equal() {
    let text = "{:process 0 :type :invoke :f :write :value 1 :time 100}
                {:process 0 :type :ok :f :write :value 1 :time 200}
                {:process 1 :type :invoke :f :write :value 2 :time 200}
                {:process 1 :type :ok :f :write :value 2 :time 300}
                {:process 2 :type :invoke :f :read :time 6300}
                {:process 2 :type :ok :f :read :value 1 :time 6300}";
    let parsed = read_with_skipped_lines(text).unwrap();
    let timed = parsed.with_file_times().unwrap();
    let bound = StalenessBound { versions: None, behind: Some(100) };
    let verdict = staleness::check_with_times(&parsed.history, &timed, bound, WorkBudget::DEFAULT);
    assert_eq!(
        verdict.unwrap().findings,
        [Finding::Stale { read: 2, missed: 1, versions: 1, behind: 6_000 }]
    );

    let untimed = read_with_skipped_lines(&text.edited(":time 300", "")).unwrap();
    assert_eq!(untimed.with_file_times().unwrap_err().place.line, 4);
}

#[test]
fn a_client_orders_its_own_operations_at_one_instant() {
    let bound = StalenessBound { versions: Some(0), behind: None };
    for text in [
        "A,write,x,1,0,10\nA,write,x,2,10,20\nA,read,x,1,20,30",
        "A,write,x,1,0,10\nA,write,x,2,10,20\nB,read,x,1,20,30",
        "A,read,x,1,0,10\nA,write,x,1,10,20",
    ] {
        let verdict = staleness::check(&read(text).unwrap(), bound, WorkBudget::DEFAULT).unwrap();
        assert_eq!(verdict.holds, holds(text), "{text}");
    }
    assert_eq!(holds("A,acquire,l,5,0,10\nA,acquire,l,4,10,20\nA,write,f,a,30,40"), Holds::No);
}

#[test]
fn a_register_at_0_does_not_start_a_list_or_a_string_at_0() {
    let transactions = "{:type :ok :value [[:w :x 0] [:append :y 1]]}
                        {:type :ok :value [[:r :x 0] [:r :y [1]]]}";
    assert_eq!(holds(transactions), Holds::Yes);

    let log = serial_log(&[
        ("get", "[x nil]", "[x 0]"),
        ("append", "[y a]", "[y a]"),
        ("get", "[y nil]", "[y a]"),
    ]);
    assert_eq!(holds(&log), Holds::Yes);
}

#[test]
fn a_refused_comparison_does_not_show_the_initial_value() {
    for rows in ["A,cas,0 1,0,1,false", "A,cas,nil 1,0,1,false\nA,read,0,2,3"] {
        assert_eq!(
            holds(&format!("client,op,value,start,end,result\n{rows}")),
            Holds::Yes,
            "{rows}"
        );
    }
}

#[test]
fn a_counter_may_be_written_with_decimal_points() {
    assert_eq!(holds("A,add,n,1.0,0,1\nA,add,n,2.0,2,3\nB,read,n,3.0,4,5"), Holds::Yes);
}

#[test]
fn a_list_that_gets_no_append_is_read_as_empty() {
    assert_eq!(holds("A,append,l,1,0,1\nB,read,l,[1],2,3\nB,read,m,[],4,5"), Holds::Yes);
}

#[test]
fn an_appended_item_may_be_a_list() {
    assert_eq!(holds("A,append,l,[1 2],0,1\nB,read,l,[[1 2]],2,3"), Holds::Yes);
    assert_eq!(holds("A,append,l,[1 2],0,1\nB,read,l,[[2 1]],2,3"), Holds::No);
}

#[test]
fn the_key_column_does_not_separate_transactions() {
    for (result, expected) in [("1", Holds::Yes), ("nil", Holds::No)] {
        let table = format!("A,txn,x,[[:w :x 1]],0,1\nB,txn,y,[[:r :x {result}] [:w :y 2]],2,3");
        assert_eq!(holds(&table), expected, "{table}");
    }
}

#[test]
fn times_with_one_unit_keep_it() {
    for unit in ["", "ns", "us", " ms", "s"] {
        let history = read(&format!("A,write,x,1,5{unit},30{unit}")).unwrap();
        let write = &history.operations[0];
        assert_eq!((write.called, write.answered, history.decimals), (5, Some(30), 0), "{unit}");
    }
}

#[test]
fn the_order_of_the_members_of_a_set_does_not_matter() {
    let log = serial_log(&[("write", "#{1 2}", "#{1 2}"), ("read", "nil", "#{2 1}")]);
    assert_eq!(holds(&log), Holds::Yes);
}

#[test]
fn an_ok_with_false_is_a_refusal() {
    for (from, expected) in [("[1 2]", Holds::No), ("[3 2]", Holds::Yes)] {
        let log = serial_log(&[("write", "1", "1"), ("cas", from, "false")]);
        assert_eq!(holds(&log), expected, "{log}");
    }
    assert_eq!(holds(&serial_log(&[("release", "nil", "false")])), Holds::Yes);
}

#[test]
fn a_write_carries_the_token_of_the_lock_that_guards_its_resource() {
    for resource in ["a", "file"] {
        let table = |rows: &str| {
            format!("client,operation,key,value,called,answered\n{}", rows.edited("R", resource))
        };

        // The low token of the other lock does not replace B's token 11.
        let ordered = "A,acquire,a,10,1,2\nA,write,R,1,3,4\n\
            B,acquire,a,11,5,6\nB,acquire,b,1,7,8\nB,write,R,2,9,10\n";
        assert_eq!(holds(&table(ordered)), Holds::Yes, "{resource}");

        // The high token of the other lock does not excuse A's late write.
        let late = "A,acquire,a,10,1,2\nB,acquire,a,11,3,4\nB,write,R,1,5,6\n\
            A,acquire,b,50,7,8\nA,write,R,2,9,10\n";
        assert_eq!(holds(&table(late)), Holds::No, "{resource}");
    }
}

#[test]
fn a_row_with_a_missing_or_extra_cell_is_refused_with_its_line() {
    const HEADER: &str = "client,operation,key,value,called,answered";
    let writes = "A,write,x,1,0,10\nA,write,x,2,20,30";
    for row in
        ["B,read,x,1,40", "B,read,x,40,50", "B,write,x,1,5,40,", "B,read,x,1,,40,50", "B,read"]
    {
        for (text, line) in [
            (format!("{HEADER}\n{writes}\n{row}"), 4),
            (format!("{writes}\n{row}"), 3),
            (format!("{row}\n{writes}"), 1),
        ] {
            let error = read(&text).expect_err(&text).to_string();
            assert!(error.contains(&format!("line {line}")), "{text}: {error}");
            assert!(error.contains("cells: expected 6"), "{text}: {error}");
        }
    }

    // The empty result, or the latency, has moved into the column of the answer's time.
    for (column, cell) in [("result", ""), ("latency", "60")] {
        let text = format!("{HEADER},{column}\nA,write,x,1,0,10,{cell}\nB,read,x,40,50,{cell}");
        assert!(read(&text).expect_err(&text).to_string().contains("line 3"), "{text}");
    }
}

#[test]
fn rows_of_other_lengths_are_read_if_no_cell_can_have_moved() {
    for text in [
        "A,write,x,1,0,10,\nA,write,x,2,20,30,\nB,read,x,1,40,50,",
        "client,op,key,value,start,end,result\nA,write,x,1,0,10,ok\nA,write,x,2,20,30\nB,read,x,1,40,50",
        "client,op,key,value,start,end,remark\nA,write,x,1,0,10\nA,write,x,2,20,30\nB,read,x,1,40,50,stale",
    ] {
        assert_eq!(holds(text), Holds::No, "{text}");
    }
}

#[test]
fn a_damaged_event_of_a_log_is_refused() {
    let log = serial_log(&[("write", "1", "1"), ("write", "2", "2"), ("read", "nil", "1")]);
    assert_eq!(holds(&log), Holds::No);
    for damaged in ["0 :okay :read 1", "0 :ok read 1", "0 :ok"] {
        let error = read(&log.edited("0 :ok :read 1", damaged)).expect_err(damaged).to_string();
        assert!(error.contains("line 6"), "{damaged}: {error}");
    }
}
