//! Sample recordings (operation histories, message logs and traces) of every kind that is drawn.

use switchyard_diagram::{
    FailureEstimate, JudgedRecording, Mark, Message, Recording, Severity, Span, TimeScale,
    ViolatedProperty, read, text,
};
use switchyard_history::Consistency;

/// A history in which B reads 2 after it has read 3. Times are in microseconds.
pub const STALE_READ_HISTORY: &str =
    "A,write,x,1,4000,17000\nB,read,x,0,5000,16000\nC,read,x,1,13000,25000\nA,read,x,1,21000,32000
B,write,x,2,22000,37000\nC,read,x,2,31000,43000\nA,write,x,3,44000,60000\nC,read,x,2,47000,58000
B,read,x,3,52000,66000\nC,read,x,3,66000,78000\nB,read,x,2,71000,83000\nA,read,x,3,74000,89000";

pub const TWO_KEYS: &str = "A,write,x,1,0,10\nB,write,y,1,2,12\nA,read,y,0,20,30\nB,read,x,0,22,32";

pub const UNFENCED: &str =
    "{:process 0 :type :invoke :f :acquire :key lock} {:process 0 :type :ok :f :acquire :key lock :value 33}
{:process 1 :type :invoke :f :acquire :key lock} {:process 1 :type :ok :f :acquire :key lock :value 34}
{:process 1 :type :invoke :f :write :key file :value 2} {:process 1 :type :ok :f :write :key file :value 2}
{:process 0 :type :invoke :f :write :key file :value 1} {:process 0 :type :ok :f :write :key file :value 1}";

pub const WRITE_SKEW: &str =
    "{:process 0 :type :invoke :f :txn :value [[:r :x nil] [:append :y 1]]}
{:process 1 :type :invoke :f :txn :value [[:r :y nil] [:append :x 1]]}
{:process 0 :type :ok :f :txn :value [[:r :x []] [:append :y 1]]}
{:process 1 :type :ok :f :txn :value [[:r :y []] [:append :x 1]]}
{:process 2 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}
{:process 2 :type :ok :f :txn :value [[:r :x [1]] [:r :y [1]]]}";

pub const GOVECTOR: &str = r#"client {"client":1}
Initialization Complete
client {"client":2}
INFO Sending request
client {"client":3, "proxy":3, "server":3}
INFO Received reply
proxy {"proxy":1}
Initialization Complete
proxy {"proxy":2, "client":2}
INFO Forwarding
proxy {"proxy":3, "client":2, "server":3}
INFO Returning
server {"server":1}
Initialization Complete
server {"server":2, "client":2, "proxy":2}
INFO Received request
server {"server":3, "client":2, "proxy":2}
INFO Replying
"#;

pub const OTLP: &str = r#"{"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"shop"}}]},"scopeSpans":[{"spans":[{"traceId":"t","spanId":"a","name":"POST /checkout","kind":2,"startTimeUnixNano":"1700000000000000000","endTimeUnixNano":"1700000000090000000"},{"traceId":"t","spanId":"b","parentSpanId":"a","name":"charge","kind":3,"startTimeUnixNano":"1700000000010000000","endTimeUnixNano":"1700000000070000000"}]}]}]}
{"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"payment"}}]},"scopeSpans":[{"spans":[{"traceId":"t","spanId":"c","parentSpanId":"b","name":"Charge","kind":"SPAN_KIND_SERVER","startTimeUnixNano":1700000000012000000,"endTimeUnixNano":"1700000000066000000","status":{"code":2},"events":[{"timeUnixNano":"1700000000060000000","name":"exception"}]}]}]}]}
{"resourceSpans":[{"scopeSpans":[{"spans":[{"traceId":"t","spanId":"d","parentSpanId":"c","name":"SELECT card","startTimeUnixNano":"1700000000020000000","endTimeUnixNano":"1700000000030000000"}]}]}]}"#;

/// Knuth's linear congruential generator.
pub struct Lcg(pub u64);

impl Lcg {
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }
}

/// Parses a recording and judges it: checks it against the named consistency model.
pub fn read_and_judge(text: &str, consistency: &str) -> JudgedRecording {
    JudgedRecording::new(read(text).expect("a sample"), Consistency::from_name(consistency))
        .expect("a sample")
}

pub fn judged_in_microseconds(text: &str) -> JudgedRecording {
    JudgedRecording::new(
        Recording { scale: TimeScale::Microseconds, ..read(text).expect("a sample") },
        None,
    )
    .expect("a sample")
}

