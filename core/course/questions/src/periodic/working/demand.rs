//! The processor-demand test, written out.

use super::Working;
use super::notation::{shortened, sign, steps};
use crate::markup::{Markup, element, text_element};
use crate::periodic::demand::{CHECKS_MAX, jobs_due};
use crate::periodic::{DemandTest, Task, format_time};
use switchyard_text::translate;

impl Working<'_> {
    pub(super) fn demand_section(&self, test: &DemandTest) -> Markup {
        let Self { tasks, lang, .. } = *self;
        let mut parts = vec![
            text_element("h4", lang.pick("Processor demand", "处理器需求分析")),
            self.paragraph(
                "If all tasks start together, the jobs that are due by t need h(t) = Σ (⌊(t − D)/T⌋ + 1)·C. At each deadline, h(t) must be at most t.",
                "若所有任务同时开始，到时刻 t 为止必须完成的工作量是 h(t) = Σ (⌊(t − D)/T⌋ + 1)·C。在每个截止时间都必须有 h(t) ≤ t。",
            ),
        ];
        if let Some(length) = test.busy_period.map(format_time) {
            let note = translate!(
                lang,
                "The first busy period ends at {length}, so later deadlines need no check.",
                "第一个忙碌期在 {length} 结束，此后的截止时间无须检验。"
            );
            parts.push(text_element("p", &note));
        }

        let line = |index: usize| {
            let check = test.checks[index];
            let term =
                |task: &Task| format!("{}·{}", jobs_due(task, check.time), format_time(task.wcet));
            let terms = tasks.iter().map(term).collect::<Vec<_>>().join(" + ");
            let [time, work] = [check.time, check.work].map(format_time);
            format!("h({time}) = {terms} = {work} {} {time}", sign(check.work <= check.time))
        };
        if !test.checks.is_empty() {
            parts.push(steps(shortened(test.checks.len(), &line, lang)));
        }

        let conclusion = match test.passes {
            Some(true) => translate!(lang, "The tasks pass this test.", "通过判定。"),
            Some(false) if tasks.iter().any(|task| task.offset != tasks[0].offset) => translate!(
                lang,
                "The tasks fail this test. With these offsets they may never start together, so h(t) is an upper bound.",
                "未通过判定。不过有了这些相位，各任务未必会同时开始，所以 h(t) 只是上界。"
            ),
            Some(false) => translate!(
                lang,
                "The tasks fail this test, so no policy meets all deadlines.",
                "未通过判定，任何算法都无法满足所有截止时间。"
            ),
            None => translate!(
                lang,
                "The test stops at its limit of {CHECKS_MAX} deadlines.",
                "检验已达到 {CHECKS_MAX} 个截止时间的上限。"
            ),
        };
        parts.push(text_element("p", &conclusion));
        element("div.test", parts)
    }
}
