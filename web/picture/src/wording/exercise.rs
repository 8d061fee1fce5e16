//! The task and the goals of each exercise, in both languages.

use crate::text::{Lang, Text};

/// The words of an exercise: English, then Chinese.
pub struct Words {
    key: &'static str,
    /// What runs: the scenario's own title may be about what the exercise leaves out.
    title: [&'static str; 2],
    task: [&'static str; 2],
    /// One for each sentence of the exercise: those of `reach`, of `never`, of `end`.
    goals: &'static [[&'static str; 2]],
}

impl Words {
    /// What runs.
    #[must_use]
    pub fn title(&self, lang: Lang) -> &'static str {
        self.title[usize::from(lang == Lang::Zh)]
    }

    /// What is to be done.
    #[must_use]
    pub fn task(&self, lang: Lang) -> &'static str {
        self.task[usize::from(lang == Lang::Zh)]
    }

    /// The goals.
    pub fn goals(&self, lang: Lang) -> impl ExactSizeIterator<Item = &'static str> {
        self.goals.iter().map(move |goal| goal[usize::from(lang == Lang::Zh)])
    }
}

/// The words of the exercise with this key.
#[must_use]
pub fn of(key: &str) -> Option<&'static Words> {
    WORDS.iter().find(|words| words.key == key)
}

