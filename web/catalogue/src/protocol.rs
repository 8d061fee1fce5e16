//! Chinese translations of the consensus protocols' terminology. The English is in each protocol's
//! profile (its human-readable description) in the consensus crate. Names of messages and fields
//! stay as in the papers.

use super::{Lang, pseudo_locale};
use switchyard_api::consensus::profile;

const PHRASES: &[(&str, &str)] = &[
    // The row headings of the table that compares the protocols' terminology (`COMPARISON_ROWS`).
    ("Term or equivalent", "任期或对应概念"),
    ("Leader role", "谁来领导"),
    ("Other roles", "其余节点"),
    ("Log position", "日志中的位置"),
    ("Election message", "争取领导权"),
    ("Who may lead", "谁有资格"),
    ("Uncommitted entries after failover", "前任未决的条目"),
    ("Replication message", "复制"),
    ("Committed", "已提交"),
    ("Messages per command", "每条命令的消息数"),
    ("Round trips per command", "每条命令的往返次数"),
    ("Disk writes per command per replica", "每条命令各副本的落盘次数"),
    ("Messages for a new leader", "更换领导者的消息数"),
    ("Disk writes for a new leader", "更换领导者的落盘次数"),
    // The cells of the terminology table.
    ("term", "任期"),
    ("ballot", "提案号"),
    ("lock", "锁编号"),
    ("epoch", "纪元"),
    ("view", "视图"),
    ("index", "索引"),
    ("decree", "决议"),
    ("instance", "实例"),
    ("backup, spare", "备份节点、备机"),
    ("Prepare, once for all instances", "Prepare，所有实例共用一次"),
    ("Prepare, to propose itself as leader", "Prepare，提议的值是自己"),
    ("Ping, to the view service", "向视图服务发送 Ping"),
    ("a node whose log is up to date", "日志足够新的节点"),
    ("any node", "任何节点"),
    ("the node with the newest history", "任何节点；历史最新的当选"),
    ("the next node in a fixed order", "轮到的那个节点"),
    ("a backup of the last view", "上一视图的备份节点"),
    ("keeps its term, commits with a later entry", "保留原任期，随后面的条目一起提交"),
    ("adopted in a new ballot", "用新的提案号重新提议"),
    ("adopted one by one; holes become no-ops", "逐个沿用，空洞补上空操作"),
    ("the newest history replaces the others", "整体采用最新的历史"),
    ("the newest log replaces the others", "整体采用最新的日志"),
    ("all that the backup has is kept", "备份节点上有的全部保留"),
    ("chosen up to", "已选定到"),
    ("delivered up to", "已交付到"),
    ("on every backup up to", "所有备份都已保存到"),
    ("2 for each backup", "每个备份 2 条"),
    ("1, to a majority", "1 次，等多数派"),
    ("2, to a majority", "2 次，等多数派"),
    ("1, to every backup", "1 次，等所有备份"),
    ("2 (n − 1), and a no-op", "2 (n − 1)，另加一个空操作"),
    ("2 (n − 1), and the open instances", "2 (n − 1)，另加未决的实例"),
    ("the votes, then 6 (n − 1)", "投票之后还要 6 (n − 1)"),
    ("a ping, and 2 for each backup", "一次 Ping，每个备份再加 2 条"),
    // Roles and phases.
    ("leader", "领导者"),
    ("follower", "跟随者"),
    ("lock holder", "持锁者"),
    ("proposer", "提议者"),
    ("acceptor", "接受者"),
    ("preparing", "准备中"),
    ("looking", "选举中"),
    ("discovery", "发现阶段"),
    ("syncing", "同步中"),
    ("primary", "主节点"),
    ("backup", "备份节点"),
    ("next in turn", "下一个轮到"),
    ("its turn", "轮到它"),
    ("view change", "视图变更"),
    ("recovering", "恢复中"),
    ("view service", "视图服务"),
    ("spare", "备机"),
    ("no lease", "没有租约"),
    // The fields that label a message.
    ("candidate", "候选人"),
    ("promised", "已承诺"),
    // The phases of a leader failover.
    ("pre-votes", "预投票"),
    ("votes", "投票"),
    ("no-op", "空操作"),
    ("promises", "承诺"),
    ("open instances", "未决实例"),
    ("histories", "比对历史"),
    ("logs", "比对日志"),
    ("state", "传输状态"),
    ("first write", "首次写入"),
    // Deliberate protocol bugs.
    ("What if the vote were not on disk?", "如果投票不落盘呢？"),
    ("What if a candidate with an outdated log got votes too?", "如果日志落后的节点也能得票呢？"),
    (
        "What if entries of old terms were committed by counting?",
        "如果旧任期的条目也凭副本数提交呢？",
    ),
    ("What if a node voted twice in a term?", "如果一个任期可以投两次票呢？"),
    (
        "What if a joint configuration needed only the new majority?",
        "如果联合配置只要求新成员的多数呢？",
    ),
    (
        "What if a follower appended without checking the entry before?",
        "如果跟随者不核对前一个条目就追加呢？",
    ),
    ("What if a vote that arrives twice counted twice?", "如果重复到达的选票算两票呢？"),
    ("What if learners counted towards a commit?", "如果提交时把学习者也算进多数呢？"),
    (
        "What if a new leader answered reads before it has committed in its term?",
        "如果新领导者在本任期还没提交就答复读请求呢？",
    ),
    ("What if a leader of an old term got no answer?", "如果不答复旧任期的领导者呢？"),
    ("What if a late append cut off the entries after it?", "如果迟到的追加把它之后的条目截掉呢？"),
    (
        "What if a follower committed beyond what it has matched?",
        "如果跟随者提交了尚未核对一致的条目呢？",
    ),
    (
        "What if a follower acknowledged its last index, not the matched one?",
        "如果跟随者确认的是自己最后的位置，而不是核对一致的位置呢？",
    ),
    (
        "What if a new leader changed the members before it has committed in its term?",
        "如果新领导者在本任期还没提交就变更成员呢？",
    ),
    ("What if two proposers could use the same ballot?", "如果两个提议者可以用同一个提案号呢？"),
    (
        "What if a returning follower only appended what it lacks?",
        "如果归队的跟随者只补缺、不截断呢？",
    ),
    (
        "What if a joining follower were told to commit what it acknowledged?",
        "如果让刚加入的跟随者提交它确认过的全部内容呢？",
    ),
    ("What if the promise were not on disk?", "如果承诺不落盘呢？"),
    (
        "What if a proposer adopted any accepted value, whatever its ballot?",
        "如果提议者不看提案号，任选一个已被接受的值呢？",
    ),
    ("What if a replica skipped the holes in its log?", "如果副本跳过日志中的空洞呢？"),
    ("What if a proposer ignored accepted values and kept its own?", "如果提议者坚持自己的值呢？"),
    ("What if accepting a ballot did not promise it too?", "如果接受提案时不同时作出承诺呢？"),
    (
        "What if a new leader preferred its own values to those of the highest ballot?",
        "如果新领导者不沿用提案号最大的值，而用自己的呢？",
    ),
    (
        "What if Commit also counted for values of older ballots?",
        "如果 Commit 对旧提案号下接受的值也算数呢？",
    ),
    ("What if a promise did not hold for new instances?", "如果承诺管不到新的实例呢？"),
    ("What if the promised epoch were not on disk?", "如果承诺过的纪元不落盘呢？"),
    (
        "What if histories were compared by their last zxid alone?",
        "如果比较历史时只看最后的 zxid 呢？",
    ),
    (
        "What if a follower acknowledged the new history before it is on disk?",
        "如果新历史还没落盘，跟随者就确认呢？",
    ),
    (
        "What if a follower took proposals of the old epoch after promising the next?",
        "如果跟随者承诺了新纪元，还接受旧纪元的提议呢？",
    ),
    (
        "What if a new primary took the longest log, not the newest?",
        "如果新的主节点采用最长的日志呢？",
    ),
    (
        "What if a replica took part right after a crash, without recovery?",
        "如果副本重启后不经恢复就直接参与呢？",
    ),
    (
        "What if the view number were not on disk, as in the paper?",
        "如果照论文那样，视图编号不落盘呢？",
    ),
    ("What if the lease made no allowance for a slow clock?", "如果租约不为慢时钟留余量呢？"),
    (
        "What if the service changed a view that its primary has not acknowledged?",
        "如果主节点还没确认视图，视图服务就更换它呢？",
    ),
    (
        "What if the primary answered before its backups have the write?",
        "如果备份还没收到写入，主节点就答复呢？",
    ),
];

