//! The pages of homework: a student's sheet with blanks, and the same page with the answers and
//! their working.

use super::decisions::{Fraction, SchedulingDecision};
use super::rules::{conventions, formulas, instructions, io_rules};
use super::{Homework, Sheet, variant_search};
use crate::jobs::table::{Column, format_micros, job_set_rows};
use crate::jobs::{GanttBar, Job, JobSet, JobTimes, Schedule, SchedulingMethod, Solution};
use crate::markup::{Lang, Markup, element, table, table_row, text_element};
use switchyard_base::clock::{Duration, Time};

/// The selectors of Gantt chart bars, by width. Widths are CSS classes because the page's content
/// security policy forbids `style` attributes, and each bar must fit its name.
const BAR_SELECTORS: [&str; 8] =
    ["li.w1", "li.w2", "li.w3", "li.w4", "li.w5", "li.w6", "li.w7", "li.w8"];
/// The precision to which ratios are rounded, in millionths.
const HUNDREDTH: u64 = 10_000;

/// Returns the heading of a column of the job table.
pub fn column_heading(column: Column, lang: Lang) -> &'static str {
    match column {
        Column::Name => lang.pick("Job", "作业"),
        Column::Arrival => lang.pick("Arrival", "到达时间"),
        Column::Burst => lang.pick("Burst", "运行时间"),
        Column::Priority => lang.pick("Priority", "优先级"),
        Column::Deadline => lang.pick("Deadline", "截止时间"),
    }
}

/// Builds the student's page, with blanks for the answers.
pub fn question_page(homework: &Homework, methods: &[SchedulingMethod], sheet: &Sheet) -> Markup {
    let lang = homework.lang;
    let task = instructions(lang, &sheet.job_set);
    let formulas = formulas(lang, &sheet.job_set);
    let section = |method: &SchedulingMethod| {
        let blank = |name: &str| [name, "", "", "", ""].map(str::to_owned);
        let mut rows: Vec<_> =
            sheet.job_set.jobs.iter().map(|job| table_row("tr", &blank(&job.name))).collect();
        let mut means = blank(lang.pick("Mean", "平均"));
        // The column of completion times has no mean.
        means[1] = "–".to_owned();
        rows.push(table_row("tr.means", &means));
        policy_section(
            lang,
            &sheet.job_set,
            *method,
            vec![element("div.blank", Vec::new()), results_table(lang, rows)],
        )
    };
    page(
        homework,
        sheet,
        &homework.title,
        &[task, formulas].join(lang.pick(" ", "")),
        methods.iter().map(section).collect(),
    )
}

/// Builds the teacher's page, with the worked answers.
pub fn answer_page(homework: &Homework, methods: &[SchedulingMethod], sheet: &Sheet) -> Markup {
    let lang = homework.lang;
    let jobs = &sheet.job_set.jobs[..];
    let section = |(method, solution): (&SchedulingMethod, &Solution)| {
        let settings = &sheet.job_set.settings;
        let schedule = &solution.schedule;
        let mut content = Vec::new();
        for (cpu, bars) in solution.bars_by_cpu().iter().enumerate() {
            if settings.cpus > 1 {
                content.push(text_element("p", &format!("CPU {}", cpu + 1)));
            }
            content.push(gantt(lang, &sheet.job_set, solution, bars));
        }

        if settings.memory_limit.is_some() {
            content.push(admission_times(lang, jobs, solution));
        } else if settings.cpus == 1 && settings.context_switch.is_zero() && !sheet.job_set.has_io()
        {
            content.extend(decision_list(lang, *method, jobs, schedule));
        }
        content.push(results_table(lang, worked_solution(lang, &sheet.job_set, schedule)));
        policy_section(lang, &sheet.job_set, *method, content)
    };

    page(
        homework,
        sheet,
        &answer_title(homework),
        &formulas(lang, &sheet.job_set),
        methods.iter().zip(&sheet.solutions).map(section).collect(),
    )
}

/// Returns the heading of the teacher's pages.
pub fn answer_title(homework: &Homework) -> String {
    format!("{}{}", homework.lang.pick("Answers: ", "参考答案："), homework.title)
}

/// Builds the top of a page: its title, the student's name, and the sheet's number and seed.
pub fn page_head(homework: &Homework, title: &str, number: usize, student: &str) -> Markup {
    let lang = homework.lang;
    let seed = homework.seed;
    let student = match student {
        "" => text_element("p.unnamed", lang.pick("Name", "姓名")),
        name => text_element("p.student", name),
    };
    let sheet_label =
        lang.pick(format!("Sheet {number} · seed {seed}"), format!("第 {number} 份 · 种子 {seed}"));
    element(
        "div.head",
        vec![text_element("h2", title), student, text_element("p.mark", &sheet_label)],
    )
}

