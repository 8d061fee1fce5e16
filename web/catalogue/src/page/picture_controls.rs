//! Strings for acting on the cluster picture: the buttons of its cards, and partitions.

texts! {
    CardPause: "Pause", "暂停";
    CardTimeOut: "Time out", "触发超时";
    CardDelay: "Delay", "延迟";
    PartitionThese: "Partition these", "隔离所选节点";
    MarkedNodes: "Marked: {0}", "已选：{0}";
    GestureHintClick: "Click a node, message or wire, or draw a partition.", "点击节点、消息或连线，也可以画线制造分区。";
    GestureHintTap: "Tap a node, message or wire, or draw a partition.", "轻点节点、消息或连线，也可以画线制造分区。";
    StrokeMissed: "Draw the line right across the ring, with nodes on both sides.", "请画一条贯穿整个环的线，让两侧都有节点。";
}
