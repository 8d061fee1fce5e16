//! Expectations in words. The core has the English, which the command line prints, and this file
//! translates it.

use super::Lang;
use switchyard_api::expect::{ExpectationResult, ExpectationWording};
use switchyard_api::scenario::Bounds;
use switchyard_text::capitalised;

/// The label of each of the core's metrics, without a statistic before it or a name after it.
const LABELS: &[(&str, &str)] = &[
    ("makespan", "总完工时间"),
    ("throughput", "吞吐量"),
    ("utilisation", "利用率"),
    ("mean number of tasks in the system", "系统中的平均任务数"),
    ("mean number of waiting tasks", "平均等待任务数"),
    ("load balance (Jain's index)", "负载均衡度（Jain 指数）"),
    ("fairness (Jain's index)", "公平性（Jain 指数）"),
    ("missed deadlines", "逾期任务数"),
    ("cost", "成本"),
    ("cost of busy processors", "处理器忙碌部分的成本"),
    ("mean prediction error", "平均预测误差"),
    ("tasks arrived", "到达的任务数"),
    ("tasks completed", "完成的任务数"),
    ("tasks rejected", "被拒绝的任务数"),
    ("tasks requeued", "重新排队的任务数"),
    ("messages of outdated attempts refused", "因尝试过期而被拒的消息数"),
    ("keys remapped to another node", "改由其他节点负责的键数"),
    ("preemptions", "抢占次数"),
    ("preemptions and expired time slices", "抢占与时间片用完的次数"),
    ("response time", "响应时间"),
    ("waiting time", "等待时间"),
    ("turnaround time", "周转时间"),
    ("slowdown", "带权周转时间"),
    ("measured tasks completed", "计入统计的已完成任务数"),
    ("completed tasks with a deadline", "有截止时间的已完成任务数"),
    ("late tasks", "逾期完成的任务数"),
    ("maximum lateness", "最大逾期时间"),
    ("mean tardiness", "平均逾期时间"),
    ("weighted mean turnaround time", "加权平均周转时间"),
    ("Jain's index of slowdowns", "带权周转时间的 Jain 指数"),
    ("tasks finished", "完成的任务数"),
    ("containers desired", "期望的容器数"),
    ("containers that exist", "现有的容器数"),
    ("containers ready", "就绪的容器数"),
    ("containers completed", "已完成的容器数"),
    ("containers failed", "失败的容器数"),
    ("containers waiting for a node", "等待节点的容器数"),
    ("container restarts", "容器重启次数"),
    ("containers taken off failed or removed nodes", "因节点故障或移除而迁走的容器数"),
    ("containers evicted by a drain", "排空时被驱逐的容器数"),
    ("containers blocking a drain", "阻碍排空的容器数"),
    ("replicas desired", "期望的副本数"),
    ("replicas that exist", "现有的副本数"),
    ("replicas started", "已启动的副本数"),
    ("replicas ready", "就绪的副本数"),
    ("replicas completed", "已完成的副本数"),
    ("replicas failed", "失败的副本数"),
    ("replicas with the desired version", "已是期望版本的副本数"),
    ("desired version", "期望的版本"),
    ("time until all replicas were ready", "全部副本就绪所用的时间"),
    ("latest term", "最新任期"),
    ("leaders elected", "选出领导者的次数"),
    ("leader failovers", "领导者故障转移次数"),
    ("failover time", "故障转移时间"),
    ("assignments of old leaders refused", "旧领导者的分配被拒次数"),
    ("reads requested", "读请求数"),
    ("stale reads", "读到旧值的次数"),
    ("log entries committed", "已提交的日志条目数"),
    ("safety violations", "违反安全性的次数"),
    ("writes acknowledged", "已确认的写入数"),
    ("acknowledged writes lost", "确认后丢失的写入数"),
    ("longest outage", "最长中断时间"),
    ("total outage", "总中断时间"),
    ("messages per command", "每条命令的消息数"),
    ("disk writes per command", "每条命令的落盘次数"),
    ("round trips per command", "每条命令的往返次数"),
    ("write latency", "写入延迟"),
    ("requests begun", "发起的请求数"),
    ("requests answered in time", "按时响应的请求数"),
    ("requests failed", "失败的请求数"),
    ("attempts including retries", "尝试次数（含重试）"),
    ("goodput", "有效吞吐量"),
    ("success rate", "成功率"),
    ("attempts per request", "每个请求的尝试次数"),
    ("wasted work", "浪费的工作量"),
    ("time since the last outage", "距上次中断的时间"),
    ("degraded answers", "降级响应数"),
    ("share of degraded answers", "降级响应的比例"),
    ("latency without failures", "延迟（不含失败的请求）"),
    ("latency of all requests", "延迟（全部请求）"),
    ("latency", "延迟"),
    ("wait for a connection", "连接等待时间"),
    ("error rate", "错误率"),
    ("cache hits", "缓存命中次数"),
    ("cache misses", "缓存未命中次数"),
    ("cache hit ratio", "缓存命中率"),
    ("length of the backlog", "积压数量"),
    ("mean backlog", "平均积压数量"),
    ("peak backlog", "积压数量峰值"),
    ("age of the backlog", "积压时长"),
    ("mean time in the backlog", "平均积压时长"),
    ("peak age of the backlog", "积压时长峰值"),
    ("busy cores", "忙碌的核数"),
    ("total cores", "总核数"),
    ("mean busy cores", "平均忙碌核数"),
    ("CPU utilisation", "CPU 利用率"),
    ("busy threads", "忙碌的线程数"),
    ("total threads", "线程总数"),
    ("mean busy threads", "平均忙碌线程数"),
    ("thread utilisation", "线程利用率"),
    ("busy connections", "占用的连接数"),
    ("total connections", "连接总数"),
    ("mean busy connections", "平均占用连接数"),
    ("connection utilisation", "连接利用率"),
    ("calls sent", "发出的调用数"),
    ("calls received", "收到的调用数"),
    ("calls lost", "丢失的调用数"),
    ("calls in flight", "在途的调用数"),
    ("failures detected", "检测到的故障数"),
    ("healthy workers declared dead", "正常节点被误判为故障的次数"),
    ("mean time to detect a failure", "平均故障检测时间"),
    ("mean time to suspect a failure", "开始怀疑故障的平均时间"),
    ("detector messages per node", "每个节点的检测消息数"),
    ("restarts by self-healing", "自愈重启次数"),
    ("nodes replaced", "被替换的节点数"),
    ("tasks migrated", "迁移的任务数"),
    ("nodes ejected from load balancing", "被移出负载均衡的节点数"),
    ("tasks quarantined", "被隔离的任务数"),
    ("nodes drained by self-healing", "自愈时排空的节点数"),
    ("canary trials promoted", "金丝雀发布转正次数"),
    ("canary trials rolled back", "金丝雀发布回滚次数"),
    ("self-healing actions withheld by a budget", "因预算而未执行的自愈操作数"),
    ("alerts fired", "告警次数"),
    ("availability", "可用性"),
    ("availability predicted by the formula", "按公式算出的可用性"),
    ("nines of availability", "可用性中 9 的个数"),
    ("minutes of downtime per year", "每年停机分钟数"),
    ("outages", "中断次数"),
    ("mean time to recover", "平均恢复时间"),
    ("failovers to a spare", "切换到备机的次数"),
    ("longest span of lost writes (RPO)", "丢失写入的最长时段（RPO）"),
    ("price per hour", "每小时价格"),
    ("peak replicas", "副本数峰值"),
    ("mean replicas", "平均副本数"),
    ("scaling events", "扩缩容次数"),
    ("scaling reversals", "扩缩容反转次数"),
    ("recommended CPU request", "建议的 CPU 请求量"),
    ("lower bound of the CPU request", "CPU 请求量的下界"),
    ("upper bound of the CPU request", "CPU 请求量的上界"),
    ("total bill", "总费用"),
    ("node hours", "节点小时数"),
    ("nodes in pools", "节点池中的节点数"),
    ("peak nodes in pools", "节点池中的节点数峰值"),
    ("nodes added", "新增的节点数"),
    ("nodes removed", "移除的节点数"),
    ("nodes replaced by cheaper ones", "换成更便宜机型的节点数"),
    ("spot nodes reclaimed", "被回收的竞价节点数"),
    ("data moved", "迁移的数据量"),
    ("share of data moved", "迁移数据的比例"),
    ("shard replicas to move", "待迁移的分片副本数"),
    ("shard moves aborted", "中止的分片迁移数"),
    ("shards with too few replicas", "副本不足的分片数"),
    ("time at which all shards had their replicas again", "全部分片补齐副本的时刻"),
    ("shards lost", "丢失的分片数"),
    ("reads failed", "失败的读取数"),
    ("reads sent to a node without their shard", "发错节点的读取数"),
    ("shard imbalance (fullest node / mean)", "分片不均衡度（最满节点 / 平均值）"),
    ("jobs completed", "完成的作业数"),
    ("mean job turnaround time", "作业平均周转时间"),
    ("tasks preempted for a guaranteed share", "为保障份额而被抢占的任务数"),
    ("CPU time wasted", "浪费的 CPU 时间"),
    ("speculative copies", "推测执行的副本数"),
    ("speculative copies that finished first", "率先完成的推测副本数"),
    ("data-local starts", "在数据所在节点启动的比例"),
    ("job waiting time", "作业等待时间"),
    ("job turnaround time", "作业周转时间"),
    ("tasks with reserved capacity", "已预留资源的任务数"),
    ("guaranteed share", "保障份额"),
    ("share in use", "已用份额"),
    ("longest starvation", "最长饥饿时间"),
    ("entries and results corrupted", "损坏的条目与结果数"),
    ("log entries repaired", "修复的日志条目数"),
    ("log entries truncated", "截断的日志条目数"),
    ("control nodes down with a corrupted log", "因日志损坏而停机的控制节点数"),
    ("corrupted results discarded", "被丢弃的损坏结果数"),
    ("corrupted results accepted", "被接受的损坏结果数"),
];

