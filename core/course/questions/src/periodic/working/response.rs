//! The response-time analysis, written out.

use super::Working;
use super::notation::{shortened, sign, steps, subscript};
use crate::markup::{Markup, element, text_element};
use crate::periodic::response::{STEPS_MAX, releases_before};
use crate::periodic::{Iteration, Response, WorstCase, format_time};
use switchyard_text::translate;

/// The maximum number of jobs of one task whose iterations are written out.
const JOBS_MAX: usize = 8;

impl Working<'_> {
    pub(super) fn response_section(&self) -> Markup {
        let Self { tasks, analysis, lang, .. } = *self;
        let has_blocking = tasks.iter().any(|task| task.blocking > 0);
        let own_work = if has_blocking { "C + B" } else { "C" };
        let introduction = translate!(
            lang,
            "R = {own_work} + Σ ⌈R/Tⱼ⌉·Cⱼ, where j ranges over the tasks of higher priority. Start with R = {own_work}, and repeat until R stays the same.",
            "R = {own_work} + Σ ⌈R/Tⱼ⌉·Cⱼ，其中 j 取遍优先级更高的任务。从 R = {own_work} 开始迭代，直到 R 不再变化。"
        );
        let mut parts = vec![
            text_element("h4", lang.pick("Response-time analysis", "响应时间分析")),
            text_element("p", &introduction),
        ];
        for (rank, response) in analysis.responses.iter().enumerate() {
            parts.push(self.response(rank + 1, response));
        }

        if tasks.iter().any(|task| task.offset != tasks[0].offset) {
            parts.push(self.paragraph(
                "The analysis releases all tasks together. With these offsets that may never happen, so R is an upper bound.",
                "分析假定所有任务同时释放。有了这些相位，这种情况未必出现，所以 R 只是上界。",
            ));
        }
        if has_blocking {
            parts.push(self.paragraph(
                "The analysis blocks each task for its whole time B, so R is an upper bound.",
                "分析假定每个任务都被阻塞满 B，所以 R 只是上界。",
            ));
        }
        if analysis.has_ties() {
            parts.push(self.paragraph(
                "Jobs of equal priority run in the order of their releases. The analysis counts each such task as higher than the others, so R is an upper bound.",
                "优先级相同的作业按释放的先后运行。分析时把同级的其他任务都算作优先级更高，所以 R 只是上界。",
            ));
        }
        element("div.test", parts)
    }

    fn response(&self, rank: usize, response: &Response) -> Markup {
        let lang = self.lang;
        let task = &self.tasks[response.task];
        let deadline = format_time(task.deadline);
        let meets = response.meets(task.deadline);
        let result = match response.worst {
            WorstCase::Bounded(time) if !response.is_exact(self.tasks) => {
                format!("R ≤ {}, D = {deadline}", format_time(time))
            }
            WorstCase::Bounded(time) => {
                format!("R = {} {} D = {deadline}", format_time(time), sign(meets == Some(true)))
            }
            WorstCase::AtLeast(time) => format!("R ≥ {}, D = {deadline}", format_time(time)),
            WorstCase::Unbounded => lang.pick("R has no bound", "R 没有上界").to_owned(),
        };
        let name = &task.name;
        let heading = vec![
            text_element(
                "b",
                &translate!(lang, "{name}, priority {rank}:", "{name}，优先级第 {rank}："),
            ),
            Markup::Text(" ".to_owned()),
            text_element(if meets == Some(false) { "b.missed" } else { "b" }, &result),
        ];

        let mut parts = vec![element("p", heading)];
        if response.jobs.len() > 1 {
            parts.push(self.paragraph(
                "The first job outlasts its period, so a later one may take longer. Job k of the busy period finishes at w, with k·C in place of C.",
                "第一个作业的响应时间超过周期，后面的作业可能更慢。忙碌期内第 k 个作业的完成时刻记为 w，迭代时用 k·C 代替 C。",
            ));
        }
        for (index, iteration) in response.jobs.iter().enumerate().take(JOBS_MAX) {
            parts.push(steps(self.iteration_lines(response, index, iteration)));
        }
        if response.jobs.len() > JOBS_MAX {
            let count = response.jobs.len();
            let note = translate!(
                lang,
                "R is the worst of {count} jobs, of which the first {JOBS_MAX} are shown.",
                "R 是 {count} 个作业中的最坏值，这里只列出前 {JOBS_MAX} 个。"
            );
            parts.push(text_element("p", &note));
        }

        match response.worst {
            WorstCase::Bounded(_) => {}
            WorstCase::Unbounded => parts.push(self.paragraph(
                "This task and those ahead of it need more than the whole CPU, so its later jobs take ever longer.",
                "该任务连同优先级更高的任务，所需超过了 CPU 的全部时间，后面的作业会越来越慢。",
            )),
            WorstCase::AtLeast(_) => {
                let note = translate!(
                    lang,
                    "The analysis stops at its limit of {STEPS_MAX} steps.",
                    "分析已达到 {STEPS_MAX} 步的上限。"
                );
                parts.push(text_element("p", &note));
            }
        }
        element("div.response", parts)
    }

    /// Writes out the iteration for the job at `index` in the busy period.
    fn iteration_lines(&self, response: &Response, index: usize, job: &Iteration) -> Vec<String> {
        let task = &self.tasks[response.task];
        let symbol = if response.jobs.len() > 1 { "w" } else { "R" };
        let mut own_work = format_time(task.wcet);
        if index > 0 {
            own_work = format!("{}·{own_work}", index + 1);
        }
        if task.blocking > 0 {
            own_work += &format!(" + {}", format_time(task.blocking));
        }

        let line = |step: usize| {
            let value = format_time(job.values[step]);
            let mut sides = vec![format!("{symbol}{}", subscript(step)), own_work.clone()];
            if step > 0 {
                let previous = job.values[step - 1];
                let mut evaluated = own_work.clone();
                for other in response.interfering.iter().map(|other| &self.tasks[*other]) {
                    let [period, wcet] = [other.period, other.wcet].map(format_time);
                    sides[1] += &format!(" + ⌈{}/{period}⌉·{wcet}", format_time(previous));
                    let work = releases_before(other, previous) * u128::from(other.wcet);
                    evaluated += &format!(" + {}", format_time(work));
                }
                sides.push(evaluated);
            }
            sides.push(value);
            sides.dedup();
            sides.join(" = ")
        };
        // Without interference, the first estimate is the solution.
        let count = if response.interfering.is_empty() { 1 } else { job.values.len() };
        let mut lines = shortened(count, &line, self.lang);

        if let Some(time) = job.response
            && response.jobs.len() > 1
        {
            let number = index + 1;
            let release = index as u128 * u128::from(task.period);
            let [finish, release, time] = [time + release, release, time].map(format_time);
            lines.push(translate!(
                self.lang,
                "Job {number} takes {finish} − {release} = {time}.",
                "第 {number} 个作业的响应时间为 {finish} − {release} = {time}。"
            ));
        }
        lines
    }
}
