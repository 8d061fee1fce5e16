//! The safety and liveness properties of a replicated log, with their names.

use switchyard_consensus::Invariant;
use switchyard_diagram::{Text, text};

/// An invariant that the scheduler simulation checks, or a property that only the laboratory (this
/// crate's experiments on protocols) checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Guarantee {
    /// An invariant that the scheduler simulation checks too.
    Log(Invariant),
    /// A follower commits only what a leader has committed.
    CommitConsistency,
    /// A read sees every write that was answered or read before it began.
    Linearizability,
    /// Liveness, as defined in [`switchyard_world::progress`].
    Progress,
    /// A Raft replica that refuses a vote leaves its election timer running (figure 2 of the
    /// paper).
    ElectionTimer,
    /// A Raft replica starts an election only on a pre-vote for that election's term.
    PreVoteTerm,
}

impl Guarantee {
    pub fn all() -> impl Iterator<Item = Self> {
        Invariant::ALL.into_iter().map(Self::Log).chain([
            Self::CommitConsistency,
            Self::Linearizability,
            Self::Progress,
            Self::ElectionTimer,
            Self::PreVoteTerm,
        ])
    }

    pub fn key(self) -> &'static str {
        let [key, ..] = self.labels();
        key
    }

    pub fn name(self) -> Text {
        let [key, chinese_name, ..] = self.labels();
        Text { en: key.replace('_', " "), zh: chinese_name.to_owned() }
    }

    /// Returns whether `text` is this property's key or name.
    pub fn is_named(self, text: &str) -> bool {
        let Text { en, zh } = self.name();
        text == self.key() || text.eq_ignore_ascii_case(&en) || text == zh
    }

    /// Returns the description of a violation of this property, as a condition to search runs for.
    pub fn violation_text(self) -> Text {
        let [_, _, en, zh] = self.labels();
        Text { en: en.to_owned(), zh: zh.to_owned() }
    }

    /// Returns the verdict for a run that violates this property, naming `node` if it is known.
    pub fn violation_verdict(self, node: Option<&str>) -> Text {
        let Text { en: name, zh: zh_name } = self.name();
        let Text { en, zh } = self.violation_text();
        match (self, node) {
            (Self::Progress, _) => text!("Liveness violated: {en}.", "活性被违反：{zh}。"),
            (Self::ElectionTimer | Self::PreVoteTerm, _) => {
                text!("Election rule violated: {en}.", "选举规则被违反：{zh}。")
            }
            (_, None) => {
                text!("Safety violated: {name} ({en}).", "安全性被违反：{zh_name}（{zh}）。")
            }
            (_, Some(node)) => {
                text!(
                    "Safety violated at {node}: {name} ({en}).",
                    "安全性在 {node} 被违反：{zh_name}（{zh}）。"
                )
            }
        }
    }

    /// Returns the key, the Chinese name, and the violation text in English and in Chinese.
    fn labels(self) -> [&'static str; 4] {
        let invariant = match self {
            Self::Log(invariant) => invariant,
            Self::CommitConsistency => {
                return [
                    "commit_consistency",
                    "提交一致性",
                    "a follower commits before its leader",
                    "跟随者先于领导者提交",
                ];
            }
            Self::Linearizability => {
                return ["linearizability", "线性一致性", "a read was stale", "读到了过期的值"];
            }
            Self::Progress => return ["progress", "活性", "no progress", "任务停滞不前"],
            Self::ElectionTimer => {
                return [
                    "election_timer",
                    "选举定时器",
                    "a refused vote restarts the timer",
                    "拒绝投票时重置了定时器",
                ];
            }
            Self::PreVoteTerm => {
                return [
                    "pre_vote_term",
                    "预投票任期",
                    "an old pre-vote is counted",
                    "过时的预投票被计入",
                ];
            }
        };

        match invariant {
            Invariant::ElectionSafety => {
                ["election_safety", "选举安全性", "two leaders in one term", "同一任期有两个领导者"]
            }
            Invariant::LeaderAppendOnly => [
                "leader_append_only",
                "领导者只追加",
                "a leader removes entries from its own log",
                "领导者截断了自己的日志",
            ],
            Invariant::LogMatching => [
                "log_matching",
                "日志匹配",
                "two logs share an entry but differ before it",
                "两份日志有同一条目，此前的内容却不同",
            ],
            Invariant::LeaderCompleteness => [
                "leader_completeness",
                "领导者完整性",
                "a leader lacks a committed entry",
                "领导者缺少已提交的条目",
            ],
            Invariant::StateMachineSafety => [
                "state_machine_safety",
                "状态机安全性",
                "two entries are committed at one index",
                "同一位置提交了两个不同的条目",
            ],
            Invariant::ExactlyOnce => [
                "exactly_once",
                "恰好一次",
                "a task is recorded as done twice",
                "任务被两次记为完成",
            ],
            Invariant::Fencing => [
                "fencing",
                "防护",
                "an outdated attempt is recorded as done",
                "过时的尝试被记为完成",
            ],
            Invariant::PeriodOrder => [
                "period_order",
                "任期次序",
                "a replica holds data from a term later than its own",
                "副本持有超出其承诺的内容",
            ],
            Invariant::OneLease => {
                ["one_lease", "租约唯一", "two leaders hold a lease", "两个领导者同时持有租约"]
            }
        }
    }
}
