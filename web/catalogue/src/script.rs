//! Chinese help for the names available to scripts, and Chinese titles of the example scripts. The
//! English is in the core's tables.

use super::{Lang, pseudo_locale};
use switchyard_api::script::{Example, ScriptIdentifier};

/// Pairs of a name available to scripts and its Chinese help text.
const NAMES: &[(&str, &str)] = &[
    ("task.work", "总工作量（秒）"),
    ("task.remaining", "剩余工作量（秒）"),
    ("task.done", "已完成的工作量（秒）"),
    ("task.arrival", "到达时刻"),
    ("task.turn", "按入队先后排的序号"),
    ("task.priority", "优先级，数字越小越紧急"),
    ("task.deadline", "截止时刻，没有则为 NEVER"),
    ("task.weight", "任务的权重"),
    ("task.class", "所属类别的名称"),
    ("task.tenant", "所属租户的名称，没有则为空"),
    ("task.period", "周期（秒），没有则为 NEVER"),
    ("task.key", "任务的键（如会话），是字符串"),
    ("task.cpu", "需要的处理器数"),
    ("task.memory", "需要的内存"),
    ("task.id", "按到达先后排的序号"),
    ("now", "当前时刻"),
    ("nodes", "能接收这个任务的节点"),
    ("node.name", "节点名称"),
    ("node.active", "未完成的任务数"),
    ("node.backlog", "未完成任务的工作量（秒）"),
    ("node.speed", "速度，正常为 1"),
    ("node.weight", "节点的权重"),
    ("node.free_cpu", "空闲的处理器数"),
    ("node.free_memory", "空闲的内存"),
    ("node.cpu", "处理器总数"),
    ("node.memory", "内存总量"),
    ("node.price", "每小时价格"),
    ("node.id", "节点编号，从 0 开始"),
    ("attempt", "刚失败的是第几次尝试，从 1 开始"),
    ("metrics.replicas", "当前的期望副本数"),
    ("metrics.ready", "已就绪的副本数"),
    ("metrics.value", "扩缩容指标的当前值"),
    ("metrics.target", "该指标的目标值"),
    ("metrics.busy", "平均正在处理的请求数"),
    ("metrics.slots", "每个副本能同时处理的请求数"),
    ("metrics.backlog", "平均等待中和处理中的请求数"),
    ("metrics.now", "当前时刻"),
    ("metrics.service", "服务名称"),
    ("random()", "0 到 1 之间的随机数，不含 1"),
];

/// Pairs of an example's key and its Chinese title.
const EXAMPLES: &[(&str, &str)] = &[
    ("fcfs", "先来先服务"),
    ("sjf", "短作业优先"),
    ("srtf", "最短剩余时间优先"),
    ("patience", "短作业优先，久等者先行"),
    ("hrrn", "高响应比优先"),
    ("edf", "最早截止时间优先"),
    ("round_robin", "轮转"),
    ("shuffle", "随机次序"),
    ("two_choices", "随机二选一"),
    ("least_connections", "最少连接"),
    ("first_fit", "首次适应"),
    ("best_fit", "最佳适应"),
    ("spread", "分散放置"),
    ("fixed", "固定间隔"),
    ("full_jitter", "指数退避加完全抖动"),
    ("proportional", "按指标比例扩缩"),
    ("headroom", "平滑负载并留出余量"),
];

/// Returns the help text in `lang` for a name available to scripts.
pub fn script_name_help(lang: Lang, name: &ScriptIdentifier) -> &'static str {
    lookup(lang, NAMES, name.name).unwrap_or_else(|| pseudo_locale::apply(name.help))
}

/// Returns the title of an example script in `lang`.
pub fn example_title(lang: Lang, example: &Example) -> &'static str {
    lookup(lang, EXAMPLES, example.key).unwrap_or_else(|| pseudo_locale::apply(example.title))
}

fn lookup(lang: Lang, table: &[(&str, &'static str)], key: &str) -> Option<&'static str> {
    table.iter().find(|(other, _)| lang == Lang::Zh && *other == key).map(|(_, chinese)| *chinese)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;
    use switchyard_api::script::Role;

    #[test]
    fn the_tables_have_the_names_and_examples_of_the_core_and_no_others() {
        let keys = |table: &[(&'static str, &str)]| {
            table.iter().map(|entry| entry.0).collect::<BTreeSet<_>>()
        };
        assert_eq!(
            keys(NAMES),
            Role::ALL.into_iter().flat_map(Role::names).map(|name| name.name).collect()
        );
        assert_eq!(
            keys(EXAMPLES),
            Role::ALL.into_iter().flat_map(Role::examples).map(|example| example.key).collect()
        );
    }
}
