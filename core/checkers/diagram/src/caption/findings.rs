//! Sentences that explain violations of the weaker consistency models, of fencing and of
//! transaction isolation.

use crate::Language;
use crate::labels::{OperationLabels, key_name};
use switchyard_history::transactions::WriteEvidence;
use switchyard_history::verdict::{Anomaly, Dependency, Edge, Finding};
use switchyard_text::{count_with_noun, translate};

/// The maximum number of steps of a cycle that are described.
const STEPS_MAX: usize = 8;

/// Returns the findings without repeated cycles. One cycle can exhibit several anomalies, of which
/// only the first, most specific one is kept.
pub(super) fn distinct(findings: &[Finding]) -> impl Iterator<Item = &Finding> {
    let repeats = |finding: &Finding, earlier: &Finding| match (finding, earlier) {
        (Finding::Anomaly { edges, .. }, Finding::Anomaly { edges: earlier_edges, .. }) => {
            edges.len() == earlier_edges.len()
                && edges.iter().take(STEPS_MAX).all(|edge| earlier_edges.contains(edge))
        }
        _ => false,
    };
    let is_new = move |&(index, finding): &(usize, &Finding)| {
        !findings[..index].iter().any(|earlier| repeats(finding, earlier))
    };
    findings.iter().enumerate().filter(is_new).map(|(_, finding)| finding)
}

/// Returns a clause that describes `finding`, for the caption's headline.
pub(super) fn headline(labels: &OperationLabels, finding: &Finding) -> String {
    let language = labels.language;
    match *finding {
        Finding::ThinAir { read } => {
            let read = labels.label_with_client(read);
            translate!(
                language,
                "{read} returns a value that had not been written",
                "{read}返回了尚未写入的值"
            )
        }
        Finding::Missed { read, missed } => {
            let read = labels.label_with_client(read);
            let missed = labels.label_with_client(missed);
            translate!(language, "{read} misses {missed}", "{read}漏掉了 {missed}")
        }
        Finding::Reordered { earlier, later } => {
            let earlier = labels.label_with_client(earlier);
            let later = labels.label_with_client(later);
            translate!(
                language,
                "the store puts {later} before {earlier}",
                "存储把 {later}排在了 {earlier}之前"
            )
        }
        Finding::Circle { ref operations } => {
            let length = operations.len();
            translate!(
                language,
                "{length} operations have to precede one another in a cycle",
                "{length} 个操作的先后关系构成环"
            )
        }
        Finding::Stale { read, versions, .. } => {
            let read = labels.label_with_client(read);
            let behind = count_with_noun(versions, "version");
            translate!(language, "{read} is {behind} behind", "{read}落后了 {versions} 个版本")
        }
        Finding::TokenNotHigher { earlier, later } => {
            let earlier = labels.client_name(earlier);
            let later = labels.client_name(later);
            translate!(
                language,
                "{later} gets no higher token than {earlier} had",
                "{later} 得到的令牌不比 {earlier} 此前的大"
            )
        }
        Finding::NotFenced { write, token, newer, highest } => {
            let late = labels.client_name(write);
            let newer = labels.client_name(newer);
            translate!(
                language,
                "{late} writes with token {token} after {newer} has written with token {highest}",
                "{newer} 已用令牌 {highest} 写入，{late} 随后仍用令牌 {token} 写入"
            )
        }
        Finding::Anomaly { anomaly, .. } => {
            let (name, _) = describe_real_time_cycle(finding, language)
                .unwrap_or_else(|| describe_anomaly(anomaly, language));
            name
        }
    }
}

