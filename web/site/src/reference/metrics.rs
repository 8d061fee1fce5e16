//! Display names and formatting for the metrics that scenarios make claims about (the expected
//! ranges under `expect`).

use crate::book::Translation;
use switchyard_api::scenario::Bounds;
use switchyard_view::numbers::{format_seconds, format_trimmed};
use switchyard_view::text::Lang;

// `control.refused` counts the orders of deposed leaders that workers refused.
/// The display names of all metrics, as (key, English, Chinese, whether the unit is seconds).
const NAMES: &[(&str, &str, &str, bool)] = &[
    ("makespan", "all done after", "最大完工时间", true),
    ("throughput", "tasks done per second", "每秒完成的任务", false),
    ("utilisation", "share of time busy", "利用率", false),
    ("mean_in_system", "tasks in the system, on average", "系统中的平均任务数", false),
    ("mean_waiting", "tasks waiting, on average", "平均等待的任务数", false),
    ("balance", "evenness of the load", "负载均衡度", false),
    ("fairness", "fairness (Jain)", "公平指数（Jain）", false),
    ("missed", "deadlines missed", "错过的截止时间", false),
    ("cost", "cost of the nodes", "节点的成本", false),
    ("cost_used", "cost of the nodes in use", "在用节点的成本", false),
    ("prediction_error", "mean error of the predictions", "预测的平均误差", true),
    ("tally.arrived", "tasks arrived", "到达的任务", false),
    ("tally.completed", "tasks completed", "完成的任务", false),
    ("tally.rejected", "tasks rejected", "被拒绝的任务", false),
    ("tally.requeued", "tasks requeued", "重新分配的任务", false),
    ("tally.fenced", "late reports refused", "被拒绝的过期报告", false),
    ("tally.moved", "keys that moved", "重新映射的键", false),
    ("containers.desired", "desired replicas", "期望副本数", false),
    ("containers.present", "existing containers", "存在的容器", false),
    ("containers.ready", "containers ready", "就绪的容器", false),
    ("containers.completed", "containers completed", "已完成的容器", false),
    ("containers.failed", "containers failed", "失败的容器", false),
    ("containers.pending", "containers without a node", "待放置的容器", false),
    ("containers.restarts", "restarts", "重启次数", false),
    ("containers.displaced", "containers displaced", "因节点失联移走的容器", false),
    ("containers.evicted", "containers evicted", "被驱逐的容器", false),
    ("containers.blocked", "evictions refused", "被拒绝的驱逐", false),
    ("control.term", "terms", "经过的任期", false),
    ("control.offices", "leaders elected", "选出的领导者数", false),
    ("control.refused", "requests refused", "被拒绝的请求", false),
    ("control.stale_reads", "stale reads", "陈旧读", false),
    ("control.entries", "entries of the log", "日志条目", false),
    ("control.broken", "safety violations", "违反安全性的次数", false),
    ("probe.answered", "writes answered", "得到答复的写入", false),
    ("probe.longest_outage", "longest outage", "最长中断", true),
    ("probe.total_outage", "total outage", "中断合计", true),
    ("probe.messages", "messages per command", "每条命令的消息数", false),
    ("probe.disk_writes", "disk writes per command", "每条命令的落盘次数", false),
    ("probe.round_trips", "round trips per command", "每条命令的往返次数", false),
    ("probe.lost", "acknowledged writes lost", "已确认却丢失的写入", false),
    ("clients.answered", "requests answered in time", "按时答复的请求", false),
    ("clients.failed", "requests given up", "放弃的请求", false),
    ("clients.goodput", "goodput", "有效吞吐量", false),
    ("clients.wasted", "share of the work wasted", "白做工作的占比", false),
    ("clients.outage", "outage", "中断时长", true),
    ("clients.calm", "time since the last outage", "距上次中断的时间", true),
    ("latency", "latency", "延迟", true),
    ("attempts", "attempts", "尝试次数", false),
    ("amplification", "attempts per request", "每请求尝试数", false),
    ("answered", "requests answered in time", "按时答复的请求", false),
    ("error_rate", "error rate", "错误率", false),
    ("degraded", "degraded answers", "降级的答复", false),
    ("degraded_share", "share of degraded answers", "降级答复的占比", false),
    ("cache.hits", "cache hits", "缓存命中次数", false),
    ("cache.misses", "cache misses", "缓存未命中次数", false),
    ("cache.hit_ratio", "hit ratio", "缓存命中率", false),
    ("backlog.length", "backlog", "积压量", false),
    ("backlog.mean", "mean backlog", "平均积压量", false),
    ("backlog.peak", "peak backlog", "积压量峰值", false),
    ("backlog.age", "age of the backlog", "当前积压时长", true),
    ("backlog.mean_age", "mean time in the backlog", "平均积压时长", true),
    ("backlog.peak_age", "peak age of the backlog", "最长积压时长", true),
    ("cpu.busy", "busy cores", "在用核数", false),
    ("cpu.capacity", "cores", "总核数", false),
    ("cpu.mean_busy", "mean busy cores", "平均在用核数", false),
    ("cpu.utilisation", "CPU utilisation", "CPU 利用率", false),
    ("threads.busy", "busy threads", "在用线程数", false),
    ("threads.capacity", "threads", "总线程数", false),
    ("threads.mean_busy", "mean busy threads", "平均在用线程数", false),
    ("threads.utilisation", "thread utilisation", "线程利用率", false),
    ("connections.busy", "busy connections", "在用连接数", false),
    ("connections.capacity", "connections", "总连接数", false),
    ("connections.mean_busy", "mean busy connections", "平均在用连接数", false),
    ("connections.utilisation", "connection utilisation", "连接池利用率", false),
    ("calls.sent", "calls sent", "发出的调用", false),
    ("calls.received", "calls received", "收到的调用", false),
    ("calls.lost", "calls lost", "丢失的调用", false),
    ("calls.in_flight", "calls in flight", "在途的调用", false),
    ("connection_wait", "wait for a connection", "连接等待时间", true),
    ("requests", "requests", "请求数", false),
    ("fired", "times fired", "触发次数", false),
    ("failures.breaker_open", "refused by the open breaker", "被熔断器拒绝", false),
    ("failures.unreachable", "no server reached", "连不上服务器", false),
    ("failures.timeout", "timed out", "超时", false),
    ("failures.shed", "shed", "被丢弃", false),
    ("failures.rate_limited", "over the rate limit", "被限流", false),
    ("failures.budget_spent", "over the retry budget", "重试预算耗尽", false),
    ("failures.concurrency_limit", "over the concurrency limit", "超出并发上限", false),
    ("failures.ejected", "all servers ejected", "服务器均已摘除", false),
    ("failures.deadline", "past the deadline", "超过截止时间", false),
    ("failures.error", "answered with an error", "返回错误", false),
    ("failures.downstream", "failed in a call", "下游调用失败", false),
    ("failures.cancelled", "cancelled", "被取消", false),
    ("failures.quarantined", "quarantined", "被隔离", false),
    ("detector.false_alarms", "false alarms", "误报", false),
    ("detector.time_to_detect", "time to detect", "检测用时", true),
    ("detector.messages", "messages per node per second", "每节点每秒消息数", false),
    ("healing.replacements", "nodes replaced", "更换的节点", false),
    ("healing.migrations", "tasks moved", "迁移的任务", false),
    ("healing.ejections", "ejections", "摘除次数", false),
    ("healing.rollbacks", "changes rolled back", "回滚次数", false),
    ("healing.withheld", "remedies held back by a budget", "因预算未执行的补救", false),
    ("availability.nines", "nines", "几个九", false),
    ("availability.rpo", "data lost at most", "最多丢失的数据", true),
    ("availability.failovers", "failovers", "故障转移次数", false),
    ("bill.total", "bill", "账单", false),
    ("pools.nodes", "nodes of the pools", "节点池中的节点", false),
    ("pools.peak", "most nodes of the pools", "节点池的最大节点数", false),
    ("pools.replaced", "nodes replaced by cheaper ones", "被更便宜节点替换的节点", false),
    ("pools.reclaimed", "spot nodes taken back", "被回收的竞价节点", false),
    ("data.moved_share", "share of the data moved", "已迁移数据占比", false),
    ("data.pending", "shard replicas to move", "待迁移的分片副本", false),
    ("data.under_replicated", "shards with too few copies", "副本不足的分片", false),
    ("data.lost", "shards lost", "丢失的分片", false),
    ("data.failed_reads", "reads failed", "失败的读取", false),
    ("tally.interrupted", "preemptions and expired time slices", "抢占与时间片用完的次数", false),
    ("tally.preempted", "tasks preempted", "被抢占的任务", false),
    ("batch.done", "jobs done", "完成的作业", false),
    ("batch.preempted", "tasks preempted for a share", "为收回份额而抢占的任务", false),
    ("batch.wasted", "processor time wasted", "浪费的处理器时间", true),
    ("batch.copies_won", "speculative wins", "先完成的推测副本", false),
    ("disks.repaired", "entries repaired", "修复的条目", false),
    ("disks.discarded_results", "results discarded", "丢弃的结果", false),
    ("disks.wrong_results", "wrong results accepted", "被接受的错误结果", false),
    ("held", "gang tasks holding a slot", "已占住位置的任务", false),
    ("starved", "longest wait for its share", "等待保底份额的最长时间", true),
    ("peak", "most containers", "最大容器数", false),
    ("reversals", "scaling reversals", "扩缩反转次数", false),
    ("tasks", "tasks", "任务数", false),
    ("due", "tasks with a deadline", "有截止时间的任务", false),
    ("late", "tasks too late", "逾期的任务", false),
    ("max_lateness", "greatest lateness", "最大逾期", true),
    ("mean_tardiness", "mean tardiness", "平均拖期", true),
    ("weighted_turnaround", "weighted turnaround", "加权周转时间", true),
    ("finished", "tasks finished", "完成的任务", false),
    ("response", "time to start", "首次运行前等待", true),
    ("wait", "wait", "等待时间", true),
    ("turnaround", "time in the system", "周转时间", true),
    ("slowdown", "slowdown", "带权周转时间", false),
    ("desired", "desired replicas", "期望副本数", false),
    ("containers", "containers", "容器", false),
    ("started", "containers started", "已启动的容器", false),
    ("ready", "containers ready", "就绪的容器", false),
    ("completed", "containers completed", "已完成的容器", false),
    ("failed", "containers failed", "失败的容器", false),
    ("updated", "containers of the new version", "新版本的容器", false),
    ("version", "version", "版本", false),
    ("restarts", "restarts", "重启次数", false),
    ("time_to_ready", "time until ready", "就绪用时", true),
];

