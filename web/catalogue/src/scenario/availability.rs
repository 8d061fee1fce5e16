//! The built-in scenarios in the group "High availability".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "cold-standby",
        title_zh: "主机加一台冷备",
        summary_zh: "一个平均每百小时故障一次的服务，运行一年。备机启动要十分钟，最多会缺一小时的写入。",
        headline_en: "Cold standby: the spare needs ten minutes to take over, and lacks up to an hour of writes.",
        headline_zh: "冷备：备机要十分钟才能接管，最多丢失一小时的写入。",
    },
    Entry {
        key: "shared-spares",
        title_zh: "四台共用两台备机",
        summary_zh: "需要四台同时工作，另有两台温备和一个维修组。每次接管期间，以及第三台也坏掉时，服务都会中断。",
        headline_en: "N+M redundancy: four units share two warm spares, and the service is down for each takeover or a third failure.",
        headline_zh: "N+M 冗余：四台共用两台温备机，每次切换期间或三台同时故障时服务中断。",
    },
    Entry {
        key: "common-cause",
        title_zh: "备机挡不住共因故障",
        summary_zh: "主机有两台热备，可是每十次故障就有一次三台同时倒下。这定下了停机时间的下限，再加备机也无济于事。",
        headline_en: "Common-cause failure: one failure in ten hits the primary and both spares, and more spares would not help.",
        headline_zh: "共因故障：十次故障里有一次同时击中主机和两台备机，再加备机也无济于事。",
    },
    Entry {
        key: "three-zones",
        title_zh: "三个可用区多活",
        summary_zh: "六台机器分布在三个可用区同时服务，至少需要三台。整个可用区失效，服务也不会中断。",
        headline_en: "Active-active in three availability zones: three of six units are enough, so a whole zone can fail.",
        headline_zh: "三个可用区多活：六台中有三台就够用，整个可用区故障也不中断服务。",
    },
];
