//! Strings for disks that corrupt log entries and task results. Each row has a key, the English
//! text and the Chinese text. A lane is one of several configurations that are compared side by
//! side.

texts! {
    CorruptDisk: "Corrupt the last entry", "损坏最后一个条目";
    CorruptResults: "Corrupt the results on disk", "损坏磁盘上的结果";

    EventEntryCorrupted: "the disk of {0} corrupts entry {1}; {0} will read it at its next restart", "{0} 磁盘上的条目 {1} 损坏；{0} 下次重启时才会读到它";
    EventEntryMisread: "{0} has no checksums and accepts the corrupted entry {1}", "{0} 没有校验和，把读到的错误内容当作条目 {1}";
    EventChecksumCrash: "the checksum of entry {1} fails at {0}, which stays down", "{0} 的条目 {1} 校验失败，节点保持宕机";
    EventChecksumTruncate: "the checksum of entry {1} fails at {0}", "{0} 的条目 {1} 校验失败";
    EventChecksumRepair: "the checksum of entry {1} fails at {0}, which asks its peers for a copy before it starts", "{0} 的条目 {1} 校验失败，启动前先向其他节点索取副本";
    EventLogTruncated: "{0} truncates its log, dropping entries {1} to {2}", "{0} 截断日志，丢弃条目 {1} 至 {2}";
    EventEntryRepaired: "{0} repairs entry {1} with the copy of {2}", "{0} 用 {2} 的副本修复了条目 {1}";
    EventSnapshotFetched: "{0} replaces its log up to entry {1} with the snapshot of {2}", "{0} 用 {2} 的快照替换了截至条目 {1} 的日志";
    EventEntryUncommitted: "{0} learns that the leader {2} lacks entry {1}, so it was never committed", "{0} 得知领导者 {2} 没有条目 {1}，可见它从未提交";
    EventResultsCorrupted: "the disk of {0} corrupts the results that it holds: {1}", "{0} 磁盘上的 {1} 个结果损坏";
    EventResultDiscarded: "the checksum of the result of {1} fails at {0}, which discards it", "{1} 的结果校验失败，{0} 将其丢弃";
    EventWrongResult: "{1} is recorded as done with a result that the disk of {0} had corrupted", "{1} 被记录为完成，但其结果已在 {0} 的磁盘上损坏";
    MsgRepairRequest: "repair request", "修复请求";
    MsgRepairReply: "repair reply", "修复答复";
    ViolationByMisread: "{0} had accepted a corrupted entry. The protocol assumes that a disk returns what was written.", "此前 {0} 采信了损坏的条目。协议假定磁盘读出的就是写入的内容。";
    ViolationByTruncation: "{0} had truncated its log at a corrupted entry. The protocol assumes that a node keeps what it has acknowledged.", "此前 {0} 从损坏的条目处截断了日志。协议假定节点不会丢弃已确认的条目。";
    Repairing: "repairing its log", "正在修复日志";
    CorruptedEntries: "corrupted at index", "损坏条目的索引";
    ResultsOnDisk: "results on disk", "磁盘上的结果";
    CorruptedResults: "corrupted results", "损坏的结果";
    VerdictFewestViolations: "Fewest safety violations: {0}, against {1} in the worst lane.", "违反安全性的次数最少：{0} 次；最差的赛道有 {1} 次。";
    VerdictFewestWrongResults: "Fewest wrong results: {0}, against {1} in the worst lane.", "错误的结果最少：{0} 个；最差的赛道有 {1} 个。";
    DisksSafetyViolations: "safety violations", "违反安全性";
    DisksDown: "nodes kept down", "未能启动的节点";
    DisksTruncated: "entries truncated", "截断的条目";
    DisksWrongResults: "wrong results", "错误的结果";
}
