//! The built-in scenarios in the group "Queueing".

use super::Entry;

pub(super) const ENTRIES: &[Entry] = &[
    Entry {
        key: "single-queue",
        title_zh: "M/M/1 队列，负载 0.8",
        summary_zh: "一个节点，泊松到达，服务时间服从指数分布，利用率五分之四。理论值：系统中平均 4 个任务，平均周转时间 5 秒。可以观察要运行多久才接近理论值。",
        headline_en: "M/M/1 queue at 80 % load: in the long run, 1 s of work takes 5 s from arrival to completion.",
        headline_zh: "M/M/1 队列，负载 80%：长期来看，1 秒的任务从到达到完成平均要 5 秒。",
    },
    Entry {
        key: "one-queue-for-sixteen",
        title_zh: "十六个节点共用一个队列",
        summary_zh: "十六个节点共用一个中央队列，利用率五分之四。空闲的节点取走下一个任务，几乎没有任务等待。",
        headline_en: "M/M/16 queue: 16 workers share one queue, so at 80 % load most tasks do not wait at all.",
        headline_zh: "M/M/16 队列：16 个节点共用一个队列，负载 80% 时多数任务不用等待。",
    },
    Entry {
        key: "sixteen-queues",
        title_zh: "随机负载均衡",
        summary_zh: "十六个节点，负载 80%。任务一到达就随机分给一个节点，在它的队列里等待，即使其他节点空闲。周转时间是共用一个队列时的四到五倍。",
        headline_en: "Random load balancing: with a queue for each of 16 workers, tasks wait at one while others are idle.",
        headline_zh: "随机负载均衡：16 个节点各有一个队列，有的排着长队，有的却空闲。",
    },
    Entry {
        key: "fast-and-slow-round-robin",
        title_zh: "快慢节点，轮询",
        summary_zh: "两个节点快，四个节点慢，轮询给每个节点同样多的任务。慢节点处理不完，队列不断增长，而快节点空闲。",
        headline_en: "Round robin on unequal workers: all get as many tasks, so slow ones fall behind while fast ones idle.",
        headline_zh: "快慢节点上的轮询：各节点分到的任务一样多，慢节点越积越多，快节点却常常空闲。",
    },
    Entry {
        key: "fast-and-slow-greedy",
        title_zh: "快慢节点，贪心",
        summary_zh: "两个快节点，四个慢节点，每个任务都分给能使它最早完成的节点，即同时考虑节点的积压和速度。没有节点过载。",
        headline_en: "Greedy load balancing: each task goes to the worker expected to finish it first, so none is overloaded.",
        headline_zh: "贪心负载均衡：任务分给预计最早完成它的节点，没有节点过载。",
    },
    Entry {
        key: "three-regions",
        title_zh: "三个区域的就近路由",
        summary_zh: "客户端在法兰克福、弗吉尼亚和新加坡，各地有两个工作节点，控制平面在法兰克福。任务分给离客户端最近的节点，所以最忙的区域得不到其他区域的帮助。",
        headline_en: "Geographic routing: each task goes to the nearest region, so the busiest region gets no help from the others.",
        headline_zh: "就近路由：任务总是分给最近的区域，最忙的区域得不到其他区域的帮助。",
    },
];
