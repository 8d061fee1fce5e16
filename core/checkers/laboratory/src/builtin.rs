//! The built-in experiments: small distributed systems whose properties are checked. The files are
//! in `static/lab/scenarios/`.

use super::{store, threat};
use serde::Deserialize;
use std::sync::LazyLock;
use switchyard_diagram::{Text, text};
use switchyard_scenario::from_text;

/// The topic of a built-in experiment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// Stores and their consistency models.
    Consistency,
    /// Locks and other coordination primitives that are built on a store.
    Coordination,
    /// Protocols with one rule broken.
    BrokenRules,
    /// Models that are small enough to explore every interleaving.
    Models,
    /// Attacks, and the defences against them.
    Threats,
}

impl Group {
    /// All groups, in display order.
    pub const ALL: [Self; 5] =
        [Self::Consistency, Self::Coordination, Self::BrokenRules, Self::Models, Self::Threats];

    /// Returns the group's heading.
    pub fn title(self) -> Text {
        match self {
            Self::Consistency => text!("Consistency", "一致性"),
            Self::Coordination => text!("Locks and coordination", "锁与协调"),
            Self::BrokenRules => text!("Broken rules", "打破规则"),
            Self::Models => text!("All orders", "穷举所有顺序"),
            Self::Threats => text!("Attacks and defences", "攻击与防御"),
        }
    }
}

/// A built-in experiment, or a scheduler scenario in which to search for failures.
#[derive(Debug)]
pub struct Builtin {
    /// The name used in URLs and on the command line.
    pub name: &'static str,
    /// The topic.
    pub group: Group,
    /// The contents of the YAML file.
    pub text: &'static str,
    /// Title and summary in Chinese.
    chinese: [&'static str; 2],
}

/// The English title and summary in a built-in's file.
#[derive(Default, Deserialize)]
struct TitleAndSummary {
    title: String,
    summary: String,
}

impl Builtin {
    /// Returns the display title.
    pub fn title(&self) -> Text {
        let [chinese_title, _] = self.chinese;
        Text {
            en: from_text::<TitleAndSummary>(self.text).unwrap_or_default().title,
            zh: chinese_title.to_owned(),
        }
    }

    /// Returns a summary of what the experiment demonstrates.
    pub fn summary(&self) -> Text {
        let [_, chinese_summary] = self.chinese;
        Text {
            en: from_text::<TitleAndSummary>(self.text).unwrap_or_default().summary,
            zh: chinese_summary.to_owned(),
        }
    }

    /// Returns the search condition of a built-in that demonstrates a liveness failure, which
    /// violates no safety property.
    pub(super) fn liveness_condition(&self) -> Option<Text> {
        match self.name {
            "live-partial-5" => {
                Some(text!("time > 9s and on leader change", "9 秒之后领导者仍在更替"))
            }
            "live-stuck-candidate" => Some(text!(
                "time > 5s and 1 leader and 1 candidate",
                "5 秒之后，有了领导者却仍有候选人"
            )),
            _ => None,
        }
    }
}

/// Returns all built-ins, ordered by group.
pub fn builtins() -> impl Iterator<Item = &'static Builtin> {
    static ALL: LazyLock<Vec<Builtin>> = LazyLock::new(|| {
        let stores =
            store::BUILTINS.iter().map(|&(name, is_coordination, text, title, summary)| {
                let group = if is_coordination { Group::Coordination } else { Group::Consistency };
                Builtin { name, group, text, chinese: [title, summary] }
            });
        let threats = threat::BUILTINS.iter().map(|&(name, text, title, summary)| Builtin {
            name,
            group: Group::Threats,
            text,
            chinese: [title, summary],
        });
        stores.chain(PROTOCOL_BUILTINS).chain(threats).collect()
    });
    ALL.iter()
}

macro_rules! table {
    ($($Group:ident $name:literal $title:literal $summary:literal;)+) => {
        [$(Builtin {
            name: $name,
            group: Group::$Group,
            text: switchyard_base::static_text!("lab/scenarios/", $name, ".yaml"),
            chinese: [$title, $summary],
        }),+]
    };
}

/// The experiments on protocols. Each row has the group, the name, the Chinese title and the
/// Chinese summary.
const PROTOCOL_BUILTINS: [Builtin; 15] = table! {
    BrokenRules "raft-commit-old-term" "Raft：凭副本数提交旧任期的条目"
        "旧任期的条目即使已在多数副本上，仍可能被覆盖。领导者若只凭副本数就提交它，后来的领导者就可能缺少已提交的条目（Raft 论文图 8）。";
    BrokenRules "raft-no-consistency-check" "Raft：不核对前一个条目"
        "跟随者不核对前一个条目就追加。它漏掉了一个条目，把下一个存在了那个位置，两份日志于是在同一条目之前出现了分歧。";
    BrokenRules "raft-duplicate-vote-counted" "Raft：一张选票算了两次"
        "候选人只给选票计数，不记谁投了票。网络复制了一条消息，同一任期就有了两个领导者。";
    BrokenRules "raft-read-before-own-commit" "Raft：新领导者过早答复读请求"
        "新领导者在本任期提交之前，并不知道前任提交到了哪里。这时答复读请求，就会漏掉已经完成的写入。";
    BrokenRules "raft-learner-counted" "Raft：学习者被算进多数"
        "学习者没有投票权，却被算进了提交所需的多数。其余的投票者随后选出的领导者没有这个条目。";
    BrokenRules "paxos-ignore-accepted" "Paxos：提议者坚持自己的值"
        "承诺里报告了已被接受的值，提议者却仍提出自己的值，于是选定了两个值。";
    BrokenRules "paxos-ballot-not-unique" "Paxos：两个提议者用同一个提案号"
        "提案号里没有提议者的编号。两个提议者凭同一个提案号都得到了承诺，各自的值都被选定。";
    BrokenRules "zab-no-trunc" "Zab：归队时不截断"
        "归队的服务器只补上缺少的事务，却留着从未提交的那一条，它的历史从此与众不同（ZOOKEEPER-1154）。";
    BrokenRules "zab-commit-ld-zxid" "Zab：COMMIT-LD 带错了 zxid"
        "领导者让刚加入的跟随者提交它确认过的内容，而不是领导者已提交的内容。跟随者于是交付了尚未获得多数确认的事务。";
    BrokenRules "live-partial-5" "Raft：部分连通，领导者坐不稳"
        "没有预投票，也不检查多数。搜索一下：只要有一个节点只发得出、收不到，领导者就会不停地更替。";
    BrokenRules "live-stuck-candidate" "Raft：被关在门外的候选人"
        "任期过时的心跳得不到答复。搜索一下：一个曾被隔离的节点任期更高，网络恢复后却再也回不来。";
    Models "two-phase-commit" "两阶段提交"
        "一个协调者和五个参与者，共有 8,832 个状态。穷举一遍，就知道不会有的提交、有的中止。";
    Models "two-phase-commit-hasty" "两阶段提交：协调者太心急"
        "协调者收到一票就提交。穷举给出最短的反例。";
    Models "paxos-two-clients" "单值 Paxos"
        "三台服务器，两个客户端各写一次再读一次，共有 16,668 个状态，每个状态里的答复都满足线性一致性。";
    Models "raft-two-campaigns" "Raft：两次选举的模型检验"
        "三个副本运行的就是调度器所用的 Raft。无论两次竞选的消息以什么顺序到达，安全性都不会被违反。";
};
