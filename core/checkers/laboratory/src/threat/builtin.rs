//! The built-in scenarios of attacks on a cluster. The files are in `static/lab/scenarios/threat/`.

macro_rules! builtin {
    ($name:literal, $title:literal, $summary:literal) => {
        (
            $name,
            switchyard_base::static_text!("lab/scenarios/threat/", $name, ".yaml"),
            $title,
            $summary,
        )
    };
}

/// The built-in attack scenarios. Each tuple holds the name, the file's contents, and the Chinese
/// title and summary.
pub const BUILTINS: &[(&str, &str, &str, &str)] = &[
    builtin!(
        "replayed-submit",
        "重放攻击",
        "攻击者录下一条提交命令，再原样发送一次。其中的令牌仍然有效，于是任务运行了两次。加密链路和命令签名都带有序号，任何一种都能拒绝这份副本。"
    ),
    builtin!(
        "forged-heartbeat",
        "伪造已宕机节点的心跳",
        "w1 宕机后，攻击者继续以它的名义发送心跳，它的任务因此一直没有转到 w2。链路虽已加密，但没有证书时，可以用任何名字建立会话。"
    ),
    builtin!(
        "impersonated-client",
        "冒充客户端",
        "角色规定只有管理员才能更改调度策略。可是没有令牌时，攻击者只需报上管理员的名字。"
    ),
    builtin!(
        "eavesdropped-token",
        "被窃听的令牌",
        "持有者令牌只认令牌，不认人。攻击者从未加密的链路上读到令牌，随后取消了令牌主人的任务。"
    ),
    builtin!(
        "curious-neighbour",
        "窃听任务的输入",
        "攻击者与 w1 处在同一网络，只听不发。签名并不隐藏内容，任务的机密输入在发往工作节点的途中被它读到。"
    ),
    builtin!(
        "captured-worker",
        "被攻占的工作节点",
        "所有防御都已开启，但攻击者已进入 w2。它得知了在 w2 上运行的 B 的任务的输入，对 w1 上 A 的任务则一无所知。"
    ),
    builtin!(
        "stolen-token",
        "被盗的令牌排空了集群",
        "攻击者拿到了一个普通用户的令牌。没有角色授权时，凭它就能排空所有工作节点，B 的任务因此无处运行。"
    ),
    builtin!(
        "stolen-token-flood",
        "被盗的令牌占满了集群",
        "角色允许用户提交任务，于是攻击者用盗来的令牌占满所有工作节点。配额挡不住伪造，却能给 B 的任务留出位置。"
    ),
    builtin!(
        "altered-command",
        "被篡改的命令",
        "运维人员要排空 w1，攻击者却把命令改成了排空 w2。令牌只说明发送者是谁，不说明发送了什么；签名则两者都能保证。"
    ),
    builtin!(
        "edited-audit-log",
        "被改动的审计日志",
        "攻击者进入 n1，删掉了一条排空操作的记录。普通日志不会留下任何痕迹；换成哈希链，算出的哈希值就与审计方保存的不符。"
    ),
    builtin!(
        "rogue-voter",
        "投两次票的叛变控制节点",
        "所有防御都已开启。n1 和 n2 在同一任期竞选，被攻占的 n3 给双方各投一票，签名都有效。Raft 能容忍节点宕机，却不能容忍节点说谎。"
    ),
    builtin!(
        "expired-certificate",
        "过期的证书",
        "这里不需要攻击者。所有证书同时签发，也同时过期，节点互相拒绝，集群随之瘫痪。证书轮换会及时换发新证书。"
    ),
];
