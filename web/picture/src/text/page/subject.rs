//! The pictures of subjects: what they share, and a file for each.

#[macro_use]
mod queue;
#[macro_use]
mod balance;
#[macro_use]
mod ring;
#[macro_use]
mod packing;
#[macro_use]
mod job;
#[macro_use]
mod autoscale;
#[macro_use]
mod requests;
#[macro_use]
mod detector;
#[macro_use]
mod paxos;
#[macro_use]
mod logs;

sections! { $ subject:
    {
    ShowCluster: "Whole cluster", "整个集群";
    Picture: "Picture", "示意图";
    SwitchStage: "Switch between picture and whole cluster", "在示意图和整个集群之间切换";
    NoPicture: "This scenario is about the whole cluster.", "这个场景讲的就是整个集群。";
    AlwaysCluster: "Begin with the whole cluster", "默认显示整个集群";
    KnobTurned: "{0}, with this setting changed: {1}, {2}.", "{0}，改动了一项设定：{1}，{2}。";
    KnobReruns: "Runs the same seed again", "用同一个种子重新运行";
    KnobOwn: "as written", "原设定";
    PictureMore: "+{0} more", "另有 {0} 个";
    }
}
