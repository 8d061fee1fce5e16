//! The notation for typed events.
//!
//! ```text
//! P1: a b send(m)     # a process and its events, in order
//! P2: c d=recv(m) e   # an event without a name is called after its position, such as P1.3
//! a -> c              # a message between two named events
//! ```
//!
//! In a text that states no message, the event `s1` sends to `r1`, `s2` to `r2`, and so on.
//! The sentences of a question may stand around these lines.
//! Links store this notation, so a new form must not change the meaning of an existing one.

mod guesses;
mod sentences;
mod steps;
mod verbs;

use super::{Event, Execution, Message, find_event};
use guesses::BareEvent;
use steps::{Action, read_steps};
use switchyard_text::{Text, text, to_half_width, truncate_with_ellipsis};
use verbs::{Direction, Hint};

const BYTES_MAX: usize = 20_000;
const PROCESSES_MAX: usize = 8;
/// The maximum number of events. With [`MESSAGES_MAX`], one diagram can show them all.
const EVENTS_MAX: usize = 100;
const MESSAGES_MAX: usize = 100;
/// The maximum length of a name, in characters.
const NAME_MAX: usize = 16;
/// The maximum number of notes. Later ones appear once the first are dealt with.
const NOTES_MAX: usize = 6;

impl Execution {
    /// Reads typed events, and stamps them.
    ///
    /// # Errors
    /// Returns a message that begins with the number of the faulty line.
    pub fn read(text: &str) -> Result<Self, Text> {
        let mut reader = Reader::default();
        let mut bytes = 0;
        for (content, line) in text.trim_start_matches('\u{feff}').lines().zip(1..) {
            bytes += content.len() + 1;
            if bytes > BYTES_MAX {
                let error = text!("expected at most {BYTES_MAX} bytes", "最多 {BYTES_MAX} 字节");
                return Err(at_line(line, error));
            }
            reader.read_line(content, line).map_err(|error| at_line(line, error))?;
        }
        reader.finish()
    }

    /// Writes the processes and the delivered messages in the notation of [`Self::read`].
    pub fn to_text(&self) -> String {
        let process_line = |(index, process): (usize, &String)| {
            let events = self.events.iter().filter(|event| event.process == index);
            let names: Vec<_> = events.map(|event| event.name.as_str()).collect();
            format!("{process}: {}\n", names.join(" "))
        };
        let arrow = |message: &Message| {
            Some(format!("{} -> {}", self.name(message.send), self.name(message.receive?)))
        };
        let arrows: Vec<_> = self.messages.iter().filter_map(arrow).collect();
        self.processes.iter().enumerate().map(process_line).collect::<String>() + &arrows.join(", ")
    }
}

/// A statement about the message `name`, which is resolved once all events are known.
struct Mention {
    line: usize,
    name: String,
    kind: MentionKind,
    /// The processes that are named as the other end, as in `send(m, P2)`.
    peers: Vec<String>,
}

enum MentionKind {
    Send(usize),
    Receive(usize),
    /// The names of the sending and the receiving event.
    Arrow(String, String),
}

impl MentionKind {
    fn new(direction: Direction, event: usize) -> Self {
        match direction {
            Direction::Send => Self::Send(event),
            Direction::Receive => Self::Receive(event),
        }
    }
}

#[derive(Default)]
struct Reader {
    processes: Vec<String>,
    events: Vec<Event>,
    mentions: Vec<Mention>,
    bare_events: Vec<BareEvent>,
    notes: Vec<Text>,
    /// The skipped sentences, each with the number of its line.
    sentences: Vec<(usize, String)>,
}

impl Reader {
    fn read_line(&mut self, content: &str, line: usize) -> Result<(), Text> {
        let content: String =
            content.chars().map(to_half_width).take_while(|ch| *ch != '#').collect();
        let content = content.replace("-->", "→").replace("->", "→").replace('、', ",");
        // A sentence may have a semicolon of its own.
        if let Some(sentence) = sentences::as_sentence(content.trim()) {
            self.sentences.push((line, sentence.to_owned()));
            return Ok(());
        }

        for statement in non_empty_parts(&content, ';') {
            if statement.contains('→') {
                // A list of messages may be a sentence, and end with a full stop.
                let arrows = without_conjunctions(statement.trim_end_matches('.'));
                for arrow in non_empty_parts(&arrows, ',') {
                    self.read_arrow(arrow, line)?;
                }
            } else {
                self.read_process(statement, line)?;
            }
        }
        Ok(())
    }

    fn read_arrow(&mut self, arrow: &str, line: usize) -> Result<(), Text> {
        let (name, ends) = match arrow.split_once(':') {
            Some((name, ends)) => (read_name(name)?, ends),
            None => (String::new(), arrow),
        };
        let ends: Vec<_> = non_empty_parts(ends, '→').collect();
        let [send, receive] = ends[..] else { return Err(syntax_error()) };
        let kind = MentionKind::Arrow(read_name(send)?, read_name(receive)?);
        self.mentions.push(Mention { line, name, kind, peers: Vec::new() });
        Ok(())
    }

