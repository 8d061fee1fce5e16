//! Helpers that start `switchyard node` processes and talk to them in Maelstrom's JSON protocol.

use serde_json::{Value, json};
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::Sender;
use std::thread;
use std::time::Duration;

pub const PROGRAM: &str = env!("CARGO_BIN_EXE_switchyard");
pub const NODE_NAMES: [&str; 3] = ["n0", "n1", "n2"];
/// The time without node output after which a test fails.
pub const HANG_TIMEOUT: Duration = Duration::from_secs(120);

/// Empties and returns the folder of the current test.
pub fn empty_folder() -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR"))
        .join(thread::current().name().unwrap().replace("::", "/"));
    let _ = fs::remove_dir_all(&path);
    fs::create_dir_all(&path).unwrap();
    path
}

pub fn node_command(folder: &Path, flags: &str) -> Command {
    let mut command = Command::new(PROGRAM);
    command.args(["node", "--data-dir", "."]).args(flags.split_whitespace()).current_dir(folder);
    command
}

pub fn request(node: usize, id: u64, mut body: Value) -> Value {
    body["msg_id"] = id.into();
    json!({"src": "c1", "dest": NODE_NAMES[node], "body": body})
}

pub fn init_request(node: usize, node_count: usize) -> Value {
    request(
        node,
        0,
        json!({"type": "init", "node_id": NODE_NAMES[node], "node_ids": NODE_NAMES[..node_count]}),
    )
}

pub fn write_body(key: u64, value: u64) -> Value {
    json!({"type": "write", "key": key, "value": value})
}

pub fn read_body(key: u64) -> Value {
    json!({"type": "read", "key": key})
}

/// Returns the index of the node that a message is for, or `None` if it is for a client.
pub fn destination(message: &Value) -> Option<usize> {
    NODE_NAMES.iter().position(|name| message["dest"] == *name)
}

#[track_caller]
pub fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in:\n{text}");
}

pub struct NodeOutput {
    pub code: Option<i32>,
    /// The bodies of the replies, sorted by the ids of their requests.
    pub replies: Vec<Value>,
    pub stderr: String,
}

pub fn run_with_input(folder: &Path, flags: &str, input: &[u8]) -> NodeOutput {
    fs::write(folder.join("input"), input).unwrap();
    let output = node_command(folder, flags)
        .stdin(File::open(folder.join("input")).unwrap())
        .output()
        .unwrap();
    let body = |line: String| serde_json::from_str::<Value>(&line).unwrap()["body"].take();
    let mut replies: Vec<_> = output.stdout.lines().map(|line| body(line.unwrap())).collect();
    replies.retain(|body| body["in_reply_to"].is_u64());
    replies.sort_by_key(|reply| reply["in_reply_to"].as_u64());
    NodeOutput {
        code: output.status.code(),
        replies,
        stderr: String::from_utf8(output.stderr).unwrap(),
    }
}

/// Runs a cluster of one node. Reply 0 answers `init`, and the others answer `bodies`.
pub fn run_single_node(folder: &Path, flags: &str, bodies: &[Value]) -> NodeOutput {
    let mut lines = vec![init_request(0, 1).to_string()];
    lines.extend((1..).zip(bodies).map(|(id, body)| request(0, id, body.clone()).to_string()));
    run_with_input(folder, flags, lines.join("\n").as_bytes())
}

/// A running node. Dropping it sends SIGKILL.
pub struct Process(Child);

impl Process {
    /// Starts a node whose messages go to `output`, and whose standard error is appended to the
    /// file `stderr` in its folder.
    pub fn start(command: &mut Command, output: Sender<Value>) -> Self {
        let stderr_file = File::options()
            .create(true)
            .append(true)
            .open(command.get_current_dir().unwrap().join("stderr"));
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(stderr_file.unwrap())
            .spawn()
            .unwrap();
        let lines = BufReader::new(child.stdout.take().unwrap()).lines();
        // A kill can cut the last line short.
        let mut messages = lines.map_while(|line| serde_json::from_str(&line.ok()?).ok());
        thread::Builder::new()
            .spawn(move || messages.try_for_each(|message| output.send(message)))
            .unwrap();
        Self(child)
    }

    pub fn send(&mut self, message: &Value) {
        self.0
            .stdin
            .as_mut()
            .unwrap()
            .write_all(format!("{message}\n").as_bytes())
            .expect("the node is running");
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}
