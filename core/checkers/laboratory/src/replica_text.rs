//! Describes a replica's state in the words of its protocol.

use switchyard_consensus::{ControlPolicy, Datum, Details, ReplicaView, Role, Term, term_noun};
use switchyard_diagram::{Text, text};

/// Describes a replica's role, term, log and commit index.
pub(super) fn describe_replica(
    control: &ControlPolicy,
    name: &str,
    replica: &ReplicaView,
    details: Option<&Details>,
    log: &str,
) -> Text {
    let Text { en: role, zh: zh_role } = describe_role(control, replica.role, details);
    let Text { en, zh } = match details {
        Some(details) if control.key() == "paxos" => describe_open_instance(details),
        _ => describe_term(control, replica.current_term),
    };
    let commit = replica.commit_index;
    text!(
        "{name}: {role}, {en}, log [{log}], {commit} committed.",
        "{name}：{zh_role}，{zh}，日志 [{log}]，已提交 {commit} 条。"
    )
}

/// Names a replica's role. `Role` has the words of Raft, which do not fit every protocol.
pub(super) fn describe_role(
    control: &ControlPolicy,
    role: Role,
    details: Option<&Details>,
) -> Text {
    match details.map(|details| details.part) {
        Some("view service") => return text!("view service", "视图服务"),
        Some("spare") => return text!("spare", "备机"),
        Some("recovering") => return text!("recovering", "恢复中"),
        _ => {}
    }

    match (control.key(), role) {
        ("paxos", Role::Candidate) => text!("proposer", "提议者"),
        ("paxos", Role::Follower) => text!("acceptor", "接受者"),
        ("zab", Role::PreCandidate) => text!("looking for a leader", "正在寻找领导者"),
        ("zab", Role::Candidate) => text!("prospective leader", "准领导者"),
        ("vr", Role::PreCandidate | Role::Candidate) => text!("in a view change", "视图变更中"),
        ("primary_backup", Role::Candidate) => {
            text!("primary (not serving)", "主节点（未提供服务）")
        }
        (_, Role::Leader) => text!("leader", "领导者"),
        (_, Role::Candidate) => text!("candidate", "候选人"),
        (_, Role::PreCandidate) => text!("pre-candidate", "预候选人"),
        (_, Role::Follower) => text!("follower", "跟随者"),
    }
}

/// Describes a term using the protocol's own word for it, such as `ballot 1.3`.
pub(super) fn describe_term(control: &ControlPolicy, term: Term) -> Text {
    let en = term_noun(control);
    let translations =
        [("ballot", "提案号"), ("lock", "锁编号"), ("view", "视图"), ("epoch", "纪元")];
    let zh = translations.iter().find(|(english, _)| *english == en).map_or("任期", |(_, zh)| zh);
    let number = control.term_numbering().label(term);
    text!("{en} {number}", "{zh} {number}")
}

/// Describes the ballot that a Paxos acceptor has promised, and the proposal that it has accepted.
pub(super) fn describe_acceptor(promised: Option<&str>, accepted: Option<&str>) -> Text {
    let Text { en, zh } = match promised {
        Some(ballot) => text!("promised {ballot}", "已承诺 {ballot}"),
        None => text!("promised nothing", "尚未承诺"),
    };
    match accepted {
        Some(proposal) => text!("{en}, accepted {proposal}", "{zh}，已接受 {proposal}"),
        None => text!("{en}, accepted nothing", "{zh}，尚未接受"),
    }
}

/// Describes a Paxos acceptor in the first instance whose value it does not know.
fn describe_open_instance(details: &Details) -> Text {
    let field = |key: &str| match details
        .durable
        .iter()
        .chain(&details.volatile)
        .find(|(name, _)| *name == key)
    {
        Some((_, Datum::Text(value))) if value != "0" => Some(value.as_str()),
        _ => None,
    };

    let instance = field("decree").unwrap_or_default();
    let Text { en, zh } = describe_acceptor(field("promised"), field("accepted"));
    text!("{en} (instance {instance})", "{zh}（实例 {instance}）")
}
