//! The English and Chinese texts of the picture of the replicas' logs. The `LogsKnob` texts label
//! the scenario parameters that the user can adjust, and their values.

texts! {
    LogsIndex: "index", "索引";
    LogsCommit: "commit index {0}", "提交索引 {0}";
    LogsSnapshot: "snapshot", "快照";
    LogsIgnored: "a repeat, which is ignored", "重复的条目，会被忽略";
    LogsEntryIgnored: "{0}: repeat, ignored", "{0}：重复，已忽略";
    LogsCellCached: "cached", "仅在缓存";
    LogsCellLost: "lost", "已丢失";
    LogsCellDeleted: "deleted", "已删除";
    LogsCellCorrupt: "corrupt", "已损坏";
    LogsRange: "{0} to {1}", "{0} 至 {1}";
    LogsCommitsLost: "{0}: committed, then lost", "{0}：已提交却丢失";
    LogsViolated: "{0}: safety violated", "{0}：安全性被违反";
    LogsRepairing: "Entry {0} fails its checksum. Waits for a peer's copy.", "条目 {0} 校验失败，正等待其他节点的副本。";
    LogsCorrupt: "Entry {0} is corrupt on its disk.", "磁盘上的条目 {0} 已损坏。";
    LogsDiskLostWrites: "Its disk said “stored”, but lost {0} writes in a crash.", "磁盘声称已落盘，却在宕机时丢了 {0} 次写入。";
    LogsOnlyInDiskCache: "Its disk says “stored”, but has {0} only in its cache.", "磁盘声称已落盘，其实 {0} 只在缓存里。";
    LogsAcceptedCorruptEntry: "Accepted a corrupt entry.", "采信了损坏的条目。";
    LogsTruncated: "Truncated its log at a corrupt entry. Entries dropped: {0}.", "从损坏处截断了日志，丢弃 {0} 个条目。";
    LogsFull: "Its disk is full.", "磁盘已满。";
    LogsRepaired: "Repaired entry {0} with the copy of {1}.", "已用 {1} 的副本修复条目 {0}。";
    LogsReceiving: "Receives the snapshot: {0} of {1}.", "正在接收快照：{0} / {1}。";
    LogsConflict: "From index {0} on it conflicts with the leader's log.", "从索引 {0} 起与领导者的日志冲突。";
    LogsNeedsSnapshot: "Needs entry {0}, which the leader has only in its snapshot.", "需要条目 {0}，但领导者只在快照里有它。";
    LogsBehind: "Lacks entries from index {0} on.", "缺少索引 {0} 起的条目。";
    LogsMatchesLeader: "Matches the leader.", "与领导者的日志保持一致。";
    LogsEmpty: "It has no entries.", "没有任何条目。";
    LogsEndsAtIndex: "Its log ends at index {0}.", "日志止于索引 {0}。";
    LogsNodeStatus: "{0}: {1}", "{0}：{1}";
    LogsRow: "{0}, {1}: last index {2}, on disk up to {3}, commit index {4}. {5}", "{0}，{1}：最后索引 {2}，落盘至 {3}，提交索引 {4}。{5}";
    LogsCaptionViolated: "Safety violated: {0}.", "安全性被违反：{0}。";
    LogsCaptionLost: "{0} won term {1} without the committed entries {2}", "{0} 赢得任期 {1}，却缺少已提交的条目 {2}";
    LogsProperty: "The violated property is {0}.", "被违反的性质是{0}。";
    LogsCaptionCommitted: "{0} leads, and has committed its log up to index {1}.", "{0} 是领导者，日志已提交到索引 {1}。";
    LogsCaptionLeaderless: "No node leads, so nothing is committed after index {0}.", "没有领导者，索引 {0} 之后的条目无法提交。";
    LogsCaptionStart: "No node leads yet, and no entry is known to be committed.", "还没有领导者，也没有已知已提交的条目。";
    LogsReplicatedCount: "{0} of {1} logs reach index {2}, the last that is committed.", "{1} 份日志中有 {0} 份到达最后提交的索引 {2}。";
    LogsLeaderOverwritesRule: "A new leader makes the other logs equal to its own.", "新的领导者会让其他日志与自己的一致。";
    LogsFinalSummary: "The log is committed up to index {2}, and {0} of {1} nodes have all of it. No safety property was violated.", "日志已提交到索引 {2}，{1} 个节点中有 {0} 个完整持有。没有违反任何安全性质。";
    LogsKnobFakedWrites: "Writes that the disk of {0} only pretends to store", "{0} 的磁盘谎报落盘的写入数";
    LogsKnobHonest: "0: honest", "0：如实";
    LogsKnobCorrupt: "On a corrupt entry", "读到损坏的条目时";
    LogsKnobAcceptCorrupt: "accept it", "直接采信";
    LogsKnobCrash: "stay down", "保持宕机";
    LogsKnobTruncate: "truncate", "截断日志";
    LogsKnobRepair: "ask a peer", "向其他节点索取";
    LogsKnobCommitOldTerms: "Commit entries of old terms", "如何提交旧任期的条目";
    LogsKnobWithNewer: "With a newer entry", "随新条目提交";
    LogsKnobByCounting: "By counting replicas", "按副本数提交";
    LogsKnobBacktracking: "Backtracking step after a refusal", "被拒绝后领导者回退的步长";
    LogsKnobEntry: "one entry", "一个条目";
    LogsKnobTerm: "a whole term", "整个任期";
    LogsKnobSnapshot: "Entries between snapshots", "每隔多少条目做一次快照";
    LogsKnobNever: "no snapshots", "不做快照";
}