/// Returns a CSV history of a register whose operations take effect a millisecond apart. The
/// operation at index `stale`, if any, reads the first value written.
pub fn register_history(clients: usize, operations: usize, stale: Option<usize>) -> String {
    let mut rng = Lcg(7);
    let mut value = 0;
    let mut table = String::new();
    for number in 0..operations {
        let at = 1000 * (number + 3);
        let max_offset = 490 * clients.min(5);
        let called = at - max_offset / 3 - rng.below(max_offset * 2 / 3);
        let answered = at + max_offset / 3 + rng.below(max_offset * 2 / 3);
        let writes = number == 0 || (rng.below(3) == 0 && stale != Some(number));
        value += usize::from(writes);
        let verb = if writes { "write" } else { "read" };
        let seen = if stale == Some(number) { 1 } else { value };
        table += &format!("c{},{verb},x,{seen},{called},{answered}\n", number % clients + 1);
    }
    table
}

/// Returns a recording of elections among `nodes` nodes, one every three steps, with some lost
/// messages.
pub fn election_recording(nodes: usize, steps: i64) -> JudgedRecording {
    // A mark is an instant, and a span an interval.
    let participants = (1..=nodes).map(|node| format!("n{node}")).collect();
    let mut recording =
        Recording { scale: TimeScale::Steps, lanes: participants, ..Recording::default() };

    let mut rng = Lcg(3);
    for at in (1..steps).step_by(3) {
        let participant = rng.below(nodes);
        let term = at / 3 + 1;
        let voter = (participant + 1 + rng.below(nodes - 1)) % nodes;

        let mut send = |from, to, sent, arrived, label: &str| {
            recording.messages.push(Message { from, to, sent, arrived, label: label.to_owned() });
        };
        let others = || (0..nodes).filter(|to| *to != participant);
        for to in others() {
            send(participant, to, at, (to == voter).then_some(at + 1), "RequestVote");
        }
        send(voter, participant, at + 1, Some(at + 2), "Vote");
        for to in others() {
            send(participant, to, at + 2, (rng.below(2) == 0).then_some(at + 2), "AppendEntries");
        }

        recording.marks.extend([
            Mark {
                lane: participant,
                at,
                text: text!("stands in term {term}", "在任期 {term} 参选"),
                severity: Severity::Plain,
            },
            Mark {
                lane: participant,
                at: at + 2,
                text: text!("leads in term {term}", "成为任期 {term} 的领导者"),
                severity: Severity::Good,
            },
        ]);
    }

    recording.spans.push(Span {
        lane: 0,
        from: 2,
        to: 4,
        text: text!("paused", "暂停"),
        severity: Severity::Fault,
    });
    recording.marks.push(Mark {
        lane: 1,
        at: steps,
        text: text!("leads as well", "也成为领导者"),
        severity: Severity::Bad,
    });
    let text = text!("Two nodes lead in one term.", "同一任期出现了两个领导者。");
    // The promise is the name of the violated property.
    recording.violated = Some(ViolatedProperty { promise: "election_safety", at: steps, text });
    JudgedRecording::new(recording, None).expect("there is no history to reject")
}

/// Returns a failure probability for each of `hits`, the number of a run's 40 random continuations
/// that failed.
pub fn failure_estimates(hits: &[u32]) -> Vec<FailureEstimate> {
    let estimate = |(index, &hits): (usize, &u32)| {
        let causes =
            Vec::from_iter((index % 2 == 1).then(|| text!("n{index} crashes", "n{index} 崩溃")));
        FailureEstimate { at: 20_000 * index as i64, hits, samples: 40, causes }
    };
    hits.iter().enumerate().map(estimate).collect()
}

pub fn all() -> Vec<(&'static str, JudgedRecording)> {
    let queue =
        "client,operation,value,called,answered,result\nA,enqueue,1,0,10,ok\nA,enqueue,2,12,22,ok
C,enqueue,3,3,15,fail\nC,enqueue,4,18,,unknown\nB,dequeue,2,25,35,ok";
    vec![
        ("stale", judged_in_microseconds(STALE_READ_HISTORY)),
        ("hundred", judged_in_microseconds(&register_history(5, 100, Some(88)))),
        ("long", judged_in_microseconds(&register_history(50, 3000, Some(2000)))),
        ("kept", judged_in_microseconds(&register_history(3, 24, None))),
        ("sequential", read_and_judge(TWO_KEYS, "sequential")),
        (
            "session",
            read_and_judge(
                "A,write,x,1,0,10\nA,write,x,2,1020,1030\nB,write,y,1,5,25\nA,read,x,1,2040,2050",
                "read-your-writes",
            ),
        ),
        ("fencing", read_and_judge(UNFENCED, "fencing")),
        ("skew", read_and_judge(WRITE_SKEW, "serializable")),
        ("queue", read_and_judge(queue, "linearizable")),
        ("three", election_recording(3, 7)),
        ("five", election_recording(5, 10)),
        ("govector", read_and_judge(GOVECTOR, "")),
        ("otlp", read_and_judge(OTLP, "")),
    ]
}
