//! The built-in scenarios in the group "Faults and load".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "crash-and-recovery",
        title_zh: "宕机与恢复",
        summary_zh: "四个工作节点每半秒发送一次心跳。其中两个先后宕机；两秒没有消息之后，它们的任务重新分配，一个不丢，也不会重复完成。",
        headline_en: "Crash recovery: when a worker's heartbeats stop, its tasks are reassigned, and none is lost or done twice.",
        headline_zh: "宕机恢复：节点的心跳停止后，它的任务重新分配，不丢失，也不重复完成。",
    },
    Entry {
        key: "slow-node",
        title_zh: "一个节点变慢",
        summary_zh: "从第 30 秒到第 90 秒，六个节点中的一个速度降为五分之一，但照常发送心跳。所以它没有被移除，轮询仍把六分之一的任务分给它。",
        headline_en: "Fail-slow worker: it still sends heartbeats, so round robin keeps feeding it and tail latency soars.",
        headline_zh: "慢节点故障：它照常发送心跳，轮询就照常给它任务，尾部延迟随之飙升。",
    },
    Entry {
        key: "bursts",
        title_zh: "突发到达",
        summary_zh: "任务成批到达，每批持续约 5 秒，批与批之间没有任务。长期来看，节点的处理能力是所需的两倍，任务仍要等待几秒；如果均匀到达，几乎不用等待。",
        headline_en: "Bursty arrivals: the workers are idle about half of the time, and yet tasks wait for seconds.",
        headline_zh: "突发到达：节点约有一半时间空闲，任务却仍要等上好几秒。",
    },
    Entry {
        key: "day-and-night",
        title_zh: "昼夜变化的负载",
        summary_zh: "到达速率以两分钟为一天起伏，从平均值的十分之一到接近两倍。“正午”到达的任务超过处理能力，“傍晚”用来处理积压。",
        headline_en: "Diurnal load: at noon more arrives than the workers can do, and the backlog lasts into the evening.",
        headline_zh: "昼夜变化的负载：正午到达的任务超过处理能力，积压要到傍晚才消化完。",
    },
];
