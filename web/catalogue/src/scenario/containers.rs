//! The built-in scenarios in the group "Containers".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "start-order",
        title_zh: "启动顺序与健康检查",
        summary_zh: "五个服务互相依赖。数据库启动 4 秒后才能提供服务，只有健康检查看得出来：迁移任务等待数据库健康，API 等待迁移完成，而对缓存只要求已启动。第 45 秒按相反的次序全部停止。",
        headline_en: "Startup order: a service that has started is not yet healthy, so its dependants wait for its health check.",
        headline_zh: "启动顺序：服务已启动不等于健康，依赖它的服务要等健康检查通过。",
    },
    Entry {
        key: "crash-loop",
        title_zh: "崩溃循环",
        summary_zh: "一个工作进程每次启动 2 秒后出错退出。节点先等 10 秒再重启，之后依次等待 20、40、80、160 秒，最后每次 300 秒，使有缺陷的程序不会一直占用节点。另一个服务挂起了一次，只有健康检查能发现，并将其重启。第 20 分钟换上修正后的镜像，循环结束。",
        headline_en: "Crash loop backoff: a container that keeps failing is restarted after ever longer delays, up to 300 s.",
        headline_zh: "崩溃循环退避：容器反复崩溃，重启前的等待逐次加倍，最长 300 秒。",
    },
    Entry {
        key: "rolling-update",
        title_zh: "滚动更新途中领导者宕机",
        summary_zh: "十个容器更新到新镜像：不计正在停止的，最多同时多出三个，就绪的始终不少于八个。更新途中控制平面的领导者宕机，新的领导者从中断处继续。之后发布了一个有缺陷的镜像：它的容器始终不能就绪，旧容器因此保留，直到更新被撤回。",
        headline_en: "Rolling update: containers are replaced a few at a time, through a crash of the leader and a broken image.",
        headline_zh: "滚动更新：容器分批替换，途中领导者宕机、镜像损坏，服务都不中断。",
    },
    Entry {
        key: "drain-blocked",
        title_zh: "排空受到干扰预算限制",
        summary_zh: "要排空两个节点。商店服务的容器逐个迁移，因为干扰预算允许缺少一个。数据库要求三个副本中的 67% 保持就绪，向上取整就是全部三个：它的容器不能驱逐，排空只好等待。第 40 秒增加第四个副本，排空得以继续。",
        headline_en: "Pod disruption budget: a node cannot be drained while that would leave too few of a service's replicas ready.",
        headline_zh: "Pod 干扰预算：只要驱逐会让就绪副本不够数，节点就无法排空。",
    },
];
