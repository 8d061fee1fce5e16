//! The names and phrases that the page, the quiz and the sheets share.

use super::safety::{Entry, Fate};
use super::{Analysis, Occurrence, common_length};
use crate::markup::Lang;
use switchyard_consensus::Term;
use switchyard_text::translate;

pub(super) fn name(node: usize) -> String {
    format!("n{}", node + 1)
}

pub(super) fn names(nodes: &[usize], lang: Lang) -> String {
    lang.join_with_and(&nodes.iter().copied().map(name).collect::<Vec<_>>())
}

/// Returns a phrase such as "the votes of n2 and n3".
pub(super) fn votes_of(voters: &[usize], lang: Lang) -> String {
    let noun = lang.pick(if voters.len() == 1 { "vote" } else { "votes" }, "选票");
    let voters = names(voters, lang);
    translate!(lang, "the {noun} of {voters}", "{voters} 的{noun}")
}

/// Writes a log as it is typed.
pub(super) fn format_log(log: &[Term]) -> String {
    log.iter().map(Term::to_string).collect::<Vec<_>>().join(" ")
}

/// Names the entries from `first` to `last`, such as "entries 4 to 6".
pub(super) fn entry_range(first: usize, last: usize, lang: Lang) -> String {
    match last - first {
        0 => translate!(lang, "entry {first}", "条目 {first}"),
        1 => translate!(lang, "entries {first} and {last}", "条目 {first} 和 {last}"),
        _ => translate!(lang, "entries {first} to {last}", "条目 {first} 至 {last}"),
    }
}

impl Analysis {
    /// Returns the main answers in two sentences.
    pub(super) fn headline(&self, lang: Lang) -> String {
        let verdict = match self.occurrence {
            Occurrence::Possible(_) => lang.pick("These logs can occur.", "这些日志可能出现。"),
            Occurrence::Impossible(_) => {
                lang.pick("These logs cannot occur.", "这些日志不可能出现。")
            }
            Occurrence::Unknown => lang
                .pick("It is unknown whether these logs can occur.", "无法确定这些日志能否出现。"),
        };

        let mut electable: Vec<_> = self.electable().into_iter().map(name).collect();
        let last = electable.pop().expect("the most up-to-date log gets every vote");
        let others = electable.join(lang.pick(", ", "、"));
        let winners = if electable.len() + 1 == self.logs.len() {
            translate!(lang, "any node", "任何节点都")
        } else {
            translate!(lang, "{others} or {last}", "{others} 或 {last} ")
        };

        let answers = if self.is_impossible() {
            translate!(lang, "If they did, {winners} could win.", "假如出现，{winners}能当选。")
        } else {
            let winners = winners.replace("any node", "Any node");
            let safe = self.describe_safe_entries(lang);
            translate!(lang, "{winners} can win, and {safe}.", "{winners}能当选，{safe}。")
        };
        lang.join_sentences([verdict.to_owned(), answers])
    }

    /// Returns a clause such as "only entries 1 and 2 are safe".
    pub(super) fn describe_safe_entries(&self, lang: Lang) -> String {
        match self.safe_count() {
            None => {
                translate!(lang, "it is unknown which entries are safe", "无法确定哪些条目安全")
            }
            Some(_) if self.entries.is_empty() => {
                translate!(lang, "there are no entries", "日志里还没有条目")
            }
            Some(0) => translate!(lang, "no entry is safe", "没有一个条目是安全的"),
            Some(count) if count == self.entries.len() => {
                translate!(lang, "every entry is safe", "所有条目都是安全的")
            }
            Some(count) => {
                // An index is ambiguous if some log has another entry there.
                let mut entries = entry_range(1, count, lang);
                if self.entries.iter().any(|entry| entry.index <= count && !entry.is_safe()) {
                    let holder = name(self.weakest_winner());
                    entries = translate!(
                        lang,
                        "{entries}, as in {holder}’s log,",
                        "与 {holder} 一致的{entries}"
                    );
                }
                let verb = lang.pick(if count == 1 { "is" } else { "are" }, "是");
                translate!(lang, "only {entries} {verb} safe", "只有{entries} {verb}安全的")
            }
        }
    }

    /// Orders the logs by how up to date they are, which is the order of their numbers of votes.
    pub(super) fn describe_ranking(&self, lang: Lang) -> String {
        let mut ranks = Vec::new();
        for count in 1..=self.logs.len() {
            let equals = self.elections.iter().filter(|election| election.count() == count);
            let equals: Vec<_> = equals.map(|election| name(election.candidate)).collect();
            if !equals.is_empty() {
                ranks.push(equals.join(" = "));
            }
        }

        let ranks = ranks.join(" < ");
        translate!(
            lang,
            "From the least to the most up to date: {ranks}.",
            "日志从旧到新依次为：{ranks}。"
        )
    }

    /// Explains why the logs cannot occur, or what is known about their history.
    pub(super) fn explain_occurrence(&self, lang: Lang) -> String {
        match &self.occurrence {
            Occurrence::Possible(reigns) if reigns.is_empty() => {
                translate!(
                    lang,
                    "Every cluster starts with empty logs.",
                    "每个集群都从空日志开始。"
                )
            }
            Occurrence::Possible(_) => {
                translate!(lang, "There may be other histories too.", "也可能还有别的经过。")
            }
            Occurrence::Impossible(cause) => {
                let cause = cause.get(lang);
                translate!(lang, "The logs cannot occur: {cause}.", "这些日志不可能出现：{cause}。")
            }
            Occurrence::Unknown => translate!(
                lang,
                "The search found no history, but could not rule one out.",
                "搜索既没有找到可能的经过，也无法排除。"
            ),
        }
    }

    /// Returns the steps that lose `entry`, or the reason that there are none.
    pub(super) fn explain_fate(&self, entry: &Entry, lang: Lang) -> Vec<String> {
        let others: Vec<_> =
            (0..self.logs.len()).filter(|node| !entry.holders.contains(node)).collect();
        let reason = match &entry.fate {
            Fate::CanBeLost(loss) => return loss.steps(entry, lang),
            Fate::Unknown => {
                return vec![translate!(lang, "The search reached its limit.", "搜索达到了上限。")];
            }
            Fate::Safe if others.is_empty() => translate!(
                lang,
                "Every node holds the entry, so every leader does.",
                "每个节点都有这个条目，所以每个领导者也都有。"
            ),
            Fate::Safe => {
                let others = names(&others, lang);
                translate!(
                    lang,
                    "Without the entry, {others} cannot get a majority, whatever later leaders copy.",
                    "{others} 没有这个条目；无论以后的领导者复制什么，都得不到多数票。"
                )
            }
        };
        let caveat = translate!(
            lang,
            "Safe does not mean that any node knows the entry to be committed.",
            "安全并不表示已有节点知道它已提交。"
        );
        vec![reason, caveat]
    }

    /// Says what happens to the log of `node` when `leader` wins and reaches everybody.
    pub(super) fn describe_change(&self, node: usize, leader: usize, lang: Lang) -> String {
        let log = &self.logs[node];
        let kept = common_length(log, &self.logs[leader]);
        if node == leader {
            translate!(lang, "leads", "当选")
        } else if kept == log.len() {
            translate!(lang, "loses nothing", "没有丢失条目")
        } else {
            let entries = entry_range(kept + 1, log.len(), lang);
            translate!(lang, "loses {entries}", "丢失{entries}")
        }
    }
}
