//! A node for `echo` and `broadcast` in 1 file, with the standard library alone:
//! `rustc --edition 2021 node.rs`.
//!
//! Every 200 ms the node sends all the values it has seen to all other nodes, so a lost message
//! needs no separate retry. Values are kept as raw JSON text. A larger program would use
//! `serde_json`.

use std::collections::BTreeSet;
use std::io::stdin;
use std::sync::mpsc::{channel, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

const GOSSIP_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Default)]
struct Node {
    id: String,
    ids: Vec<String>,
    seen: BTreeSet<String>,
}

fn main() {
    let (sender, lines) = channel();
    thread::spawn(move || stdin().lines().map_while(Result::ok).try_for_each(|line| sender.send(line)));
    let (mut node, mut next_gossip) = (Node::default(), Instant::now());
    loop {
        match lines.recv_timeout(next_gossip.saturating_duration_since(Instant::now())) {
            Ok(line) => node.on_message(&line),
            Err(RecvTimeoutError::Timeout) => {}
            Err(RecvTimeoutError::Disconnected) => return,
        }
        if Instant::now() >= next_gossip {
            node.gossip();
            next_gossip = Instant::now() + GOSSIP_INTERVAL;
        }
    }
}

impl Node {
    fn on_message(&mut self, message: &str) {
        let body = field(message, "body");
        let answer = match field(body, "type").trim_matches('"') {
            "init" => {
                self.id = field(body, "node_id").to_owned();
                self.ids = parts(field(body, "node_ids")).map(str::to_owned).collect();
                r#""type":"init_ok""#.to_owned()
            }
            "echo" => format!(r#""type":"echo_ok","echo":{}"#, field(body, "echo")),
            "topology" => r#""type":"topology_ok""#.to_owned(),
            "broadcast" => {
                self.seen.insert(field(body, "message").to_owned());
                r#""type":"broadcast_ok""#.to_owned()
            }
            "read" => format!(r#""type":"read_ok",{}"#, self.messages()),
            "gossip" => return self.seen.extend(parts(field(body, "messages")).map(str::to_owned)),
            _ => r#""type":"error","code":10"#.to_owned(),
        };
        self.send(field(message, "src"), &format!(r#"{answer},"in_reply_to":{}"#, field(body, "msg_id")));
    }

    fn gossip(&self) {
        for peer in self.ids.iter().filter(|peer| **peer != self.id && !self.seen.is_empty()) {
            self.send(peer, &format!(r#""type":"gossip",{}"#, self.messages()));
        }
    }

    fn messages(&self) -> String {
        format!(r#""messages":[{}]"#, Vec::from_iter(self.seen.iter().map(String::as_str)).join(","))
    }

    fn send(&self, dest: &str, fields: &str) {
        println!(r#"{{"src":{},"dest":{dest},"body":{{{fields}}}}}"#, self.id);
    }
}

/// Returns the JSON text of the field `name` of `object`, or `null` if the field is missing.
fn field<'t>(object: &'t str, name: &str) -> &'t str {
    let parts: Vec<_> = parts(object).collect();
    parts.chunks_exact(2).find(|pair| pair[0].trim_matches('"') == name).map_or("null", |pair| pair[1])
}

/// Splits a JSON array into its items, or an object into alternating keys and values.
fn parts(json: &str) -> impl Iterator<Item = &str> {
    let (mut depth, mut is_quoted, mut is_escaped) = (0, false, false);
    let is_separator = move |ch| {
        match ch {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' => is_quoted = !is_quoted,
            _ if is_quoted => {}
            '[' | '{' => {
                depth += 1;
                return depth == 1;
            }
            ']' | '}' => {
                depth -= 1;
                return depth == 0;
            }
            _ => return depth == 1 && matches!(ch, ',' | ':'),
        }
        false
    };
    json.split(is_separator).map(str::trim).filter(|part| !part.is_empty())
}
