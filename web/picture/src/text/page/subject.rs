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
    Picture: "Picture", "示意图";
    ShowCluster: "Whole cluster", "整个集群";
    ShowPicture: "Back to the picture", "回到示意图";
    KnobReruns: "Runs the same seed again", "用同一个种子重新运行";
    KnobOwn: "as written", "原设定";
    PictureMore: "+{0} more", "另有 {0} 个";
    }
}