    fn read_process(&mut self, statement: &str, line: usize) -> Result<(), Text> {
        let (process, events) = statement.split_once(':').ok_or_else(syntax_error)?;
        let process = read_name(process)?;
        if self.processes.contains(&process) {
            return Err(text!(
                "the process {process} is listed twice: put all its events in one line",
                "进程 {process} 出现了两次，请把它的事件写在同一行"
            ));
        }
        if self.processes.len() == PROCESSES_MAX {
            return Err(text!(
                "expected at most {PROCESSES_MAX} processes",
                "最多 {PROCESSES_MAX} 个进程"
            ));
        }

        for (step, position) in read_steps(events)?.into_iter().zip(1..) {
            let event = self.events.len();
            let name = step.name.unwrap_or_else(|| format!("{process}.{position}"));
            match step.action {
                Action::Local => {}
                Action::Unstated => {
                    self.bare_events.push(BareEvent { event, line, hint: Hint::from_name(&name) });
                }
                Action::Transfer { direction, message, peers } => {
                    let kind = MentionKind::new(direction, event);
                    self.mentions.push(Mention { line, name: message, kind, peers });
                }
            }
            if step.precedes_group {
                let note = text!(
                    "the words in brackets after {name} are read as further events",
                    "{name} 后面括号中的内容被当作另外的事件"
                );
                self.notes.push(at_line(line, note));
            }
            if step.may_be_label {
                let note = text!(
                    "{name} and the action after it are read as two events: write {name}=… for one",
                    "{name} 和它后面的动作被当作两个事件。如果是同一个事件，请写成 {name}=…"
                );
                self.notes.push(at_line(line, note));
            }
            self.add_event(name)?;
        }
        self.processes.push(process);
        Ok(())
    }

    /// Adds an event to the process that is being read.
    fn add_event(&mut self, name: String) -> Result<(), Text> {
        if find_event(&self.events, &name).is_some() {
            return Err(text!(
                "there are two events called {name}: rename one",
                "有两个事件都叫 {name}，请给其中一个改名"
            ));
        }
        if self.events.len() == EVENTS_MAX {
            return Err(text!("expected at most {EVENTS_MAX} events", "最多 {EVENTS_MAX} 个事件"));
        }
        self.events.push(Event { name, process: self.processes.len() });
        Ok(())
    }

    fn finish(mut self) -> Result<Execution, Text> {
        if self.events.is_empty() {
            let error = text!(
                "expected a process with events, such as P1: a b c",
                "应有进程及其事件，例如 P1: a b c"
            );
            return Err(at_line(1, error));
        }

        let mut execution = if self.mentions.is_empty() {
            self.mentions = self.implied_mentions(true);
            // If the pairs are impossible, then the names mean something else, and get a note.
            self.connect().or_else(|_| {
                self.mentions = self.implied_mentions(false);
                self.connect()
            })?
        } else {
            self.connect()?
        };

        self.check_sentences()?;
        execution.notes = self.doubts(&execution.messages);
        execution.notes.append(&mut self.notes);
        execution.notes.truncate(NOTES_MAX);
        Ok(execution)
    }

    /// Turns the mentions into messages, and stamps the events.
    fn connect(&self) -> Result<Execution, Text> {
        let mut messages = Vec::new();
        let mut lines = Vec::new();
        for mention in &self.mentions {
            let locate = |error| at_line(mention.line, error);
            self.check_peers(mention).map_err(locate)?;
            if let Some(message) = self.resolve(mention).map_err(locate)? {
                self.check_new_message(&message, &messages).map_err(locate)?;
                messages.push(message);
                lines.push(mention.line);
            }
        }

        Execution::new(self.processes.clone(), self.events.clone(), messages.clone()).map_err(
            |mut cycle| {
                cycle.push(cycle[0]);
                // The message that was typed last is the one that closes the cycle.
                let closing = messages.iter().rposition(|message| {
                    cycle
                        .windows(2)
                        .any(|step| message.send == step[0] && message.receive == Some(step[1]))
                });
                let names: Vec<_> =
                    cycle.iter().map(|event| self.events[*event].name.as_str()).collect();
                let path = names.join(" → ");
                let error = text!(
                    "{path} is a cycle: a message cannot arrive before it is sent",
                    "{path} 构成了环，消息不可能在发出之前到达"
                );
                at_line(lines[closing.expect("the order within processes has no cycle")], error)
            },
        )
    }