/// Returns (question, answer) pairs that explain `finding`.
pub(super) fn reasons(labels: &OperationLabels, finding: &Finding) -> Vec<(String, String)> {
    let language = labels.language;
    let reason = match *finding {
        Finding::ThinAir { read } => {
            let read = labels.label_with_client(read);
            let answer = translate!(
                language,
                "No write that can precede {read} has it.",
                "可能先于 {read}的写都没有这个值。"
            );
            (translate!(language, "Where is the value from?", "这个值从何而来？"), answer)
        }
        Finding::Missed { read, missed } => {
            let read = labels.label_with_client(read);
            let missed = labels.label_with_client(missed);
            let answer = translate!(
                language,
                "No: {read} must see {missed}, but returns an older value.",
                "不可以：{read}必须看到 {missed}，却返回了更旧的值。"
            );
            (translate!(language, "May the read lag?", "这次读可以滞后吗？"), answer)
        }
        Finding::Reordered { earlier, later } => {
            let client = labels.client_name(later);
            let earlier = labels.label_with_client(earlier);
            let later = labels.label_with_client(later);
            let answer = translate!(
                language,
                "No: {client} knew of {earlier} when it called {later}.",
                "不是：{client} 在调用 {later}时已经知道 {earlier}。"
            );
            (translate!(language, "Are the writes concurrent?", "这两次写是并发的吗？"), answer)
        }
        Finding::Circle { ref operations } => {
            let names =
                operations.iter().take(STEPS_MAX).map(|&index| labels.label_with_client(index));
            let mut names: Vec<_> = names.collect();
            if operations.len() > STEPS_MAX {
                names.push("…".to_owned());
            }
            let names = names.join(&translate!(language, "; ", "、"));
            let answer = translate!(
                language,
                "None: each of these has to precede the next, and the last the first: {names}.",
                "没有：{names}，每一个都必须先于下一个，而最后一个又必须先于第一个。"
            );
            (translate!(language, "Which comes first?", "有最先发生的操作吗？"), answer)
        }
        Finding::Stale { missed, behind, .. } => {
            let missed = labels.label_with_client(missed);
            let behind = labels.time_format.duration(behind);
            let answer = translate!(
                language,
                "The read began {behind} after the answer to {missed}.",
                "{missed}得到应答后过了 {behind}，这次读才开始。"
            );
            (translate!(language, "How long behind?", "落后了多久？"), answer)
        }
        Finding::TokenNotHigher { earlier, later } => {
            let earlier = labels.label_with_client(earlier);
            let later = labels.label_with_client(later);
            let answer = translate!(
                language,
                "Tokens do not show the resource that {later} is newer than {earlier}.",
                "资源无法凭令牌看出 {later}晚于 {earlier}。"
            );
            (translate!(language, "Why must tokens rise?", "令牌为何必须递增？"), answer)
        }
        Finding::NotFenced { write, newer, highest, .. } => {
            let write = labels.label_with_client(write);
            let newer = labels.label_with_client(newer);
            let answer = translate!(
                language,
                "The resource had seen token {highest} with {newer}, so it had to refuse {write}.",
                "资源已从 {newer}见到令牌 {highest}，本应拒绝 {write}。"
            );
            (translate!(language, "What should have happened?", "本应如何？"), answer)
        }
        Finding::Anomaly { anomaly, ref edges } => {
            let (name, sentence) = describe_real_time_cycle(finding, language)
                .unwrap_or_else(|| describe_anomaly(anomaly, language));
            let head = (translate!(language, "Why {name}?", "为何是{name}？"), sentence);
            let edges = &edges[..edges.len().min(STEPS_MAX)];
            let real_time_reasons = finding
                .real_time_edges()
                .into_iter()
                .take(STEPS_MAX)
                .map(|step| explain_real_time_step(labels, step));
            return [head]
                .into_iter()
                .chain(edges.iter().map(|step| explain_edge(labels, step, edges)))
                .chain(real_time_reasons)
                .collect();
        }
    };
    vec![reason]
}