fn page(
    homework: &Homework,
    sheet: &Sheet,
    title: &str,
    intro: &str,
    parts: Vec<Markup>,
) -> Markup {
    let lang = homework.lang;
    let head = page_head(homework, title, sheet.number, &sheet.student);
    let problem =
        element("div.given", vec![job_table(lang, &sheet.job_set), text_element("p", intro)]);
    element("article.paper", [head, problem].into_iter().chain(parts).collect())
}

/// Builds the job table, without its empty columns.
pub fn job_table(lang: Lang, set: &JobSet) -> Markup {
    let rows = job_set_rows(set);
    let is_used = |column: &Column| rows.iter().any(|row| !row[column.index()].is_empty());
    let columns: Vec<_> = Column::ALL.into_iter().filter(is_used).collect();
    let head: Vec<_> = columns.iter().map(|column| column_heading(*column, lang)).collect();
    let cells = |cells: &[String; 5]| {
        columns.iter().map(|column| cells[column.index()].clone()).collect::<Vec<_>>()
    };
    table("table", &head, rows.iter().map(|values| table_row("tr", &cells(values))).collect())
}

/// Builds the section for one policy: its name, the conventions on which textbooks differ, and
/// `content`.
pub fn policy_section(
    lang: Lang,
    set: &JobSet,
    method: SchedulingMethod,
    content: Vec<Markup>,
) -> Markup {
    let rule = conventions(lang, method, set);
    let io = if set.has_io() { io_rules(lang, method, &set.settings) } else { None };
    let rules = rule.as_deref().into_iter().chain(io.as_deref());
    let head = [text_element("h3", method.name(lang))]
        .into_iter()
        .chain(rules.map(|rule| text_element("p", rule)));
    element("section", head.chain(content).collect())
}

fn results_table(lang: Lang, rows: Vec<Markup>) -> Markup {
    let head = lang.pick(
        ["Job", "Completion", "Turnaround", "Weighted turnaround", "Wait"],
        ["作业", "完成时间", "周转时间", "带权周转时间", "等待时间"],
    );
    table("table.results", &head, rows)
}

fn admission_times(lang: Lang, jobs: &[Job], solution: &Solution) -> Markup {
    let entry = |(job, at): (&Job, &Time)| format!("{} = {}", job.name, format_micros(at.0));
    let times: Vec<_> = jobs.iter().zip(&solution.admitted).map(entry).collect();
    let label = lang.pick("Times of entry into memory: ", "进入内存的时刻：");
    text_element("p", &format!("{label}{}", times.join(lang.pick(", ", "，"))))
}

/// Builds the Gantt chart of one CPU's `bars`: one strip, with the time below each boundary.
fn gantt(lang: Lang, set: &JobSet, solution: &Solution, bars: &[GanttBar]) -> Markup {
    let schedule = &solution.schedule;
    let longest = schedule.bars.iter().map(|bar| bar.end.since(bar.start).0).max().unwrap_or(1);
    let mut items = Vec::new();
    let mut previous_end = 0;
    let mut add = |name: Markup, start: u64, end: u64| {
        let width = ((end - start) * BAR_SELECTORS.len() as u64)
            .div_ceil(longest)
            .clamp(1, BAR_SELECTORS.len() as u64);
        let mut content = vec![text_element("span", &format_micros(start)), name];
        if Some(end) == bars.last().map(|bar| bar.end.0) {
            content.push(text_element("span.end", &format_micros(end)));
        }
        items.push(element(BAR_SELECTORS[width as usize - 1], content));
    };

    for bar in bars {
        let ready = if set.settings.context_switch.is_zero() {
            bar.start.0
        } else {
            solution.idle_until(Time(previous_end)).min(bar.start).0
        };
        let gaps = [
            (lang.pick("idle", "空闲"), previous_end, ready),
            (lang.pick("switch", "切换"), ready, bar.start.0),
        ];
        for (name, start, end) in gaps.into_iter().filter(|(_, start, end)| start < end) {
            add(text_element("i", name), start, end);
        }
        add(text_element("b", &set.jobs[bar.job].name), bar.start.0, bar.end.0);
        previous_end = bar.end.0;
    }
    element("ol.gantt", items)
}

