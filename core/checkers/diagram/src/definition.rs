//! The name and the definition of each consistency model.
//!
//! Sources: Herlihy and Wing 1990; Lamport 1979; Bouajjani et al. 2017 for the three meanings of
//! causal; Terry et al. 1994 for sessions; Adya 1999 for isolation.

use crate::{Text, text};
use switchyard_history::causal::CausalVariant;
use switchyard_history::session::Guarantee;
use switchyard_history::transactions::Isolation;
use switchyard_history::{Consistency, Criterion};

/// Returns the name of a consistency model and the sentence that defines it.
pub fn consistency_definition(consistency: Consistency) -> (Text, Text) {
    match consistency {
        Consistency::Linearizable => (
            text!("Linearizability", "线性一致性"),
            text!(
                "One order of all operations explains every answer, and puts a before b whenever a was answered before b was called.",
                "存在一个能解释所有应答的全序，并且只要 a 在 b 调用之前已得到应答，a 就排在 b 之前。"
            ),
        ),
        Consistency::Sequential => (
            text!("Sequential consistency", "顺序一致性"),
            text!(
                "One order of all operations, on all keys, explains every answer and keeps each client's own order.",
                "所有键上的操作存在一个全序，它能解释所有应答，并保持每个客户端自己的操作顺序。"
            ),
        ),
        Consistency::Causal(CausalVariant::Weak) => (
            text!("Causal consistency", "因果一致性"),
            text!(
                "Each read is explained by some order of its causal past in which causes precede their effects.",
                "每次读都能由其因果历史的某个先因后果的顺序来解释。"
            ),
        ),
        Consistency::Causal(CausalVariant::Convergent) => (
            text!("Causal convergence", "因果收敛"),
            text!(
                "Each read returns the last write of its causal past, by one order that all clients share and in which causes precede their effects.",
                "所有客户端共用一个先因后果的顺序，每次读都返回其因果历史中按此顺序最后的写。"
            ),
        ),
        Consistency::Causal(CausalVariant::Memory) => (
            text!("Causal memory", "因果内存"),
            text!(
                "Each client has one order of its own, in which causes precede their effects, that explains all of its reads.",
                "每个客户端各有一个先因后果的顺序，能同时解释它的所有读。"
            ),
        ),
        Consistency::Session(guarantees) => session_definition(guarantees),
        Consistency::BoundedStaleness => (
            text!("Bounded staleness", "有界陈旧性"),
            text!(
                "Of the writes answered before it began, a read misses at most a given number, or none for longer than a given time.",
                "对于读开始之前已得到应答的写，读错过的个数或落后的时间不超过给定的上限。"
            ),
        ),
        Consistency::Fencing => (
            text!("Fencing", "防护令牌"),
            text!(
                "Each grant of a lock has a higher token than those before it, and no write is accepted after one with a higher token.",
                "锁每次授予的令牌都大于此前的令牌，且资源接受了某个令牌的写之后，不再接受令牌更小的写。"
            ),
        ),
        Consistency::Isolation(Isolation::ReadCommitted) => (
            text!("Read committed", "读已提交"),
            text!(
                "Transactions read only the final writes of committed ones, and no cycle arises from overwriting or reading one another's writes.",
                "事务只读到已提交事务最终写入的值，且事务之间的写写依赖和写读依赖不构成环。"
            ),
        ),
        Consistency::Isolation(Isolation::Snapshot) => (
            text!("Snapshot isolation", "快照隔离"),
            text!(
                "Each transaction reads from one snapshot of committed writes, and of two concurrent ones that write the same key at most one commits.",
                "每个事务都从已提交数据的同一个快照中读取；写同一个键的两个并发事务至多有一个提交。"
            ),
        ),
        Consistency::Isolation(Isolation::Serializable) => (
            text!("Serializability", "可串行化"),
            text!(
                "The committed transactions read and write what they would if they ran one at a time, in some order.",
                "已提交事务的读写结果，与它们按某个顺序逐个执行的结果相同。"
            ),
        ),
    }
}

/// Returns the name and the defining sentence of any model in [`Criterion::all`].
pub fn criterion_definition(criterion: Criterion) -> (Text, Text) {
    match criterion {
        Criterion::ReadUncommitted => (
            text!("Read uncommitted", "读未提交"),
            text!(
                "Transactions may read uncommitted writes, but no cycle arises from overwriting one another's writes.",
                "事务可以读到未提交的写，但事务之间的写写依赖不构成环。"
            ),
        ),
        Criterion::StrictSerializable => (
            text!("Strict serializability", "严格可串行化"),
            text!(
                "The committed transactions have a serial order that puts a before b whenever a ended before b began.",
                "已提交的事务存在一个串行顺序，并且只要 a 在 b 开始之前已经结束，a 就排在 b 之前。"
            ),
        ),
        _ => consistency_definition(criterion.consistency()),
    }
}

fn session_definition(guarantees: &[Guarantee]) -> (Text, Text) {
    match guarantees {
        [] => (
            text!("Eventual consistency", "最终一致性"),
            text!(
                "Once the writes have ended and all faults have healed, all replicas converge. Single reads have no guarantee.",
                "写入结束且故障全部恢复之后，所有副本终将一致；对单次应答不作任何保证。"
            ),
        ),
        [Guarantee::ReadYourWrites] => (
            text!("Read your writes", "读己之写"),
            text!(
                "The writes that a read sees include all earlier writes of its own client.",
                "一次读所见的写，包含同一客户端此前的所有写。"
            ),
        ),
        [Guarantee::MonotonicReads] => (
            text!("Monotonic reads", "单调读"),
            text!(
                "The writes that a read sees include all that earlier reads of its client saw.",
                "一次读所见的写，包含同一客户端此前的读所见过的所有写。"
            ),
        ),
        [Guarantee::MonotonicWrites] => (
            text!("Monotonic writes", "单调写"),
            text!(
                "A write is seen only together with the earlier writes of its client, and the store orders it after them.",
                "一次写只会与同一客户端此前的写一同被看到，且在存储中排在它们之后。"
            ),
        ),
        [Guarantee::WritesFollowReads] => (
            text!("Writes follow reads", "写跟随读"),
            text!(
                "A write is seen only together with the writes that its client had read, and the store orders it after them.",
                "一次写只会与其客户端此前读到的写一同被看到，且在存储中排在它们之后。"
            ),
        ),
        _ => (
            text!("Session consistency", "会话一致性"),
            text!(
                "Each read sees one set of writes that satisfies read your writes, monotonic reads, monotonic writes and writes follow reads at once.",
                "每次读所见的写构成一个集合，同时满足读己之写、单调读、单调写和写跟随读。"
            ),
        ),
    }
}
