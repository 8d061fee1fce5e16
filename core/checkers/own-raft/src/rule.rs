//! The rules by which a student's node is judged. They follow figures 2 and 3 of D. Ongaro and
//! J. Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)" (2014).
//!
//! The rules are stricter than safety, so that a bug is reported at the step that contains it. The
//! task therefore lists all of them.

use crate::Stage;
use serde::{Deserialize, Serialize};
use switchyard_text::Language;

/// Defines [`Rule`] from a table of each rule's first stage, kind and section, and its two statements.
macro_rules! rules {
    ($($name:ident: $stage:ident, $kind:ident, $section:literal, $en:literal, $zh:literal;)*) => {
        /// A rule of the task, or one of the five safety properties. Links store its name.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum Rule {
            $(#[doc = $en] $name,)*
        }

        impl Rule {
            /// All rules by stage, followed by the safety properties.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Returns the first stage in which the rule is checked.
            pub fn stage(self) -> Stage {
                [$(Stage::$stage),*][self as usize]
            }

            /// Returns the harm that breaking the rule can do.
            pub fn kind(self) -> RuleKind {
                [$(RuleKind::$kind),*][self as usize]
            }

            /// Returns the part of the paper that gives the rule, or nothing for a rule of the task.
            fn section(self) -> &'static str {
                [$($section),*][self as usize]
            }

            /// Returns the rule as one or two sentences.
            pub fn statement(self, language: Language) -> &'static str {
                let statements: &[[&str; 2]] = &[$([$en, $zh]),*];
                let [english, chinese] = statements[self as usize];
                language.pick(english, chinese)
            }
        }
    };
}

rules! {
    ValidCode: Election, Code, "",
        "Each handler returns without an error, keeps its state in node, and uses the fields and types of the task.",
        "每个处理函数都要正常返回，把状态放在 node 里，并使用题目规定的字段和类型。";
    TermsRise: Election, Safety, "5.1",
        "A node's term never falls.",
        "节点的任期不会减小。";
    OneVote: Election, Safety, "5.2",
        "A vote never changes within a term. A candidate votes for itself, and another node only for a candidate that has asked it.",
        "同一任期内，投出的票不能更改。候选人投票给自己，其他节点只投给向它请求过投票的候选人。";
    MajorityOfVotes: Election, Safety, "5.2",
        "A leader has received the votes of a majority in its term. Each voter counts once.",
        "领导者必须在本任期内获得多数节点的选票，每个节点只算一票。";
    OldMessage: Election, Safety, "5.1",
        "A request or reply of an older term changes none of the fields that the checker reads.",
        "来自更早任期的请求或回复不能改变检查器读取的任何字段。";
    NewTerm: Election, Safety, "5.1",
        "A node that sees a later term in a request, or takes one from a reply, becomes a follower of that term.",
        "节点在请求中看到更大的任期，或从回复中采用更大的任期时，要成为该任期的跟随者。";
    NewTermInReply: Election, Speed, "5.1",
        "A node takes a later term from a reply that it waits for.",
        "节点在它正在等待的回复中看到更大的任期时，要采用这个任期。";
    OldMessageKeepsTimer: Election, Speed, "5.1",
        "A request or reply of an older term leaves the election timer running.",
        "来自更早任期的请求或回复不能重置选举计时器。";
    StartsAsFollower: Election, Speed, "5.2",
        "A node starts as a follower, also after a restart.",
        "节点启动时是跟随者，重启之后也是如此。";
    CandidateYields: Election, Speed, "5.2",
        "A candidate becomes a follower when it hears from the leader of its term.",
        "候选人收到本任期领导者的消息后，要成为跟随者。";
    FreeVote: Election, Speed, "5.2",
        "A node grants its vote to the first candidate of a later term, unless that candidate's log is behind its own.",
        "更大任期的第一个候选人前来请求时，节点要投票给它，除非它的日志比自己的旧。";
    RefusalKeepsTimer: Election, Speed, "5.2",
        "A node that refuses its vote leaves its election timer running, unless it steps down as leader.",
        "拒绝投票的节点不能重置选举计时器，除非它正从领导者退位。";
    TimerRestarts: Election, Speed, "5.2",
        "A node restarts its election timer when it grants its vote, and at each AppendEntries from the leader of its term.",
        "节点投出选票时，以及每次收到本任期领导者的 AppendEntries 时，都要重置选举计时器。";
    TimerRuns: Election, Progress, "5.2",
        "A follower or candidate always has an election timer, whose timeout starts an election in a later term. A leader always has a timer for its heartbeats.",
        "跟随者和候选人始终要有选举计时器，超时后在更大的任期发起选举。领导者始终要有用来发送心跳的计时器。";
    TruthfulMessages: Election, Safety, "5",
        "A message agrees with its sender's state. Only a candidate sends RequestVote, and only a leader sends AppendEntries.",
        "消息必须与发送者的状态一致。只有候选人发送 RequestVote，只有领导者发送 AppendEntries。";
    Progress: Election, Progress, "5.2",
        "When a bare majority can talk, it elects a leader within 10 seconds and keeps it. From stage 2, all its nodes then commit a new command.",
        "只要刚过半数的节点能够通信，它们就要在 10 秒内选出领导者并保持下去。从第 2 阶段起，这些节点还要提交一条新命令。";
    UpToDateVote: Replication, Safety, "5.4.1",
        "A node votes only for a candidate whose log is at least as up to date as its own: a later last term wins, and with equal last terms the longer log does.",
        "节点只投票给日志至少和自己一样新的候选人：最后一个条目的任期较大者较新；任期相同时，较长者较新。";
    LogSource: Replication, Safety, "5.3",
        "A log starts empty. A leader appends only commands and no-ops of its own term, and a follower stores only what its leader sends, at the same index.",
        "日志起初为空。领导者只追加本任期的命令和空操作；跟随者只保存领导者发来的条目，且索引不变。";
    ConsistencyCheck: Replication, Safety, "5.3",
        "A follower accepts its leader's AppendEntries only if its log has the entry at prevLogIndex with prevLogTerm. It then stores all the entries, in place of those that conflict.",
        "只有当日志在 prevLogIndex 处有任期为 prevLogTerm 的条目时，跟随者才接受领导者的 AppendEntries，并保存其中所有条目，替换与之冲突的条目。";
    AcceptsMatch: Replication, Speed, "5.3",
        "A follower accepts every AppendEntries of its leader that matches its log.",
        "领导者发来的 AppendEntries 只要与日志一致，跟随者就要接受。";
    KeepEntries: Replication, Safety, "5.3",
        "A follower may delete an entry only if it conflicts with its leader's log.",
        "只有与领导者的日志冲突的条目，跟随者才可以删除。";
    CommitByMajority: Replication, Safety, "5.3",
        "A leader commits only an entry that a majority has.",
        "领导者只能提交多数节点已保存的条目。";
    CommitOwnTerm: Replication, Safety, "5.4.2",
        "A leader commits by counting only an entry of its own term, unless all nodes have the entry.",
        "领导者只能通过计数来提交本任期的条目，除非所有节点都已保存该条目。";
    FollowerCommit: Replication, Safety, "5.3",
        "A follower commits only entries that a leader has committed, and only up to an index that an AppendEntries of this term has verified: prevLogIndex plus the number of its entries.",
        "跟随者只能提交领导者已经提交的条目，而且不能超过本任期的 AppendEntries 核对过的索引，即 prevLogIndex 加上其中的条目数。";
    MatchIndex: Replication, Safety, "5.3",
        "A leader's matchIndex is true of every peer that is not in a later term: the peer has the leader's log up to that index. A reply acknowledges only what AppendEntries has verified, and needs a field of your own to say so.",
        "对于任期不比领导者大的每个节点，领导者的 matchIndex 都必须属实：该节点的日志直到这个索引都与领导者相同。回复只能确认 AppendEntries 核对过的条目，你需要在回复里自己加一个字段来说明是哪些。";
    Durability: Persistence, Safety, "5",
        "A restart keeps the term, the vote and the log.",
        "重启之后，任期、投票记录和日志都要保留。";
    ElectionSafety: Election, Safety, "5.2",
        "At most one leader is elected in a term.",
        "一个任期内最多选出一个领导者。";
    LeaderAppendOnly: Replication, Safety, "5.3",
        "A leader never overwrites or deletes entries of its log.",
        "领导者从不覆盖或删除自己日志中的条目。";
    LogMatching: Replication, Safety, "5.3",
        "If two logs have an entry with the same index and term, they are identical up to that index.",
        "如果两份日志有索引和任期都相同的条目，那么直到这个索引，它们完全相同。";
    LeaderCompleteness: Replication, Safety, "5.4",
        "An entry that is committed in one term is in the log of every leader of a later term.",
        "在某个任期提交的条目，一定在之后每个任期的领导者的日志里。";
    StateMachineSafety: Replication, Safety, "5.4.3",
        "No two nodes commit different entries at one index.",
        "任何两个节点都不会在同一索引提交不同的条目。";
}