/// Returns a question and an answer that explain one dependency of a cycle. A transaction is named
/// after its client, unless that client has another transaction in the cycle.
fn explain_edge(labels: &OperationLabels, edge: &Edge, cycle: &[Edge]) -> (String, String) {
    let language = labels.language;
    let key = key_name(&edge.key);
    let name = |index: usize| {
        let is_sibling = |other: usize| {
            other != index && labels.operation(other).client == labels.operation(index).client
        };
        let client = labels.client_name(index);
        if cycle.iter().any(|edge| is_sibling(edge.from) || is_sibling(edge.to)) {
            labels.label_with_client(index)
        } else {
            translate!(language, "{client}'s transaction", "{client} 的事务")
        }
    };
    let from = name(edge.from);
    let to = name(edge.to);

    let (first, second) = match (labels.client_name(edge.from), labels.client_name(edge.to)) {
        (first, second) if first == second => (from.clone(), to.clone()),
        clients => clients,
    };
    let order_question =
        translate!(language, "Why {first} before {second}?", "为何 {first} 先于 {second}？");
    let location_question = translate!(language, "Where?", "发生在哪里？");

    match edge.dependency {
        _ if edge.from == edge.to => (
            location_question,
            translate!(language, "In {from}, on {key}.", "在 {from}中，键为 {key}。"),
        ),
        Dependency::Rr => (
            location_question,
            translate!(
                language,
                "In {from} and {to}, on {key}.",
                "在 {from}和 {to}中，键为 {key}。"
            ),
        ),
        Dependency::Ww => (order_question, write_evidence(labels, edge, &from, &to)),
        Dependency::Wr => (
            order_question,
            translate!(
                language,
                "wr: {from} writes {key}, and {to} reads that.",
                "wr：{from}写入的 {key} 被 {to}读到。"
            ),
        ),
        Dependency::Rw => (
            order_question,
            translate!(
                language,
                "rw: {from} reads {key} and misses a write of {to}.",
                "rw：{from}读 {key} 时没有看到 {to}的写。"
            ),
        ),
    }
}

/// Describes the observation behind a write-write (ww) dependency between the transactions named
/// `from` and `to`.
fn write_evidence(labels: &OperationLabels, edge: &Edge, from: &str, to: &str) -> String {
    let language = labels.language;
    let key = key_name(&edge.key);
    match WriteEvidence::find(labels.history, edge) {
        WriteEvidence::ListOrder { .. } => translate!(
            language,
            "ww: a read of {key} has an item of {from} before one of {to}.",
            "ww：在读到的 {key} 中，{from}追加的元素排在 {to}追加的元素之前。"
        ),
        WriteEvidence::MissingItem { item, .. } => translate!(
            language,
            "ww: a read of {key} has an item of {from}, but lacks the {item} of {to}.",
            "ww：读到的 {key} 含有 {from}追加的元素，却没有 {to}追加的 {item}。"
        ),
        WriteEvidence::Overwritten => translate!(
            language,
            "ww: {from} writes {key}, and {to} overwrites it.",
            "ww：{from}写入的 {key} 被 {to}覆盖。"
        ),
        WriteEvidence::SameRead => translate!(
            language,
            "ww: {from} and {to} read the same value of {key}, and both write it.",
            "ww：{from}和 {to}读到的 {key} 相同，随后都写了它。"
        ),
        WriteEvidence::RealTime => translate!(
            language,
            "ww: both write {key}, and {from} is answered before {to} is called.",
            "ww：两者都写了 {key}，且 {from}得到应答之后，{to}才被调用。"
        ),
        WriteEvidence::Unobserved => {
            translate!(
                language,
                "ww: {from} and {to} both write {key}.",
                "ww：{from}和 {to}都写了 {key}。"
            )
        }
    }
}

fn explain_real_time_step(
    labels: &OperationLabels,
    (earlier, later): (usize, usize),
) -> (String, String) {
    let language = labels.language;
    let earlier = labels.label_with_client(earlier);
    let later = labels.label_with_client(later);
    let answer = translate!(
        language,
        "Real time: it is answered before the other is called.",
        "真实时间：前者得到应答之后，后者才被调用。"
    );
    (translate!(language, "Why {earlier} before {later}?", "为何 {earlier}先于 {later}？"), answer)
}

