//! The names that the editor completes in a Raft node and in a script.

use serde::Serialize;
use switchyard_api::script::Role;
use switchyard_own_raft::MessageKind;
use switchyard_view::text::{Lang, Text, script_name_help};

/// A name that can be completed.
#[derive(Serialize)]
pub struct Word {
    /// The object that has this member, the kind of string that this is, or nothing for a global.
    owner: &'static str,
    name: &'static str,
    /// The parameters of a function, in brackets.
    parameters: String,
    help: &'static str,
}

/// The fields and functions of a Raft node's interface, with their parameters.
const RAFT_NAMES: [(&str, &str, Text); 27] = [
    ("send", "(to, message)", Text::CodeHelpSend),
    ("setTimer", "(name, minMs, maxMs)", Text::CodeHelpSetTimer),
    ("cancelTimer", "(name)", Text::CodeHelpCancelTimer),
    ("save", "(value)", Text::CodeHelpSave),
    ("console.log", "(...values)", Text::CodeHelpPrint),
    ("node.id", "", Text::CodeHelpId),
    ("node.peers", "", Text::CodeHelpPeers),
    ("node.term", "", Text::CodeHelpTerm),
    ("node.role", "", Text::CodeHelpRole),
    ("node.votedFor", "", Text::CodeHelpVotedFor),
    ("node.log", "", Text::CodeHelpLog),
    ("node.commitIndex", "", Text::CodeHelpCommitIndex),
    ("node.nextIndex", "", Text::CodeHelpNextIndex),
    ("node.matchIndex", "", Text::CodeHelpMatchIndex),
    ("message.type", "", Text::CodeHelpType),
    ("message.term", "", Text::CodeHelpSenderTerm),
    ("message.candidateId", "", Text::CodeHelpCandidateId),
    ("message.lastLogIndex", "", Text::CodeHelpLastLogIndex),
    ("message.lastLogTerm", "", Text::CodeHelpLastLogTerm),
    ("message.voteGranted", "", Text::CodeHelpVoteGranted),
    ("message.leaderId", "", Text::CodeHelpLeaderId),
    ("message.prevLogIndex", "", Text::CodeHelpPrevLogIndex),
    ("message.prevLogTerm", "", Text::CodeHelpPrevLogTerm),
    ("message.entries", "", Text::CodeHelpEntries),
    ("message.leaderCommit", "", Text::CodeHelpLeaderCommit),
    ("message.success", "", Text::CodeHelpSuccess),
    ("entry.command", "", Text::CodeHelpCommand),
];
/// The names that explain themselves, by owner.
const RAFT_PLAIN_NAMES: [(&str, &[&str]); 3] = [
    ("entry", &["term"]),
    ("timer", &["election", "heartbeat"]),
    ("role", &["follower", "candidate", "leader"]),
];

/// Returns the words of the task "Write your own Raft".
pub fn of_raft_node(lang: Lang) -> Vec<Word> {
    let mut words = Vec::new();
    for (path, parameters, help) in RAFT_NAMES {
        words.push(Word {
            parameters: parameters.to_owned(),
            ..Word::at(path, lang.translate(help))
        });
    }
    for (owner, names) in RAFT_PLAIN_NAMES {
        words.extend(names.iter().map(|name| Word { owner, ..Word::at(name, "") }));
    }
    words.extend(MessageKind::ALL.map(|kind| Word { owner: "type", ..Word::at(kind.name(), "") }));
    words
}

/// Returns the names that a script in `role` can read, and the functions that it can define.
pub fn of_script(role: Role, lang: Lang) -> Vec<Word> {
    let mut words = Vec::new();
    for name in role.names() {
        words.push(Word::at(name.name, script_name_help(lang, &name)));
    }
    for (name, parameters) in role.functions() {
        let parameters = format!("({})", parameters.join(", "));
        words.push(Word { owner: "fn", name, parameters, help: "" });
    }
    words.push(Word::at("param(default, min, max)", lang.translate(Text::ScriptParam)));
    words
}

impl Word {
    /// Creates the word for a `path` such as `node.term`, `now` or `random(n)`.
    fn at(path: &'static str, help: &'static str) -> Self {
        let (path, parameters) = path.split_at(path.find('(').unwrap_or(path.len()));
        let (owner, name) = path.split_once('.').unwrap_or(("", path));
        Self { owner, name, parameters: parameters.to_owned(), help }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_task_names_every_word_of_a_raft_node() {
        let task = include_str!("../../../../static/own-raft/task-en.md");
        let names: Vec<_> = task.split(|it: char| !it.is_alphanumeric()).collect();
        for word in of_raft_node(Lang::En) {
            assert!(names.contains(&word.name), "{}", word.name);
        }
    }

    #[test]
    fn a_script_gets_only_the_words_of_its_role() {
        let has = |role, owner, name| {
            of_script(role, Lang::En).iter().any(|word| (word.owner, word.name) == (owner, name))
        };
        assert!(has(Role::Queue, "task", "work"));
        assert!(has(Role::Queue, "fn", "quantum"));
        assert!(!has(Role::Queue, "metrics", "ready"));
    }
}