/// The harm that a broken rule can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RuleKind {
    /// The code does not run, or does not follow the task's interface.
    Code,
    /// The cluster can elect two leaders, or lose a committed entry.
    Safety,
    /// The cluster can stall for ever.
    Progress,
    /// The cluster only loses time. Such a rule is reported last, and a teacher can leave it out.
    Speed,
}

impl RuleKind {
    /// Returns a sentence about a broken rule of this kind, unless the code itself has failed.
    pub fn explanation(self, language: Language) -> Option<&'static str> {
        Some(match self {
            Self::Code => return None,
            Self::Safety => language.pick("This rule protects safety.", "这条规则保障的是安全性。"),
            Self::Progress => language
                .pick("This rule keeps the cluster from stalling.", "这条规则防止集群停滞。"),
            Self::Speed => language.pick(
                "Breaking this rule only costs time, and not safety.",
                "违反这条规则只会耽误时间，不影响安全性。",
            ),
        })
    }
}

impl Rule {
    /// Returns the rule's source, such as "Raft, §5.3", unless it is a rule of the task alone.
    pub fn citation(self, language: Language) -> Option<String> {
        let section = self.section();
        if section.is_empty() {
            return None;
        }

        // The prose of these sections is less exact than the figure.
        let is_in_figure =
            matches!(self, Self::RefusalKeepsTimer | Self::TimerRestarts | Self::Durability);
        let figure = if is_in_figure { language.pick(" and figure 2", " 及图 2") } else { "" };
        Some(format!("{}§{section}{figure}", language.pick("Raft, ", "Raft 论文 ")))
    }

    /// Returns the name of a safety property of the paper's figure 3, and `None` for other rules.
    pub fn property_name(self, language: Language) -> Option<&'static str> {
        Some(match self {
            Self::ElectionSafety => language.pick("Election Safety", "选举安全性"),
            Self::LeaderAppendOnly => language.pick("Leader Append-Only", "领导者只追加"),
            Self::LogMatching => language.pick("Log Matching", "日志匹配"),
            Self::LeaderCompleteness => language.pick("Leader Completeness", "领导者完整性"),
            Self::StateMachineSafety => language.pick("State Machine Safety", "状态机安全性"),
            _ => return None,
        })
    }
}