/// The display names of the statistics over tasks, as (key, English, Chinese).
const STATS: &[Translation] = &[
    ("mean", "mean", "平均"),
    ("p50", "median of the", "中位"),
    ("p90", "90th percentile of the", "第 90 百分位的"),
    ("p95", "95th percentile of the", "第 95 百分位的"),
    ("p99", "99th percentile of the", "第 99 百分位的"),
    ("max", "longest", "最长"),
];

/// The last one or two segments of a metric's key, its English and Chinese names, and whether its
/// unit is seconds.
type MetricName = (&'static str, &'static str, &'static str, bool);

/// Splits a metric's key into its entry in `NAMES`, its statistic and its owner, such as a task
/// class or worker.
fn parse_metric(metric: &str) -> Option<(&'static MetricName, Option<&'static Translation>, &str)> {
    let lookup = |name: &str| NAMES.iter().find(|(key, ..)| *key == name);
    if let Some(entry) = lookup(metric) {
        return Some((entry, None, ""));
    }
    if let Some((class, name)) =
        metric.strip_prefix("layers.").and_then(|rest| rest.split_once('.'))
        && let Some(entry) = lookup(&format!("clients.{name}")).or_else(|| lookup(name))
    {
        return Some((entry, None, class));
    }
    let (prefix, last) = metric.rsplit_once('.')?;
    let (entry, stat, owner) = match STATS.iter().find(|(key, ..)| *key == last) {
        Some(stat) => {
            let (owner, name) = prefix.rsplit_once('.')?;
            (lookup(name)?, Some(stat), owner)
        }
        None => (lookup(last)?, None, prefix),
    };
    let owner = owner.split_once('.').map_or("", |(_, owner)| owner);
    Some((entry, stat, owner))
}

/// Returns a metric's display name, or `None` for a predicate, which is self-explanatory.
pub fn metric_name(metric: &str, lang: Lang) -> Option<String> {
    let (&(_, english, chinese, _), stat, owner) = parse_metric(metric)?;
    let name = lang.pick(english, chinese);
    let name = match stat {
        Some((_, _, prefix)) if lang == Lang::Zh => format!("{prefix}{name}"),
        Some((_, prefix, _)) => format!("{prefix} {name}"),
        None => name.to_owned(),
    };
    Some(match (owner.is_empty(), lang) {
        (true, _) => name,
        (false, Lang::En) => format!("{owner}: {name}"),
        (false, Lang::Zh) => format!("{owner}：{name}"),
    })
}

/// Formats a metric's value with its unit, or a predicate's value as true or false.
pub fn value_text(metric: &str, value: f64, lang: Lang) -> String {
    match parse_metric(metric) {
        None => lang
            .pick(if value > 0.0 { "true" } else { "false" }, if value > 0.0 { "真" } else { "假" })
            .to_owned(),
        // The `true` in the next two patterns is the flag of a metric in seconds.
        Some(((.., true), ..)) if value < 0.0 => {
            format!("−{}", format_seconds(-value)).replace(' ', "\u{a0}")
        }
        Some(((.., true), ..)) => format_seconds(value).replace(' ', "\u{a0}"),
        Some(_) => format_trimmed(value, 3),
    }
}

/// Formats the range that a claim expects.
pub fn bounds_text(metric: &str, bounds: Bounds, lang: Lang) -> String {
    let format_bound = |value| value_text(metric, value, lang);
    match (bounds.min, bounds.max) {
        (Some(min), Some(max)) if format_bound(min) == format_bound(max) => format_bound(min),
        (Some(min), Some(max)) => format!("{} – {}", format_bound(min), format_bound(max)),
        (Some(min), None) => format!("≥ {}", format_bound(min)),
        (None, Some(max)) => format!("≤ {}", format_bound(max)),
        (None, None) => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::expect::METRICS;
    use switchyard_api::predicate::Predicate;
    use switchyard_api::scenario::RUN_METRICS;

    #[test]
    fn every_claimed_metric_has_a_name_or_is_a_predicate() {
        let claimed = builtin::SCENARIOS.iter().filter_map(|(key, _)| builtin::scenario(key));
        let claimed: Vec<_> = claimed.flat_map(|scenario| scenario.expect.into_keys()).collect();
        for metric in RUN_METRICS.iter().copied().chain(claimed.iter().map(String::as_str)) {
            let named =
                metric_name(metric, Lang::Zh).is_some() && metric_name(metric, Lang::En).is_some();
            assert!(named || Predicate::parse(metric).is_ok(), "{metric} has no name");
        }
    }

    #[test]
    fn every_metric_of_a_layer_is_named_after_its_class() {
        for metric in METRICS.iter().filter(|metric| metric.key.starts_with("layers.")) {
            let key = metric.key.replace("NAME", "db").replace("STAT", "p99");
            let name = metric_name(&key.replace("REASON", "downstream"), Lang::Zh);
            assert!(name.is_some_and(|name| name.starts_with("db：")), "{key}");
        }
    }

    #[test]
    fn metrics_are_named_and_formatted_with_units() {
        let name =
            |metric: &str| [Lang::En, Lang::Zh].map(|lang| metric_name(metric, lang).unwrap());
        assert_eq!(name("all.wait.mean"), ["mean wait", "平均等待时间"]);
        assert_eq!(
            name("classes.web.turnaround.p99"),
            ["web: 99th percentile of the time in the system", "web：第 99 百分位的周转时间"]
        );
        assert_eq!(name("workers.w4.utilisation"), ["w4: share of time busy", "w4：利用率"]);
        assert_eq!(metric_name("two leaders", Lang::En), None);
        let text = |metric: &str, value| value_text(metric, value, Lang::En);
        assert_eq!(
            [text("makespan", 30.0), text("tally.moved", 240.0), text("two leaders", 0.0)],
            ["30\u{a0}s", "240", "false"]
        );
        let bounds = |min, max| bounds_text("tally.moved", Bounds { min, max }, Lang::En);
        assert_eq!(
            [bounds(Some(3.0), Some(3.0)), bounds(None, Some(2.5)), bounds(Some(1.0), Some(2.0))],
            ["3", "≤ 2.5", "1 – 2"]
        );
    }
}