/// The words between the numbers of an expectation's bounds.
const BOUNDS: [(&str, &str); 7] = [
    ("at most ", "不超过 "),
    ("at least ", "不低于 "),
    (" to ", " 至 "),
    (" per second", "/秒"),
    ("true", "成立"),
    ("false", "不成立"),
    ("anything", "不限"),
];

/// Returns what `expectation` asks for, such as `Mean waiting time: at most 600 ms`. A condition
/// stays as it was written.
pub fn expectation_label(lang: Lang, expectation: &ExpectationResult) -> String {
    let ExpectationWording { label, mut bounds, .. } = expectation.wording();
    let chinese = translate_label(&label);
    if lang == Lang::En {
        // Percentiles such as `p99`, and names in conditions, keep their spelling.
        let is_word = chinese.is_some() && !label.starts_with("p5") && !label.starts_with("p9");
        return format!("{}: {bounds}", if is_word { capitalised(&label) } else { label });
    }

    for (english, chinese) in BOUNDS {
        bounds = bounds.replace(english, chinese);
    }
    format!("{}：{bounds}", chinese.unwrap_or(label))
}

/// Returns the name of the metric `key` in words, such as `mean waiting time`. A condition stays as
/// it was written.
pub fn metric_name(lang: Lang, key: &str) -> String {
    let bounds = Bounds { min: None, max: None };
    let label = ExpectationResult { name: key.to_owned(), bounds, value: None }.wording().label;
    if lang == Lang::En { label } else { translate_label(&label).unwrap_or(label) }
}