/// Chinese sentence templates, keyed by `protocol/reason`.
const REASONS: &[(&str, &str)] = &[
    ("paxos/Started", "{node} 以接受者身份启动，磁盘上最后的锁编号是 {lock}"),
    ("paxos/WantsLock", "{node} 在实例 {decree} 中提议由自己持锁"),
    ("paxos/Prepared", "{node} 用提案号 {ballot} 请求承诺"),
    ("paxos/Promised", "{node} 承诺提案号 {ballot}：这个实例中它没有承诺过更大的"),
    ("paxos/Refused", "{node} 拒绝提案号 {ballot}：它已承诺 {promised}"),
    ("paxos/Adopted", "{node} 改为提议提案 {ballot} 的值：该值可能已被选定"),
    ("paxos/Chosen", "{acceptors} 都已接受，{node} 由此得知提案 {ballot} 的值已选定"),
    ("paxos/HoldsLock", "{node} 被多数派选定，获得锁 {lock}"),
    ("paxos/Follows", "{node} 得知锁 {lock} 由 {holder} 持有"),
    ("paxos/Learned", "{node} 从 {from} 补齐到 {index} 为止的已选定值"),
    ("paxos/Compacted", "{node} 把到 {index} 为止的值压缩成快照"),
    ("multi_paxos/Started", "{node} 以接受者身份启动，磁盘上承诺过的提案号是 {ballot}"),
    ("multi_paxos/Prepared", "{node} 用提案号 {ballot}，为实例 {first} 及以后的所有实例请求承诺"),
    ("multi_paxos/Promised", "{node} 向 {proposer} 承诺提案号 {ballot}：它没有承诺过更大的"),
    ("multi_paxos/Refused", "{node} 拒绝提案号 {ballot}：它已承诺 {promised}"),
    ("multi_paxos/Outbid", "{node} 放弃提案号 {ballot}：已有接受者承诺了 {by}"),
    ("multi_paxos/Leads", "{node} 得到 {promises} 的承诺，以提案号 {ballot} 成为领导者"),
    ("multi_paxos/Adopted", "{node} 重新提议 {values} 个未决的实例：它们的值可能已被选定"),
    ("multi_paxos/FilledHoles", "{node} 用空操作填补 {holes} 个空洞：承诺中都没有它们的值"),
    ("multi_paxos/Chosen", "{node} 应用到实例 {instance}：每个都已被多数派接受"),
    ("multi_paxos/ChosenAhead", "实例 {instance} 已选定，但 {open} 仍未决，{node} 还不能应用它"),
    ("multi_paxos/Learned", "{node} 从 {from} 补齐到实例 {instance} 为止的已选定值"),
    ("multi_paxos/Restored", "{node} 安装到实例 {instance} 为止的快照"),
    ("multi_paxos/Compacted", "{node} 把到 {instance} 为止的实例压缩成快照"),
    ("zab/Looks", "{node} 开始寻找领导者，先投自己一票，zxid 为 {zxid}"),
    (
        "zab/ChangedVote",
        "{node} 改投 {candidate}（zxid {zxid}）：依次比较纪元、zxid 和编号，对方更大",
    ),
    ("zab/Discovers", "{node} 成为准领导者，等待多数节点加入"),
    ("zab/Joins", "{node} 加入 {leader}，它最后承诺的纪元是 {epoch}"),
    ("zab/ProposedEpoch", "{node} 提议纪元 {epoch}，比多数派承诺过的最大纪元大一"),
    ("zab/PromisedEpoch", "{node} 向 {leader} 承诺纪元 {epoch}，并附上自己的历史"),
    ("zab/EpochOver", "{node} 放弃纪元 {epoch}：已有节点承诺了纪元 {promised}"),
    ("zab/ChoseHistory", "{node} 采用 {owner} 的历史（到 zxid {zxid}）：它在多数派中最新"),
    ("zab/TookHistory", "{node} 把自己的历史换成纪元 {epoch} 的历史（到 zxid {zxid}）"),
    ("zab/Leads", "{node} 成为纪元 {epoch} 的领导者：{quorum} 都已保存它的历史"),
    ("zab/Delivered", "{node} 提交到 zxid {zxid}：多数派已确认"),
    ("zab/MissedProposal", "连接中断过，{node} 漏掉了 zxid {zxid} 之后的提议"),
    ("zab/LostQuorum", "{node} 退位：只剩 {heard}，不够多数"),
    ("zab/Compacted", "{node} 把到条目 {index} 为止的历史压缩成快照"),
    ("vr/Leads", "{node} 成为视图 {view} 的主节点，采用 {quorum} 中最新的日志"),
    ("vr/Follows", "{node} 在视图 {view} 中是 {primary} 的备份节点"),
    ("vr/ChangesView", "{node} 进入视图 {view}，这次轮到 {primary} 当主节点"),
    ("vr/TakesTurn", "{node} 进入视图 {view}，这次轮到它自己当主节点"),
    ("vr/SentLog", "多数派要求更换视图，{node} 把到操作 {op} 为止的日志交给 {primary}"),
    ("vr/Executed", "{node} 提交到操作 {op}：多数派已准备好"),
    ("vr/MissedOperations", "{node} 发现有遗漏，索取 {op} 之后的操作"),
    ("vr/MissedView", "{node} 错过了视图 {view} 的开始，索取操作 {op} 之后的全部日志"),
    ("vr/Recovers", "{node} 的日志已丢失，恢复完成之前不参与任何决定"),
    ("vr/Recovered", "{node} 恢复完成：{quorum} 已答复，其中有最新的主节点"),
    ("vr/Compacted", "{node} 把到操作 {op} 为止的日志压缩成检查点"),
    ("primary_backup/Started", "{node} 启动，磁盘上的视图是 {view}"),
    (
        "primary_backup/NamedPrimary",
        "没有未到期的租约，{node} 指定 {primary} 为视图 {view} 的主节点",
    ),
    ("primary_backup/NamedBackups", "{node} 开始视图 {view}，主节点不变；备份节点：{backups}"),
    (
        "primary_backup/Unacknowledged",
        "租约已到期，但备份节点未必有完整状态，{node} 不更换视图 {view}",
    ),
    ("primary_backup/Syncs", "{node} 是视图 {view} 的主节点，等所有备份同步后才开始服务"),
    ("primary_backup/Serves", "{node} 在视图 {view} 开始服务：它持有租约，所有备份都已同步"),
    ("primary_backup/LeaseOver", "租约到期，{node} 停止服务"),
    ("primary_backup/Follows", "{node} 得知视图 {view}，主节点是 {primary}"),
    ("primary_backup/TookState", "{node} 把自己的日志换成主节点的日志（到索引 {index}）"),
    (
        "primary_backup/Refused",
        "{node} 拒绝视图 {view} 的主节点 {primary}：视图 {current} 已经开始",
    ),
    ("primary_backup/Replicated", "{node} 提交到索引 {index}"),
    ("primary_backup/Compacted", "{node} 把到索引 {index} 为止的日志压缩成快照"),
];