/// Lists the values that `method` compares at each decision, if the job table does not show them.
fn decision_list(
    lang: Lang,
    method: SchedulingMethod,
    jobs: &[Job],
    schedule: &Schedule,
) -> Option<Markup> {
    let label = match method {
        SchedulingMethod::Hrrn => lang.pick("response ratios", "响应比"),
        SchedulingMethod::Srtf => lang.pick("remaining times", "剩余时间"),
        _ => return None,
    };

    let format_value =
        |&(job, Fraction { numerator, denominator }): &(usize, Fraction)| match method {
            SchedulingMethod::Hrrn => {
                let waited = format_micros(numerator - denominator);
                let burst = format_micros(denominator);
                let ratio = numerator as f64 / denominator as f64;
                format!(
                    "{} ({waited} + {burst}) ÷ {burst} {}",
                    jobs[job].name,
                    format_result(ratio, HUNDREDTH)
                )
            }
            _ => format!("{} = {}", jobs[job].name, format_micros(numerator)),
        };

    let line = |choice: &SchedulingDecision| {
        let values: Vec<_> = choice.ready.iter().map(format_value).collect();
        let at = format_micros(choice.at.0);
        let values = values.join(lang.pick(", ", "，"));
        let chosen = &jobs[choice.chosen].name;
        let line = lang.pick(
            format!("At {at}, {label}: {values} → {chosen}"),
            format!("时刻 {at} 的{label}：{values} → {chosen}"),
        );
        text_element("li", &line)
    };
    Some(element("ul.choices", method.decisions(jobs, schedule).iter().map(line).collect()))
}

/// Builds result rows that show the calculation of each job's metrics and of their means.
fn worked_solution(lang: Lang, set: &JobSet, schedule: &Schedule) -> Vec<Markup> {
    let jobs = &set.jobs;
    let job_row = |(job, times): (&Job, &JobTimes)| {
        let [arrival, burst, end, turnaround, wait] =
            [job.arrival.0, job.burst.0, times.end.0, times.turnaround.0, times.waiting.0]
                .map(format_micros);
        let io = times.turnaround.saturating_sub(job.burst + times.waiting);
        let io = if io.is_zero() { String::new() } else { format!(" − {}", format_micros(io.0)) };
        let calculations = [
            format!("{end} − {arrival} = {turnaround}"),
            format!(
                "{turnaround} ÷ {burst} {}",
                format_result(times.weighted_turnaround(job), HUNDREDTH)
            ),
            format!("{turnaround} − {burst}{io} = {wait}"),
        ];
        table_row("tr", &[&[job.name.clone(), end][..], &calculations].concat())
    };

    let count = jobs.len();
    // Show two more decimals than the job table has. `time_step` is the granularity of its times.
    let unit = (10_u64.pow(variant_search::time_step(set).ilog10()) / 100).max(1);
    let mean = |metric: fn(&JobTimes) -> Duration| {
        let sum = schedule.times.iter().map(|times| metric(times).0).sum();
        format!("{} ÷ {count} {}", format_micros(sum), format_result(schedule.mean(metric), unit))
    };
    let weighted = schedule.mean_weighted_turnaround(jobs);
    let means = [
        lang.pick("Mean", "平均").to_owned(),
        "–".to_owned(),
        mean(|times| times.turnaround),
        format!(
            "{} ÷ {count} {}",
            format_micros(rounded(weighted * count as f64, HUNDREDTH / 10)),
            format_result(weighted, HUNDREDTH)
        ),
        mean(|times| times.waiting),
    ];

    jobs.iter().zip(&schedule.times).map(job_row).chain([table_row("tr.means", &means)]).collect()
}

/// Formats `value` as `= 2.5` or `≈ 2.33`, rounded to `unit` millionths, but never to 0.
pub fn format_result(value: f64, unit: u64) -> String {
    let shown = rounded(value, unit);
    if shown == 0 && value > 0.0 {
        // A short context switch can make a mean much smaller than the table's times.
        return if unit > 1 { format_result(value, 1) } else { format!("< {}", format_micros(1)) };
    }

    format!(
        "{} {}",
        if (shown as f64 - value * 1e6).abs() < 1e-3 { '=' } else { '≈' },
        format_micros(shown)
    )
}

/// Returns `value` in millionths, rounded to a multiple of `unit`. Halves round up, even if the
/// float is slightly below the half.
fn rounded(value: f64, unit: u64) -> u64 {
    (value * 1e6 / unit as f64 + 0.500_001) as u64 * unit
}
