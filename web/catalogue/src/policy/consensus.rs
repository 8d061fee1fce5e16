//! Chinese names and summaries of the consensus protocols and their parameters.

use super::Translation;

/// The protocols, as `(key, name, summary)`.
pub(super) const POLICIES: &[Translation] = &[
    ("consensus/none", "不复制", "只有一个从不出故障的控制节点：它的决定立刻生效并记录。"),
    ("consensus/raft", "Raft", "各副本在每个任期选出一个领导者：多数派保存的条目就是已提交的。"),
    ("consensus/paxos", "Paxos", "每个值都经两个阶段选定：先决定谁持锁，再逐批决定持锁者的命令。"),
    (
        "consensus/multi_paxos",
        "Multi-Paxos",
        "得到多数派承诺的副本就能领导；日志的每个位置各自独立选定。",
    ),
    ("consensus/zab", "Zab", "新领导者先把最新的历史完整地交给多数派，再按顺序广播自己的变更。"),
    (
        "consensus/vr",
        "Viewstamped Replication",
        "副本轮流担任主节点，日志只放在内存里；重启的副本向多数派取回日志。",
    ),
    (
        "consensus/primary_backup",
        "主备复制",
        "视图服务把租约交给一台服务器；所有备份都保存了才算记录下来。",
    ),
];

/// The parameters, as `(key, name, help)`.
pub(super) const PARAMS: &[Translation] = &[
    ("consensus.nodes", "节点数", "控制节点的个数；其中多数必须正常工作。"),
    (
        "consensus.election_timeout_min",
        "选举超时下限",
        "没有领导者的消息时，最少等待多久才发起选举；太短会使正常工作的领导者退位。",
    ),
    (
        "consensus.election_timeout_max",
        "选举超时上限",
        "没有领导者的消息时，最多等待多久才发起选举；范围越宽，越少出现选票瓜分。",
    ),
    ("consensus.heartbeat", "心跳间隔", "领导者每隔多久发送一次心跳；应远小于选举超时。"),
    ("raft.pre_vote", "预投票", "发起选举之前先询问能否当选：恢复连接的节点不会迫使领导者退位。"),
    ("raft.check_quorum", "检查多数派", "领导者收不到多数派的应答时退位。"),
    ("raft.leader_stickiness", "领导者黏性", "仍能收到领导者的消息时拒绝投票；租约读需要它。"),
    (
        "raft.fast_backtracking",
        "快速回退",
        "拒绝日志追加时说明日志可能从何处开始不同：按任期跳过，而不是逐条回退。",
    ),
    ("raft.pipelining", "流水线", "不等前面的应答就继续发送条目。"),
    ("raft.append_entries_max", "每条消息的条目数", "一条消息最多带多少个条目。"),
    ("raft.in_flight_entries_max", "在途条目数", "发往一个跟随者、尚未确认的条目最多有多少。"),
    ("raft.eager_commit", "立即通知提交", "立刻把提交通知跟随者：跟随者更新得快，消息也更多。"),
    ("consensus.snapshot_entries", "快照间隔", "每隔多少个条目生成一次快照；0 表示从不。"),
    ("raft.trailing_entries", "保留的条目数", "快照之后仍保留多少个条目，供稍稍落后的跟随者使用。"),
    ("raft.snapshot_chunk_bytes", "快照分块大小", "一条消息最多带快照的多少字节。"),
    (
        "raft.reads",
        "读取方式",
        "如何答复读请求：先向多数派确认、使用依赖时钟的租约，或者立刻答复而结果可能陈旧。",
    ),
    ("raft.lease", "租约时长", "租约持续多久；应短于最短的选举超时。"),
    ("raft.catch_up_entries", "追赶的条目数", "学习者最多落后多少个条目，才能成为投票成员。"),
    ("raft.transfer_timeout", "移交期限", "移交领导权最多用多久，超过后领导者继续任职。"),
    ("consensus.sync", "落盘时间", "磁盘完成一次持久化写入需要多久；在此之前不发送任何消息。"),
    ("consensus.sessions", "会话数", "保持多少个客户端会话；超出时关闭闲置最久的一个。"),
    ("consensus.reads", "读取方式", "如何答复读请求：经过日志，或者立刻答复而结果可能陈旧。"),
    ("consensus.mistake", "错误实现", "故意违反一条规则，看看它为什么必不可少。"),
    (
        "multi_paxos.window",
        "窗口",
        "最后应用的实例之后，最多向接受者发送多少个实例；其余的在领导者的日志中等待。",
    ),
    ("zab.settle", "选票等待时间", "一张选票得到多数之后，再等多久看有没有更好的。"),
    ("vr.disk", "日志落盘", "把日志写入磁盘：更慢，但多数副本同时宕机也不会丢失。"),
    ("primary_backup.nodes", "节点数", "控制节点的个数；最后一个是视图服务。"),
    ("primary_backup.backups", "备份数", "每个视图应有几个备份节点；其余服务器留作备用。"),
    (
        "primary_backup.lease",
        "租约时长",
        "主节点没有消息时，视图服务等待多久；这段时间内服务器会发送四次 Ping。",
    ),
    ("primary_backup.drift", "时钟误差", "允许时钟偏差的比例；主节点按它的两倍提前结束租约。"),
];
