//! The built-in scenarios in the group "Paxos, Zab and others".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "protocols-crash",
        title_zh: "领导者宕机：Raft、Multi-Paxos、Zab",
        summary_zh: "Raft、Multi-Paxos 和 Zab 在同样的网络上服务同一个客户端，随后领导者宕机。在 Raft 和 Multi-Paxos 中，最先察觉的节点询问一轮就能接任。Zab 要等多数节点都察觉，再选举、商定纪元、复制历史。",
        headline_en: "Raft, Multi-Paxos and Zab lose their leader at one moment, and each replaces it in its own way.",
        headline_zh: "Raft、Multi-Paxos 和 Zab 的领导者同时宕机，三种协议各用各的办法选出继任者。",
    },
    Entry {
        key: "protocols-minority",
        title_zh: "网络分区：Zab、Raft、VR",
        summary_zh: "领导者和一个跟随者被隔开，什么也提交不了。在另一侧，Zab 选出历史最新的节点，Raft 选出最先发起的节点。Viewstamped Replication 按顺序轮流，恰好轮到被隔开的跟随者，白等了一次超时。",
        headline_en: "Zab, Raft and Viewstamped Replication: the leader is cut off in a minority, and the majority replaces it.",
        headline_zh: "Zab、Raft 和 Viewstamped Replication：领导者被隔在少数派一边，多数派另选领导者。",
    },
    Entry {
        key: "protocols-slow-disk",
        title_zh: "慢磁盘：VR、Raft、Paxos",
        summary_zh: "落盘一次和网络往返一次同样久。Viewstamped Replication 的日志在内存里，不受影响。Raft 的领导者和跟随者同时写盘，所以只等一次；单决议 Paxos 的两个阶段都要等。",
        headline_en: "Slow disks: Viewstamped Replication never waits for one, Raft does for each command, and Paxos in both phases.",
        headline_zh: "慢磁盘：Viewstamped Replication 不等落盘，Raft 每条命令都要等，Paxos 两个阶段都要等。",
    },
    Entry {
        key: "protocols-order",
        title_zh: "主序：Zab 与 Multi-Paxos",
        summary_zh: "B 以 A 为前提，却有一种协议只提交了 B。第一任领导者提议 A 和 B，其他节点都没收到；第二任提交 C，第三任提交 D。Raft 和 Zab 得到 C D。Multi-Paxos 逐个实例恢复，得到 C B D（Zab 论文图 1）。",
        headline_en: "Primary order: Multi-Paxos can commit B without the A that it builds on, which Raft and Zab never do.",
        headline_zh: "主序（primary order）：B 依赖 A，Multi-Paxos 却可能只提交 B；Raft 和 Zab 不会。",
    },
    Entry {
        key: "protocols-slow-clock",
        title_zh: "主备复制的租约与时钟漂移",
        summary_zh: "主节点被隔开，而它的时钟慢了五分之一。两边都是两台服务器加一个视图服务。留了余量的租约在备份接任之前就已结束；不留余量的租约仍在继续，于是一度出现两个主节点。",
        headline_en: "Primary-backup with leases: a lease that does not allow for clock drift leaves two primaries at once.",
        headline_zh: "主备复制与租约：租约不为时钟漂移留余量，就会同时出现两个主节点。",
    },
    Entry {
        key: "paxos-lock",
        title_zh: "单决议 Paxos：谁得到锁",
        summary_zh: "单决议 Paxos 只选定一个值，这里是锁的持有者。n1 提议自己，还没得知结果，n3 就用更大的提案号插了进来。n3 收到的承诺里带着 n1 的值，它只能改提这个值，锁仍归 n1。",
        headline_en: "Single-decree Paxos: a higher ballot must adopt the value already accepted, so the first proposer gets the lock.",
        headline_zh: "单决议 Paxos：更高的提案号必须沿用已被接受的值，锁仍归最先提议的节点。",
    },
    Entry {
        key: "paxos-duel",
        title_zh: "Paxos 活锁：互相抢占的提议者",
        summary_zh: "Paxos 的两个提议者可以不停地用更大的提案号压过对方，结果始终选不出值。n1 和 n2 各自离一半接受者较近，都是每 46 ms 发起一个新提案。单独运行时谁都能成功，但它的 Accept 到达远端那一半时，对方的 Prepare 已经先到了。发起新提案前随机等待一段时间，就能打破这种活锁。",
        headline_en: "Duelling proposers in Paxos: each outbids the other's ballot before a value is chosen, which is a livelock.",
        headline_zh: "Paxos 的活锁：两个提议者轮流用更高的提案号打断对方，迟迟选不出值。",
    },
];
