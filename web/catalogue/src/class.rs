//! The classes of tasks in built-in scenarios, in Chinese.
//!
//! Inputs and metrics refer to a class by its name in the scenario, so the name is translated only
//! for display. Other scenarios keep their own class names, except for a few generic ones. A
//! built-in scenario is recognised by its title.

use super::Lang;
use switchyard_api::builtin::TITLES;

/// Pairs of a class name in a scenario and its Chinese translation.
const TRANSLATIONS: &[(&str, &str)] = &[
    ("America", "美洲"),
    ("Asia", "亚洲"),
    ("Europe", "欧洲"),
    ("Kampala", "坎帕拉"),
    ("Lagos", "拉各斯"),
    ("api", "接口层"),
    ("bags", "批次任务"),
    ("batch", "批处理"),
    ("bursts", "突发任务"),
    ("cache", "缓存"),
    ("cautious", "高估时间"),
    ("count", "词频统计"),
    ("database", "数据库"),
    ("early", "先到的租户"),
    ("editor", "编辑器"),
    ("every 12 s", "每 12 秒一次"),
    ("every 4 s", "每 4 秒一次"),
    ("every 5 s", "每 5 秒一次"),
    ("every 6 s", "每 6 秒一次"),
    ("every 8 s", "每 8 秒一次"),
    ("first", "队首"),
    ("flood", "大量提交"),
    ("gamer", "作弊任务"),
    ("half", "半宽"),
    ("honest", "正常任务"),
    ("important", "重要"),
    ("jobs", "作业"),
    ("just so", "估计准确"),
    ("late", "后到的租户"),
    ("long", "长任务"),
    ("map", "映射"),
    ("medium", "中等任务"),
    ("memory", "内存密集型"),
    ("middle", "中等租户"),
    ("narrow", "窄任务"),
    ("ordinary", "普通"),
    ("patient", "非紧急"),
    ("poison", "有毒任务"),
    ("processors", "处理器密集型"),
    ("production", "生产"),
    ("reads", "读取"),
    ("reduce", "归约"),
    ("reports", "报表"),
    ("requests", "请求"),
    ("research", "研究"),
    ("running", "运行中的作业"),
    ("second", "第二位"),
    ("short", "短任务"),
    ("small", "小任务"),
    ("speech", "语音"),
    ("steps", "步骤"),
    ("tasks", "任务"),
    ("thin", "窄任务"),
    ("tickets-100", "100 张彩票"),
    ("tickets-200", "200 张彩票"),
    ("tickets-700", "700 张彩票"),
    ("too little", "估计偏短"),
    ("too much", "估计偏长"),
    ("training", "训练"),
    ("tuning", "微调"),
    ("urgent", "紧急"),
    ("users", "用户请求"),
    ("vision", "视觉"),
    ("web", "网页请求"),
    ("whole", "大任务"),
    ("wide", "宽任务"),
];

/// Generic class names, which are translated in every scenario.
const GENERIC: [&str; 3] = ["tasks", "requests", "jobs"];

/// Names that are the same in both languages.
#[cfg(test)]
const UNTRANSLATED: [&str; 5] = ["A", "B", "C", "nice-5", "nice-0"];

/// Returns the display name in `lang` of the class `name` in the scenario with this `title`.
pub fn class_name<'a>(lang: Lang, title: &str, name: &'a str) -> &'a str {
    if lang == Lang::Zh { chinese(title, name).unwrap_or(name) } else { name }
}

fn chinese(title: &str, name: &str) -> Option<&'static str> {
    let is_translatable =
        GENERIC.contains(&name) || TITLES.iter().any(|(_, builtin_title)| *builtin_title == title);
    TRANSLATIONS
        .iter()
        .find(|(english, _)| is_translatable && *english == name)
        .map(|(_, translated)| *translated)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;

    #[test]
    fn every_built_in_class_has_a_chinese_name() {
        for (key, _) in builtin::SCENARIOS {
            let scenario = builtin::scenario(key).unwrap();
            let batch_names = scenario.batch.iter().flat_map(|batch| {
                let names = batch
                    .jobs
                    .iter()
                    .map(|job| &job.name)
                    .chain(batch.queues.iter().map(|queue| &queue.name));
                names.map(String::as_str).chain(batch.classes())
            });
            for name in
                scenario.workload.iter().map(|source| source.class.as_str()).chain(batch_names)
            {
                let is_translated = class_name(Lang::Zh, &scenario.title, name) != name;
                assert!(
                    is_translated || UNTRANSLATED.contains(&name),
                    "{key}: {name} has no Chinese"
                );
            }
        }
    }

    #[test]
    fn the_names_of_other_scenarios_stay_as_they_were_written() {
        assert_eq!(class_name(Lang::Zh, "Mine", "batch"), "batch");
        let title = TITLES[0].1;
        assert_eq!(
            [Lang::En, Lang::Zh].map(|lang| class_name(lang, title, "batch")),
            ["batch", "批处理"]
        );
    }
}