/// Translates a role name or a phrase of a protocol profile into `lang`.
pub fn translate_protocol_phrase(lang: Lang, english: &'static str) -> &'static str {
    match lang {
        Lang::En => pseudo_locale::apply(english),
        Lang::Zh => {
            PHRASES.iter().find(|(key, _)| *key == english).map_or(english, |(_, chinese)| *chinese)
        }
    }
}

/// Returns the sentence template for a protocol's decision `reason`, with field names in braces.
pub fn reason_template(lang: Lang, protocol: &str, reason: &str) -> Option<&'static str> {
    let chinese = REASONS
        .iter()
        .find(|(key, _)| lang == Lang::Zh && key.split_once('/') == Some((protocol, reason)));
    let english = profile(protocol)?.reasons.iter().find(|(key, _)| *key == reason);
    chinese.or(english).map(|(_, template)| *template)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use switchyard_api::consensus::{COMPARISON_ROWS, Consensus};
    use switchyard_api::policy::Family as _;

    #[test]
    fn every_profile_is_translated_with_the_same_fields() {
        let fields =
            |text: &'static str| text.split(['{', '}']).skip(1).step_by(2).collect::<BTreeSet<_>>();
        let is_word = |word: &str| {
            word.len() > 1 && word != "zxid" && word.bytes().all(|b| b.is_ascii_lowercase())
        };

        for (key, profile) in
            Consensus::TABLE.iter().filter_map(|entry| Some((entry.key, profile(entry.key)?)))
        {
            // `mistakes` are the deliberate bugs, `rosetta` the cells of the terminology table, and
            // `failover` the names of a failover's phases.
            let questions = profile.mistakes.iter().map(|rule| rule.question);
            for english in COMPARISON_ROWS
                .into_iter()
                .chain(profile.rosetta)
                .chain(profile.failover)
                .chain(questions)
            {
                assert!(
                    !english.split(' ').any(is_word)
                        || translate_protocol_phrase(Lang::Zh, english) != english,
                    "{key}: {english}"
                );
            }

            for (reason, english) in profile.reasons {
                let chinese = reason_template(Lang::Zh, key, reason).unwrap_or_default();
                assert!(chinese != *english, "{key}/{reason}");
                assert!(fields(chinese) == fields(english), "{key}/{reason}");
            }
        }
    }
}