const WORDS: &[Words] = &[
    Words {
        key: "queues",
        title: ["One worker, a task of 0.7 s each second", "一个工作节点，每秒到达一个 0.7 秒的任务"],
        task: [
            "A task arrives each second and takes 0.7 s. Pause the worker, and resume it in time: 10 tasks pile up, and the queue is empty before the run ends.",
            "每秒到达一个任务，每个任务需要 0.7 秒。暂停工作节点，再及时恢复它：让队列积到 10 个任务，并在运行结束前清空。",
        ],
        goals: &[
            ["10 or more tasks wait at the worker", "至少有 10 个任务在工作节点处等待"],
            ["After that the queue is empty and the worker is idle", "此后队列清空，工作节点空闲"],
            ["At the end of the run at least 58 tasks are done", "运行结束时至少完成 58 个任务"],
        ],
    },
    Words {
        key: "starvation",
        title: ["Urgent tasks overtake patient ones", "紧急任务不断插到不急的任务前面"],
        task: [
            "Short tasks keep overtaking the patient ones. Change the queue discipline once, so that no task waits too long.",
            "短任务不断插到不急的任务前面。更换一次排队规则，使任何任务都不会等得太久。",
        ],
        goals: &[
            ["No patient task waits 90 seconds", "没有不急的任务等待满 90 秒"],
            ["No urgent task waits 60 seconds", "没有紧急任务等待满 60 秒"],
        ],
    },
    Words {
        key: "choices",
        title: ["Sixteen workers, each task at a random one", "十六个工作节点，任务随机分配"],
        task: [
            "Tasks choose among sixteen workers at random. Choose another load balancer, and remove two workers without making tasks wait longer.",
            "任务随机选择十六个工作节点之一。换一种负载均衡算法，再移除两个工作节点，而不让任务等得更久。",
        ],
        goals: &[
            ["Two workers are out of service", "两个工作节点已移除"],
            ["At the end the mean time in the system is below 4 seconds", "结束时平均周转时间低于 4 秒"],
            ["At the end all 4000 tasks are done", "结束时 4000 个任务全部完成"],
        ],
    },
    Words {
        key: "packing",
        title: ["Small and large tasks on four nodes", "大小任务共用四个节点"],
        task: [
            "Tasks are spread over the nodes, and large ones find no room. Choose another placement rule once, early in the run.",
            "任务分散在各个节点上，大任务找不到足够的空间。在运行开始后不久，把放置规则换一次。",
        ],
        goals: &[["Large tasks wait less than half a second on average", "大任务的平均等待时间少于半秒"]],
    },
    Words {
        key: "log",
        title: ["Three control nodes, one log", "三个控制节点，同一份日志"],
        task: [
            "Let the follower n3 fall far behind and catch up again, while the cluster always has a leader.",
            "让跟随者 n3 远远落后，再赶上来，而集群始终有领导者。",
        ],
        goals: &[
            [
                "n1 knows of 120 committed entries while n3 knows of 40 at most",
                "n1 已知 120 条已提交的日志，而 n3 至多知道 40 条",
            ],
            ["n3 has caught up: it knows of 400 committed entries", "n3 已赶上：它知道 400 条已提交的日志"],
            ["After the first second there is always a leader", "第一秒之后始终有领导者"],
            ["At the end all 150 tasks are done", "结束时 150 个任务全部完成"],
        ],
    },
    Words {
        key: "election",
        title: ["Five control nodes without a leader", "五个尚无领导者的控制节点"],
        task: [
            "Cause a term without a leader: let several nodes campaign at the same moment, so that they split the votes.",
            "造出一个没有人当选的任期：让几个节点在同一时刻竞选，瓜分选票。",
        ],
        goals: &[
            ["Two nodes are candidates at the same time", "两个节点同时是候选人"],
            ["The second term has begun, and there is no leader", "第二个任期已开始，没有领导者"],
            ["One node leads, and there is no candidate", "有一个领导者，没有候选人"],
            ["At the end the cluster is in term 3", "结束时集群处于任期 3"],
            ["At the end only two leaders were elected", "结束时总共只选出过两个领导者"],
        ],
    },
    Words {
        key: "partition",
        title: ["Five control nodes, led by n1", "五个控制节点，由 n1 领导"],
        task: [
            "Cause two leaders at the same time, then one again. Two actions are enough.",
            "造出同时存在的两个领导者，然后回到一个。两次操作就够了。",
        ],
        goals: &[
            ["Two nodes lead at the same time", "两个节点同时是领导者"],
            ["Exactly one node leads again", "又只有一个领导者"],
            ["At the end all 150 tasks are done", "结束时 150 个任务全部完成"],
            ["No safety property was violated", "没有违反任何安全性质"],
        ],
    },
    Words {
        key: "once",
        title: ["Four workers and three control nodes, nothing has failed yet", "四个工作节点和三个控制节点，尚无故障"],
        task: [
            "Break a worker and the leader in one run, and still have every task done. Pause a worker long enough, and its task is reassigned.",
            "在一次运行中先后让工作节点和领导者出故障，而所有任务仍然完成。工作节点暂停得够久，它的任务就会交给别的节点。",
        ],
        goals: &[
            ["A task is reassigned to a second worker", "一个任务交给了另一个工作节点"],
            ["The late result of the first worker is refused", "第一个工作节点迟到的结果被拒绝"],
            ["There is no leader", "没有领导者"],
            ["A new leader is elected", "选出了新的领导者"],
            ["At the end every task that arrived is done", "结束时到达的任务全部完成"],
            ["At the end at least 94 tasks have arrived", "结束时至少到达 94 个任务"],
        ],
    },
];

/// What an input is called, by the name that scripts give it.
#[must_use]
pub fn label(name: &str) -> Option<Text> {
    Some(match name {
        "crash" => Text::Crash,
        "restart" => Text::Restart,
        "pause" => Text::Freeze,
        "resume" => Text::Resume,
        "timeout" => Text::TimeOut,
        "isolate" => Text::Isolate,
        "remove_node" => Text::Remove,
        "partition" => Text::Halves,
        "heal" => Text::HealAll,
        "set_queue" => Text::QueueDiscipline,
        "set_balance" => Text::Balancer,
        "set_place" => Text::PlacementRule,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::exercise::{EXERCISES, exercise};

    #[test]
    fn every_goal_of_every_exercise_has_its_sentence() {
        for (key, _) in EXERCISES {
            let (found, words) = (exercise(key).unwrap(), of(key).expect(key));
            assert_eq!(words.goals.len(), found.reach.len() + found.never.len() + found.end.len(), "{key}");
        }
        assert_eq!(WORDS.len(), EXERCISES.len());
    }
}