/// Returns the name and description of `finding`, if it is a cycle that includes real-time edges.
fn describe_real_time_cycle(finding: &Finding, language: Language) -> Option<(String, String)> {
    if finding.real_time_edges().is_empty() {
        return None;
    }

    // The anomaly's name in Elle, Jepsen's transaction checker.
    let name = finding.elle_name()?;
    let sentence = translate!(
        language,
        "Dependencies and real time together put the transactions in a cycle.",
        "依赖关系与真实时间的先后合在一起，使这些事务构成环。"
    );
    Some((
        translate!(language, "a cycle with real time ({name})", "含真实时间的环（{name}）"),
        sentence,
    ))
}

/// Returns the name and a one-sentence description of `anomaly`.
fn describe_anomaly(anomaly: Anomaly, language: Language) -> (String, String) {
    let [en, zh] = match anomaly {
        Anomaly::G0 => [
            (
                "a dirty write (G0)",
                "No order of the transactions explains what became of their writes.",
            ),
            ("脏写（G0）", "无论这些事务按什么顺序执行，都无法解释写入的结果。"),
        ],
        Anomaly::G1a => [
            ("an aborted read (G1a)", "A transaction reads a write of one that failed."),
            ("读到已中止的写（G1a）", "一个事务读到了失败事务写入的值。"),
        ],
        Anomaly::G1b => [
            (
                "an intermediate read (G1b)",
                "A transaction reads a value that its writer replaced before it committed.",
            ),
            ("读到中间值（G1b）", "一个事务读到的值，在写入它的事务提交之前已被替换。"),
        ],
        Anomaly::G1c => [
            (
                "circular information flow (G1c)",
                "Transactions depend on one another's writes in a cycle.",
            ),
            ("循环信息流（G1c）", "事务相互依赖对方的写，构成环。"),
        ],
        Anomaly::IncompatibleOrder => [
            (
                "an incompatible order",
                "Of two reads of one list, neither is a prefix of the other, or a read lacks or reorders a transaction's appends.",
            ),
            (
                "顺序不相容",
                "对同一列表的两次读互不为前缀，或者某次读到的列表与一个事务的追加顺序不符。",
            ),
        ],
        Anomaly::Duplicate => [
            ("a duplicate", "An item that was appended once is in its list twice."),
            ("元素重复", "只追加过一次的元素在列表中出现了两次。"),
        ],
        Anomaly::Internal => [
            (
                "an internal inconsistency",
                "A transaction reads something other than what it has written.",
            ),
            ("事务内部不一致", "事务读到的值与它自己的写相矛盾。"),
        ],
        Anomaly::LostUpdate => [
            (
                "a lost update",
                "A transaction reads and writes a key without seeing another's change to it.",
            ),
            ("丢失更新", "事务读写了一个键，却没有看到另一事务对它的修改。"),
        ],
        Anomaly::GSingle => [
            (
                "read skew (G-single)",
                "A transaction depends on another, and yet misses one of its writes.",
            ),
            ("读偏斜（G-single）", "一个事务依赖另一个事务，却漏掉了它的某次写。"),
        ],
        Anomaly::GNonadjacent => [
            (
                "a long fork (G-nonadjacent)",
                "Transactions see the same writes in different orders.",
            ),
            ("长分叉（G-nonadjacent）", "不同事务以不同的顺序看到同一批写。"),
        ],
        Anomaly::WriteSkew => [
            (
                "write skew",
                "Two transactions each change a key that the other has read, so each has to come first.",
            ),
            ("写偏斜", "两个事务各自修改了对方读过的键，因此都必须排在对方之前。"),
        ],
        Anomaly::G2 => [
            (
                "a cycle of anti-dependencies (G2)",
                "Each transaction has to precede the next, and the last the first.",
            ),
            ("反依赖环（G2）", "每个事务都必须先于下一个，而最后一个又必须先于第一个。"),
        ],
    };

    let (name, sentence) = if language == Language::En { en } else { zh };
    (name.to_owned(), sentence.to_owned())
}
