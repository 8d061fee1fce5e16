//! Tests of Lamport and vector timestamps against their definitions, and of the typed notation.

use crate::random::{Rng, transitive_closure};
use switchyard_history::clocks::{Execution, Relation};
use switchyard_text::Language;

/// A random execution, whose events `e0`, `e1`, … are numbered in real-time order.
struct Sample {
    text: String,
    process_count: usize,
    /// The process of each event.
    processes: Vec<usize>,
    /// Happens-before, as the transitive closure of process order and messages.
    before: Vec<Vec<bool>>,
}

fn sample(rng: &mut Rng) -> Sample {
    let process_count = 1 + rng.below(6);
    let count = 1 + rng.below(24);
    let processes: Vec<_> = (0..count).map(|_| rng.below(process_count)).collect();
    let mut lines: Vec<_> = (0..process_count).map(|process| format!("P{process}:")).collect();
    let mut before = Vec::new();
    for (a, &process) in processes.iter().enumerate() {
        lines[process] += &format!(" e{a}");
        let mut row: Vec<_> = (0..count).map(|b| a < b && processes[b] == process).collect();
        for receiver in 0..process_count {
            let later = a + 1 + rng.below(count);
            if let Some(b) = (later..count).find(|b| processes[*b] == receiver) {
                lines.push(format!("e{a} -> e{b}"));
                row[b] = true;
            }
        }
        before.push(row);
    }
    transitive_closure(&mut before);
    Sample { text: lines.join("\n"), process_count, processes, before }
}

#[test]
fn random_executions_agree_with_the_definitions() {
    for seed in 1..=1_000 {
        let Sample { text, process_count, processes, before } = sample(&mut Rng(seed));
        let execution = Execution::read(&text).unwrap();
        let index = |event: usize| execution.find(&format!("e{event}")).unwrap();

        let mut longest_chains: Vec<u32> = Vec::new();
        for (b, after_b) in before.iter().enumerate() {
            let past = || (0..b).filter(|a| before[*a][b]);
            longest_chains.push(1 + past().map(|a| longest_chains[a]).max().unwrap_or(0));
            let mut vector = vec![0_u32; process_count];
            for a in past().chain([b]) {
                vector[processes[a]] += 1;
            }

            let stamp = &execution.stamps()[index(b)];
            assert_eq!(stamp.lamport, longest_chains[b], "seed {seed}, e{b}:\n{text}");
            assert_eq!(stamp.vector, vector, "seed {seed}, e{b}:\n{text}");

            for (a, after_a) in before.iter().enumerate() {
                let expected = match (after_a[b], after_b[a]) {
                    (true, _) => Relation::Before,
                    (_, true) => Relation::After,
                    _ if a == b => Relation::Same,
                    _ => Relation::Concurrent,
                };
                assert_eq!(
                    execution.relation(index(a), index(b)),
                    expected,
                    "seed {seed}:\n{text}"
                );
            }
        }
    }
}

#[test]
fn all_notations_give_the_same_timestamps() {
    let expected = Execution::read("P: a b\nQ: c d\nR: e\nb -> c\nb -> e").unwrap();
    for text in [
        "m: b-->c, b→e # a broadcast\nP: a, b; Q: c, d; R: e",
        "P: a b; Q: c d; R: e; b -> c, and b -> e",
        "P: a b; Q: c d; R: e; b -> c and b -> e",
        "P: a b; Q: c d; R: e; b -> c and b -> e.",
        "P: local, Send m\nQ: x = receive(m) send(lost)\nR: recv(m)",
        "甲：本地、发送（m）；乙：接收（m），d；丙：接收 m",
    ] {
        assert_eq!(Execution::read(text).unwrap().stamps(), expected.stamps(), "{text}");
    }
}

