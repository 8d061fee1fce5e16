//! The built-in experiments with a replicated key-value store. Their files are in
//! `static/lab/scenarios/store`.

macro_rules! builtin {
    ($name:literal, $is_coordination:literal, $title:literal, $summary:literal $(,)?) => {
        (
            $name,
            $is_coordination,
            switchyard_base::static_text!("lab/scenarios/store/", $name, ".yaml"),
            $title,
            $summary,
        )
    };
}

/// The built-in store experiments. Each tuple holds the name, whether the topic is coordination
/// rather than consistency, the file's contents, and the Chinese title and summary.
pub const BUILTINS: &[(&str, bool, &str, &str, &str)] = &[
    builtin!(
        "linearizable",
        false,
        "线性一致性",
        "所有操作都经过 Raft 日志的领导者。尽管有一个跟随者落后，所有读、写和比较并交换仍能排成一个符合真实时间的顺序。",
    ),
    builtin!(
        "sequential",
        false,
        "顺序一致性",
        "任何副本只要追上客户端上次见到的修订号，就可以应答读取。客户端不会看到时间倒流，却可能读不到别人已完成的写入：满足顺序一致性，不满足线性一致性。",
    ),
    builtin!(
        "causal",
        false,
        "因果一致性",
        "副本只需具备客户端读到过的写入，客户端再叠加自己的写入。原因总在结果之前，但客户端彼此漏看对方的写入，没有任何单一顺序能够解释。",
    ),
    builtin!(
        "session",
        false,
        "四项会话保证",
        "每个客户端都能读到自己的写入，读到过的内容不会再消失，写入也保持先后次序。每个会话单独看都说得通，合在一起却排不出统一的顺序。",
    ),
    builtin!(
        "read-your-writes",
        false,
        "读己之写",
        "副本具备客户端最近一次写入后才应答。客户端仅仅读到过的内容则不受保护：后一次读取返回了更旧的值，违反单调读。",
    ),
    builtin!(
        "monotonic-reads",
        false,
        "单调读",
        "副本具备客户端此前读到的内容后才应答。客户端自己的写入不在此列，于是它没能读到自己刚写的值。",
    ),
    builtin!(
        "monotonic-writes",
        false,
        "单调写",
        "每个副本应用同一份日志，因此各客户端的写入总是按序生效。这对读取没有任何保证：客户端读不到自己的写入。",
    ),
    builtin!(
        "writes-follow-reads",
        false,
        "写跟随读",
        "写入在日志中总排在其客户端读到过的内容之后，因此任何副本都不会只有回帖而没有原帖。但客户端的读取仍可能倒退。",
    ),
    builtin!(
        "bounded-staleness",
        false,
        "有界陈旧",
        "领导者在日志中写入时间戳，副本落后不超过 50 毫秒时才应答。读取会在这个范围内返回旧值，因此历史不满足线性一致性。",
    ),
    builtin!(
        "eventual",
        false,
        "最终一致性",
        "任何副本都立即应答。读取会倒退，历史不满足线性一致性；唯一的保证是所有副本最终一致，这一点做到了。",
    ),
    builtin!(
        "transactions",
        false,
        "事务",
        "每个事务在日志的同一个修订中读一个键、写一个键。领导者中途宕机，所有应答仍能由同一个顺序解释。",
    ),
    builtin!(
        "dynamo",
        false,
        "Dynamo：R + W > N 还不够",
        "三个副本，读写各等待两个应答，因此二者必有交集。这次运行满足线性一致性。请搜索一次不满足的运行：一个尚在途中的写入先被读到，随后又读不到了。",
    ),
    builtin!(
        "dynamo-write-back",
        false,
        "带回写的 Dynamo",
        "读取先把读到的值写入法定数量的副本再应答，写入则先查询最高版本（Attiya、Bar-Noy 与 Dolev 的算法）。每个操作需要两次往返，搜索再也找不到反例。",
    ),
    builtin!(
        "last-writer-wins",
        false,
        "最后写入者胜出导致写入丢失",
        "A 的时钟快了 100 毫秒。B 在 A 完成之后写入并得到确认，时间戳却更小：没有副本保留这次写入，连 B 自己也读不到。",
    ),
    builtin!(
        "version-vectors",
        false,
        "版本向量保留并存版本",
        "客户端和时钟不变，改用版本向量。A 和 B 互不知道对方的写入，因此读取同时返回两个值，这是普通寄存器做不到的。C 读到两者之后再写入，将它们一并取代。没有写入丢失。",
    ),
    builtin!(
        "sloppy-quorum",
        false,
        "宽松法定人数与提示移交",
        "A 与三个副本中的两个断开，于是其他节点代收了它的写入。虽然 R + W > N，B 随后的读取却没有遇到这些节点，读到了旧值。分区恢复后，暂存的写入移交回去，所有副本达成一致。",
    ),
    builtin!(
        "busy-register",
        false,
        "长历史的线性一致性",
        "五个客户端对同一个键执行一百次操作，使用法定人数而不回写。几乎所有应答都能排进同一个顺序，直到有一次读取无处安放。",
    ),
    builtin!(
        "lock-without-fencing",
        true,
        "没有防护令牌的锁",
        "A 持有锁时暂停。租约到期后，B 获得锁并写入。随后 A 醒来也去写入，资源照样接受。",
    ),
    builtin!(
        "lock-with-fencing",
        true,
        "带防护令牌的锁",
        "同样的暂停，但资源记住了见过的最大令牌。B 已经写入，因此 A 迟到的写入被拒绝。",
    ),
    builtin!(
        "lock-released-by-another",
        true,
        "释放了别人的锁",
        "A 暂停期间租约到期，B 获得了锁。随后 A 不核对持有者就释放锁，于是 B 仍持有锁时 C 也获得了锁。",
    ),
    builtin!(
        "election",
        true,
        "基于租约的领导者选举",
        "键的修订号最小的客户端担任领导者。A 被隔离后，在存储判定其租约到期之前就按自己的时钟主动退位，因此从不会同时出现两个领导者。",
    ),
    builtin!(
        "election-two-leaders",
        true,
        "领导者选举中的脑裂",
        "同样的选举，但领导者要得知租约到期才退位。A 被隔离，收不到任何消息，继任者当选时它仍自认为是领导者。",
    ),
    builtin!(
        "semaphore",
        true,
        "ZooKeeper 上的信号量",
        "四个客户端各自创建临时顺序节点，序号最小的两个持有许可。A 持有许可时崩溃；它的会话结束后，许可转给下一个客户端。",
    ),
    builtin!(
        "barrier",
        true,
        "ZooKeeper 上的屏障",
        "每个客户端到达时添加一个节点，并监听其他节点。两轮之中，最慢的客户端到达之前，谁也不能通过。",
    ),
    builtin!(
        "queue",
        true,
        "etcd 上的队列",
        "A 和 B 入队。C 和 D 争相删除修订号最小的键，失败的一方再尝试下一个。每个元素恰好被取走一次，先进先出。",
    ),
    builtin!(
        "configuration",
        true,
        "带监听的配置",
        "A 依次发布四个版本，B 和 C 在监听触发时重新读取。C 暂停了一段时间，跳过了中间的版本，但从不回退；两者最终都用上最新版本。",
    ),
];