    /// Returns the message of `mention`, or `None` for a send whose receives stand for it.
    fn resolve(&self, mention: &Mention) -> Result<Option<Message>, Text> {
        let name = &mention.name;
        let namesakes =
            || self.mentions.iter().filter(|other| other.name == *name).map(|other| &other.kind);
        let first_send = namesakes().find_map(|kind| match kind {
            MentionKind::Send(event) => Some(*event),
            _ => None,
        });
        let find = |name: &str| {
            find_event(&self.events, name).ok_or_else(|| {
                text!(
                    "there is no event {name}: add it to the line of its process",
                    "没有事件 {name}，请把它写进所属进程的那一行"
                )
            })
        };

        let (send, receive) = match &mention.kind {
            MentionKind::Arrow(send, receive) => (find(send)?, Some(find(receive)?)),
            MentionKind::Receive(event) => {
                let send = first_send.ok_or_else(|| {
                    text!(
                        "{name} is received but never sent: add the event that sends it",
                        "消息 {name} 只有接收，没有发送，请补上发送它的事件"
                    )
                })?;
                (send, Some(*event))
            }
            MentionKind::Send(event) if first_send != Some(*event) => {
                return Err(text!(
                    "{name} is sent twice: rename one message",
                    "消息 {name} 发送了两次，请给其中一条改名"
                ));
            }
            MentionKind::Send(_)
                if namesakes().any(|kind| matches!(kind, MentionKind::Receive(_))) =>
            {
                return Ok(None);
            }
            MentionKind::Send(event) => (*event, None),
        };
        Ok(Some(Message { name: name.clone(), send, receive }))
    }

    /// Checks that the other end of the message is at a process that `mention` names, if any.
    fn check_peers(&self, mention: &Mention) -> Result<(), Text> {
        let Mention { name, peers, .. } = mention;
        if peers.is_empty() {
            return Ok(());
        }
        if let Some(peer) = peers.iter().find(|peer| !self.processes.contains(peer)) {
            return Err(text!(
                "there is no process {peer}: expected one message in brackets, as in send(m) or send(m, P2)",
                "没有进程 {peer}。括号中只能有一条消息，如 send(m) 或 send(m, P2)"
            ));
        }

        for other in self.mentions.iter().filter(|other| other.name == *name) {
            let ((MentionKind::Send(_), MentionKind::Receive(event))
            | (MentionKind::Receive(_), MentionKind::Send(event))) = (&mention.kind, &other.kind)
            else {
                continue;
            };
            let process = &self.processes[self.events[*event].process];
            if !peers.contains(process) {
                return Err(text!(
                    "the other end of {name} is at {process}, but the brackets name another process",
                    "消息 {name} 的另一端在进程 {process}，与括号中所写的进程不符"
                ));
            }
        }
        Ok(())
    }

    fn check_new_message(&self, message: &Message, earlier: &[Message]) -> Result<(), Text> {
        let receiver = |message: &Message| message.receive.map(|event| self.events[event].process);
        let duplicate = earlier
            .iter()
            .find(|other| other.send == message.send && receiver(other) == receiver(message));
        if let Some(process) = duplicate.and_then(receiver) {
            let process = &self.processes[process];
            let send = &self.events[message.send].name;
            return Err(text!(
                "{process} receives the message from {send} twice",
                "{process} 两次接收了 {send} 发出的消息"
            ));
        }
        if earlier.len() == MESSAGES_MAX {
            return Err(text!(
                "expected at most {MESSAGES_MAX} messages",
                "最多 {MESSAGES_MAX} 条消息"
            ));
        }
        Ok(())
    }
}

fn non_empty_parts(text: &str, separator: char) -> impl Iterator<Item = &str> {
    text.split(separator).map(str::trim).filter(|part| !part.is_empty())
}

/// Replaces the "and" of a list of messages by a comma. An event may be called `and`, but it then
/// stands beside an arrow or a colon.
fn without_conjunctions(list: &str) -> String {
    let spaced = list.replace('→', " → ").replace(',', " , ").replace(':', " : ");
    let mut words: Vec<_> = spaced.split_whitespace().collect();
    for index in 0..words.len() {
        let is_event = index > 0 && words[index - 1] == "→"
            || words.get(index + 1).is_none_or(|next| ["→", ":"].contains(next));
        if ["and", "和"].contains(&words[index]) && !is_event {
            words[index] = ",";
        }
    }
    words.join(" ")
}

fn read_name(text: &str) -> Result<String, Text> {
    let name = text.trim();
    let is_allowed = |ch: char| ch.is_alphanumeric() || "_.^'′".contains(ch);
    if name.starts_with(char::is_alphanumeric)
        && name.chars().count() <= NAME_MAX
        && name.chars().all(is_allowed)
    {
        return Ok(name.to_owned());
    }
    let name = truncate_with_ellipsis(name, 2 * NAME_MAX);
    Err(text!(
        "expected a name of 1 to {NAME_MAX} letters or digits, not {name:?}",
        "名称应为 1 到 {NAME_MAX} 个字母、汉字或数字，而不是 {name:?}"
    ))
}

fn syntax_error() -> Text {
    text!(
        "expected a process such as P1: a b c, or a message such as a -> d",
        "应为进程（如 P1: a b c）或消息（如 a -> d）"
    )
}

fn at_line(line: usize, Text { en, zh }: Text) -> Text {
    text!("line {line}: {en}", "第 {line} 行：{zh}")
}
