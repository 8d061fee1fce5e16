//! Strings for acting on the cluster picture: the buttons of its cards, and partitions.

texts! {
    CardPause: "Pause", "暂停";
    CardTimeOut: "Time out", "触发超时";
    CardDelay: "Delay", "延迟";
    PartitionThese: "Partition these", "隔离所选节点";
    MarkedNodes: "Marked: {0}", "已选：{0}";
    StrokeMissed: "Draw the line right across the ring, with nodes on both sides.", "请画一条贯穿整个环的线，让两侧都有节点。";
}