/// Translates a label such as `p99 waiting time (web)`, or returns `None` if it is not a metric's.
fn translate_label(label: &str) -> Option<String> {
    if let Some((_, chinese)) = LABELS.iter().find(|(english, _)| *english == label) {
        return Some((*chinese).to_owned());
    }
    if let Some((metric, name)) = label.strip_suffix(')').and_then(|it| it.split_once(" (")) {
        return Some(format!("{}（{name}）", translate_label(metric)?));
    }

    let (statistic, metric) = label.split_once(' ')?;
    match statistic {
        "mean" => Some(format!("平均{}", translate_label(metric)?)),
        "max" => Some(format!("最大{}", translate_label(metric)?)),
        "p50" | "p90" | "p95" | "p99" | "p99.9" => {
            Some(format!("{statistic} {}", translate_label(metric)?))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::expect::METRICS;

    #[test]
    fn the_translated_labels_are_those_of_the_metrics() {
        for metric in METRICS {
            assert!(LABELS.iter().any(|(label, _)| *label == metric.label), "{}", metric.label);
        }
        for (label, _) in LABELS {
            assert!(METRICS.iter().any(|metric| metric.label == *label), "{label}");
        }
    }

    #[test]
    fn an_expectation_is_worded_in_both_languages() {
        let words = |name: &str, min, max| {
            let bounds = Bounds { min, max };
            let expectation = ExpectationResult { name: name.to_owned(), bounds, value: None };
            [Lang::En, Lang::Zh].map(|lang| expectation_label(lang, &expectation))
        };

        assert_eq!(
            words("all.wait.mean", None, Some(0.6)),
            ["Mean waiting time: at most 600 ms", "平均等待时间：不超过 600 ms"]
        );
        assert_eq!(
            words("classes.web.wait.p99", Some(1.0), Some(2.0)),
            ["p99 waiting time (web): 1 s to 2 s", "p99 等待时间（web）：1 s 至 2 s"]
        );
        assert_eq!(
            words("throughput", Some(20.0), None),
            ["Throughput: at least 20 per second", "吞吐量：不低于 20/秒"]
        );
        assert_eq!(
            words("two leaders", Some(0.0), Some(0.0)),
            ["two leaders: false", "two leaders：不成立"]
        );
    }
}
