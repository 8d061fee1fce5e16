//! Strings for the cluster picture's headings and its ring of control nodes.

texts! {
    RingClientsHeading: "Clients", "客户端";
    RingGatewayHeading: "Gateway", "网关";
    RingHeading: "Control nodes", "控制节点";
    RingHintClick: "Click a node, message or wire.", "点击节点、消息或连线。";
    RingHintDraw: "Draw a line to split the ring.", "画一条线，制造网络分区。";

    // The words in and beside a node.
    RingTerm: "term {0}", "任期 {0}";
    RingTimeoutIn: "timeout in {0} s", "{0} 秒后超时";
    RingLeaseLeft: "lease: {0} s left", "租约剩余 {0} 秒";
    RingVotedFor: "voted for {0}", "已投票给 {0}";
    RingVoteCount: "{0} of {1} votes", "得票 {0}/{1}";
    RingSupportCount: "{0} of {1} agree", "{0}/{1} 同意";
    RingSameTermAs: "same term as {0}", "与 {0} 同一任期";
    RingRead: "read: {0}", "读取：{0}";
    RingUnawareOfTerm: "has not heard of term {0}", "尚不知道任期 {0}";
    RingWithoutMajority: "without a majority", "联系不上多数节点";
    RingNotAMember: "not a member", "不是成员";
    RingDiskFull: "disk full", "磁盘已满";

    // Wires and partitions.
    RingCutWire: "Cut this wire", "切断这条链路";
    RingMendWire: "Reconnect", "恢复这条链路";
    RingCutWireBetween: "Cut the wire between {0} and {1}", "切断 {0} 与 {1} 之间的链路";
    RingMendWireBetween: "Reconnect {0} and {1}", "恢复 {0} 与 {1} 之间的链路";
    RingHealShort: "Heal", "恢复";
    RingHealPartition: "Heal partition", "消除分区";
}