#[test]
fn the_sentences_of_a_question_are_skipped_unless_they_may_change_the_answer() {
    let events = "P1: a b c\nP2: d e\nb -> e";
    for sentence in [
        "Consider the following events of 2 processes.",
        "Processes P1 and P2 send and receive messages as follows:",
        "Question 3: Two processes exchange a message; the events are listed below",
        "Q3: Give the Lamport timestamp of each event.",
        "(b) Are the events c and e concurrent?",
        "Does the relation a -> e hold?",
        "2. All clocks start at 0 and are incremented by 1.",
        "某分布式系统有两个进程，各进程的事件如下：",
        "设时钟初值为 0，求各事件的向量时间戳。",
    ] {
        for text in [format!("{sentence}\n{events}"), format!("{events}\n{sentence}")] {
            assert_eq!(lamport_times(&Execution::read(&text).unwrap()), [1, 2, 3, 1, 3], "{text}");
        }
    }

    for line in [
        "There is also a message from d to c.",
        "Then P2 sends a reply to P1.",
        "The third process has the events f, g and h.",
        "The clock of P2 starts at 5.",
        "Each clock is incremented by 2.",
        "另外，事件 d 向事件 c 发送了一条消息。",
        "There is one more process. P3: f g",
        "P3 local send m",
    ] {
        let error = Execution::read(&format!("{events}\n{line}")).unwrap_err().en;
        assert!(error.starts_with("line 4: "), "{line}: {error}");
    }
}

#[test]
fn names_imply_messages_only_if_none_is_stated() {
    let relation = |text| Execution::read(text).unwrap().relation(0, 1);
    assert_eq!(relation("P: s1; Q: r1"), Relation::Before);
    assert_eq!(relation("S: s1; R: r1; r1 -> s1"), Relation::After);
    assert_eq!(relation("Q: q1; R: r1"), Relation::Concurrent);
}

#[test]
fn errors_name_their_line() {
    let many_processes: Vec<_> = (0..9).map(|process| format!("P{process}: local")).collect();
    let many_messages: Vec<_> =
        (1..=51).map(|event| format!("P.{event}->q, P.{event}->r")).collect();
    let many_messages =
        format!("Q: q; R: r; P:{}\n{}", " local".repeat(51), many_messages.join("\n"));

    for (text, expected) in [
        ("", "line 1: expected a process with events"),
        ("P: a\n\nQ b", "line 3: expected a process such as"),
        ("P: a b\nQ: c d\nb -> c\nd -> a\na -> d", "line 4: a → b → c → d → a is a cycle"),
        ("P: a\na -> a", "line 2: a → a is a cycle"),
        ("P: a\nQ: recv(m)", "line 2: m is received but never sent"),
        ("P: a\nx -> a", "line 2: there is no event x"),
        ("P: a\nQ: a", "line 2: there are two events called a"),
        ("P: a\nP: b", "line 2: the process P is listed twice"),
        ("P: send(m)\nQ: send(m)", "line 2: m is sent twice"),
        ("P: a\nQ: b\na -> b\na -> b", "line 4: Q receives the message from a twice"),
        ("P: send m to Q", "line 1: expected events such as"),
        ("P: a(1)", "line 1: the brackets after \"a\""),
        ("P: local(x)", "line 1: the brackets after \"local\""),
        ("P: b(send m)", "line 1: the brackets after \"b\""),
        ("P: send(m(1))", "line 1: the brackets after \"m\""),
        ("P: send(m1, m2)", "line 1: there is no process m2"),
        ("P: send(m, Q)\nQ: a\nR: recv(m)", "line 1: the other end of m is at R"),
        ("P: send(m)\nQ: a\nR: recv(m, Q)", "line 3: the other end of m is at P"),
        ("P: <b>", "line 1: expected a name"),
        (&many_processes.join("\n"), "line 9: expected at most 8 processes"),
        (&format!("P: a\nQ:{}", " local".repeat(100)), "line 2: expected at most 100 events"),
        (&many_messages, "line 52: expected at most 100 messages"),
        (&format!("P: a\n{}", "#".repeat(20_000)), "line 2: expected at most 20000 bytes"),
    ] {
        let error = Execution::read(text).unwrap_err().en;
        assert!(error.starts_with(expected), "{text}: {error}");
    }
}

