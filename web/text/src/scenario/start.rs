//! The built-in scenarios in the group "Start here".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[Entry {
    key: "playground",
    title_zh: "五个控制节点，八个工作节点",
    summary_zh: "八个工作节点运行网页请求、紧急请求和批处理作业，紧急请求优先；五个控制节点共同保存账本。第 8 秒一个工作节点宕机，第 20 秒领导者宕机，任务一个也不丢。之后一个节点变慢，又有大批作业同时到达。",
    headline_en: "A Raft cluster at work: when its leader crashes, the others elect a new one, and no task is lost.",
    headline_zh: "Raft 集群正在运行：领导者宕机后，其余节点选出新的领导者，任务不会丢失。",
}];