#[test]
fn explanations_show_the_working() {
    let execution = Execution::read("P: a b c; Q: d e; b -> e").unwrap();
    assert_eq!(execution.lamport_working(4), "max(1, 2) + 1 = 3");
    assert_eq!(execution.vector_working(4), "max((0,1), (2,0)) + (0,1) = (2,2)");
    let explain = |a, b| execution.explain_relation(a, b, Language::En);
    assert!(explain(4, 0).starts_with("a happens before e. The path a → b → e "));
    assert!(explain(2, 4).ends_with("(3,0) is greater in the entry of P, and (2,2) in that of Q."));
}

#[test]
fn every_spelling_of_a_message_connects_its_events() {
    for (send, receive) in [
        ("send(m1, P2)", "recv(m1)"),
        ("send (m1,P2)", "x=receive(m1, P1)"),
        ("snd(m1)", "rcv(m1)"),
        ("broadcast(m1)", "deliver(m1)"),
        ("S(m)", "R(m)"),
        ("发送（m1，P2）", "收到（m1）"),
        (", (send m)", "(recv, m)"),
        ("S1", "R1"),
        ("s1", "R1"),
        ("S1", "r1"),
        ("s_1", "r_1"),
        ("send1", "recv1"),
        ("Send_m", "Receive_m"),
        ("发送m1", "接收m1"),
        ("发送消息甲", "收到甲"),
    ] {
        let text = format!("P1: a {send} b; P2: {receive} c");
        let execution = Execution::read(&text).unwrap();
        assert_eq!(lamport_times(&execution), [1, 2, 3, 3, 4], "{text}");
        assert_eq!(execution.notes(), [], "{text}");
    }
}

#[test]
fn names_that_resemble_verbs_stay_names() {
    for (text, expected) in [
        ("P: (s, r) local() record", [1, 2, 3, 4]),
        ("P: send(m, a, (b c)", [1, 2, 3, 4]),
        ("P: present, 事件1, send(m), b", [1, 2, 3, 4]),
        ("P: S1 R1 S2 R3", [1, 2, 3, 4]),
        ("P: a deliver; Q: b c; c -> deliver", [1, 3, 1, 2]),
        ("R: R1 R2; S: S1 S2; R1 -> S1", [1, 2, 2, 3]),
    ] {
        let execution = Execution::read(text).unwrap();
        assert_eq!(lamport_times(&execution), expected, "{text}");
        assert_eq!(execution.notes(), [], "{text}");
    }
}

#[test]
fn doubtful_readings_get_a_note() {
    for (text, expected) in [
        ("P: a; Q: b", "the processes exchange no message"),
        ("P: send(m); Q: b", "the processes exchange no message"),
        ("S: S1; R: R1", "the processes exchange no message"),
        ("P: a (1) b", "line 1: the words in brackets after a"),
        ("P: send(m) (lost) b", "line 1: the words in brackets after P.1"),
        ("P: a send(m), b local", "line 1: a and the action after it are read as two events"),
        ("P: 发送m 给Q; Q: 接收m", "line 1: 给Q is read as a local event"),
        ("P: 本地 事件", "line 1: 事件 is read as a local event"),
        ("P: send m send n; Q: recv m 从P接收n", "line 1: 从P接收n is read as a local event"),
        ("P: send m n_send; Q: recv m n_recv", "line 1: n_recv is read as a local event"),
        ("P: send m Q; Q: recv m", "line 1: Q is read as a local event"),
        ("P: send m; Q: recv m\nR: gets m", "line 2: m is read as a local event"),
        ("P: send m; Q: recv m\nR: 接收m", "line 2: 接收m is read as a local event"),
        ("P: a s1; Q: b r1; a -> b", "line 1: s1 is read as a local event"),
        ("P: send1; Q: recv1 recv2", "line 1: recv2 is read as a local event"),
        ("P: S1; Q: R1 R2", "line 1: R2 is read as a local event"),
        ("P: R2 S1; Q: R1 S2", "line 1: R2 is read as a local event"),
    ] {
        let notes = Execution::read(text).unwrap().notes().to_vec();
        assert!(notes.iter().any(|note| note.en.starts_with(expected)), "{text}: {notes:?}");
    }
}

fn lamport_times(execution: &Execution) -> Vec<u32> {
    execution.stamps().iter().map(|stamp| stamp.lamport).collect()
}
