//! The pages of homework: a student's sheet with blanks, and the same page with the answers and their working.

use super::method::{Choice, Method};
use super::{Homework, Sheet, mean_weighted, walk, weighted};
use crate::jobs::table::{Column, number, rows};
use crate::jobs::{Discipline, Job, Plan, Schedule, Times};
use crate::markup::{Lang, Markup, element, row, table, text};
use switchyard_base::clock::Duration;

/// The bars of a Gantt chart by their widths. A page's policy allows no style attribute, and a bar needs room for its name.
const BARS: [&str; 8] = ["li.w1", "li.w2", "li.w3", "li.w4", "li.w5", "li.w6", "li.w7", "li.w8"];
/// What ratios are rounded to, in millionths.
const HUNDREDTH: u64 = 10_000;

/// What a column of the table of jobs is called.
pub fn heading(column: Column, lang: Lang) -> &'static str {
    match column {
        Column::Name => lang.pick("Job", "作业"),
        Column::Arrival => lang.pick("Arrival", "到达时间"),
        Column::Burst => lang.pick("Burst", "运行时间"),
        Column::Priority => lang.pick("Priority", "优先级"),
        Column::Deadline => lang.pick("Deadline", "截止时间"),
    }
}

/// The page that a student gets.
pub fn questions(homework: &Homework, sheet: &Sheet) -> Markup {
    let lang = homework.lang;
    let task = lang.pick(
        "These jobs share one processor. For each policy, draw the Gantt chart and fill in the table. Switching takes no \
         time. Ties go to the earlier arrival, then to the upper row.",
        "下列作业在一个处理机上运行。请对每种调度算法画出甘特图，并填写表格。切换开销不计。条件相同时，先到达者优先；同时到达时，表中靠上者优先。",
    );
    let part = |method: &Method| {
        let blank = |name: &str| [name, "", "", "", ""].map(str::to_owned);
        let mut rows: Vec<_> = sheet.jobs.iter().map(|job| row("tr", &blank(&job.name))).collect();
        let mut means = blank(lang.pick("Mean", "平均"));
        means[1] = "–".to_owned();
        rows.push(row("tr.means", &means));
        part(homework, *method, vec![element("div.blank", Vec::new()), results(lang, rows)])
    };
    page(
        homework,
        sheet,
        &homework.title,
        &[task, formulas(lang)].join(lang.pick(" ", "")),
        homework.methods.iter().map(part).collect(),
    )
}

/// The page that the teacher keeps.
pub fn answers(homework: &Homework, sheet: &Sheet) -> Markup {
    let (lang, jobs) = (homework.lang, &sheet.jobs[..]);
    let part = |(method, schedule): (&Method, &Schedule)| {
        let mut content = vec![gantt(lang, jobs, schedule)];
        content.extend(choices(lang, *method, jobs, schedule));
        content.push(results(lang, working(lang, jobs, schedule)));
        part(homework, *method, content)
    };
    let title = format!("{}{}", lang.pick("Answers: ", "参考答案："), homework.title);
    page(homework, sheet, &title, formulas(lang), homework.methods.iter().zip(&sheet.schedules).map(part).collect())
}

fn formulas(lang: Lang) -> &'static str {
    lang.pick(
        "Turnaround = completion − arrival. Weighted turnaround = turnaround ÷ burst. Wait = turnaround − burst.",
        "周转时间 = 完成时间 − 到达时间；带权周转时间 = 周转时间 ÷ 运行时间；等待时间 = 周转时间 − 运行时间。",
    )
}

fn page(homework: &Homework, sheet: &Sheet, title: &str, words: &str, parts: Vec<Markup>) -> Markup {
    let (lang, number, seed) = (homework.lang, sheet.number, homework.seed);
    let student = match &*sheet.student {
        "" => text("p.unnamed", lang.pick("Name", "姓名")),
        name => text("p.student", name),
    };
    let mark = lang.pick(format!("Sheet {number} · seed {seed}"), format!("第 {number} 份 · 种子 {seed}"));
    let head = element("div.head", vec![text("h2", title), student, text("p.mark", &mark)]);
    let given = element("div.given", vec![jobs(lang, &sheet.jobs), text("p", words)]);
    element("article.paper", [head, given].into_iter().chain(parts).collect())
}

/// The table of jobs, without its empty columns.
fn jobs(lang: Lang, jobs: &[Job]) -> Markup {
    let rows = rows(&Plan { jobs: jobs.to_vec(), ..Plan::default() });
    let is_used = |column: &Column| rows.iter().any(|row| !row[column.place()].is_empty());
    let columns: Vec<_> = Column::ALL.into_iter().filter(is_used).collect();
    let head: Vec<_> = columns.iter().map(|column| heading(*column, lang)).collect();
    let cells = |cells: &[String; 5]| columns.iter().map(|column| cells[column.place()].clone()).collect::<Vec<_>>();
    table("table", &head, rows.iter().map(|one| row("tr", &cells(one))).collect())
}

/// What stands under a policy's name, after the rule that textbooks settle differently.
fn part(homework: &Homework, method: Method, content: Vec<Markup>) -> Markup {
    let (lang, rules) = (homework.lang, homework.rules);
    let rule = match method {
        Method::Of(Discipline::RoundRobin) => {
            let quantum = number(rules.quantum.0);
            let [english, chinese] = if rules.arrival_first { ["before", "前"] } else { ["after", "后"] };
            Some(lang.pick(
                format!("Quantum {quantum}. A job that arrives as a quantum ends queues {english} the preempted job."),
                format!("时间片为 {quantum}。时间片用完时恰好到达的作业，排在被中断的作业之{chinese}。"),
            ))
        }
        _ if method.has_priorities() => {
            let [english, chinese] = if rules.larger_first { ["larger", "大"] } else { ["smaller", "小"] };
            Some(lang.pick(format!("The {english} number goes first."), format!("数值{chinese}者优先。")))
        }
        _ => None,
    };
    let head = [text("h3", method.name(lang))].into_iter().chain(rule.map(|rule| text("p", &rule)));
    element("section", head.chain(content).collect())
}

fn results(lang: Lang, rows: Vec<Markup>) -> Markup {
    let head = lang.pick(
        ["Job", "Completion", "Turnaround", "Weighted turnaround", "Wait"],
        ["作业", "完成时间", "周转时间", "带权周转时间", "等待时间"],
    );
    table("table.results", &head, rows)
}

/// A Gantt chart as textbooks draw it: one strip, with the time below each boundary.
fn gantt(lang: Lang, jobs: &[Job], schedule: &Schedule) -> Markup {
    let longest = schedule.bars.iter().map(|bar| bar.end.since(bar.start).0).max().unwrap_or(1);
    let (mut items, mut free) = (Vec::new(), 0);
    let mut add = |name: Markup, start: u64, end: u64| {
        let width = ((end - start) * BARS.len() as u64).div_ceil(longest).clamp(1, BARS.len() as u64);
        let mut content = vec![text("span", &number(start)), name];
        content.extend((end == schedule.end().0).then(|| text("span.end", &number(end))));
        items.push(element(BARS[width as usize - 1], content));
    };
    for bar in &schedule.bars {
        if free < bar.start.0 {
            add(text("i", lang.pick("idle", "空闲")), free, bar.start.0);
        }
        add(text("b", &jobs[bar.job].name), bar.start.0, bar.end.0);
        free = bar.end.0;
    }
    element("ol.gantt", items)
}

/// The numbers that a policy compares, where the table of jobs does not show them.
fn choices(lang: Lang, method: Method, jobs: &[Job], schedule: &Schedule) -> Option<Markup> {
    let what = match method {
        Method::Hrrn => lang.pick("response ratios", "响应比"),
        Method::Of(Discipline::Srtf) => lang.pick("remaining times", "剩余时间"),
        Method::Of(_) => return None,
    };
    let figure = |&(job, [above, below]): &(usize, [u64; 2])| match method {
        Method::Hrrn => {
            let (waited, burst, ratio) = (number(above - below), number(below), above as f64 / below as f64);
            format!("{} ({waited} + {burst}) ÷ {burst} {}", jobs[job].name, equals(ratio, HUNDREDTH))
        }
        Method::Of(_) => format!("{} = {}", jobs[job].name, number(above)),
    };
    let line = |choice: &Choice| {
        let figures: Vec<_> = choice.ready.iter().map(figure).collect();
        let (at, figures, chosen) =
            (number(choice.at.0), figures.join(lang.pick(", ", "，")), &jobs[choice.chosen].name);
        let line = lang.pick(
            format!("At {at}, {what}: {figures} → {chosen}"),
            format!("时刻 {at} 的{what}：{figures} → {chosen}"),
        );
        text("li", &line)
    };
    Some(element("ul.choices", method.choices(jobs, schedule).iter().map(line).collect()))
}

/// Each job's figures as the sums that give them, and their means.
fn working(lang: Lang, jobs: &[Job], schedule: &Schedule) -> Vec<Markup> {
    let of_job = |(job, times): (&Job, &Times)| {
        let [arrival, burst, end, turnaround, wait] =
            [job.arrival.0, job.burst.0, times.end.0, times.turnaround.0, times.waiting.0].map(number);
        let sums = [
            format!("{end} − {arrival} = {turnaround}"),
            format!("{turnaround} ÷ {burst} {}", equals(weighted(job, times), HUNDREDTH)),
            format!("{turnaround} − {burst} = {wait}"),
        ];
        row("tr", &[&[job.name.clone(), end][..], &sums].concat())
    };
    let count = jobs.len();
    // Two more decimals than the table has.
    let unit = (10_u64.pow(walk::step(jobs).ilog10()) / 100).max(1);
    let mean = |of: fn(&Times) -> Duration| {
        let sum = schedule.times.iter().map(|times| of(times).0).sum();
        format!("{} ÷ {count} {}", number(sum), equals(schedule.mean(of), unit))
    };
    let weighted = mean_weighted(jobs, schedule);
    let means = [
        lang.pick("Mean", "平均").to_owned(),
        "–".to_owned(),
        mean(|times| times.turnaround),
        format!(
            "{} ÷ {count} {}",
            number(rounded(weighted * count as f64, HUNDREDTH / 10)),
            equals(weighted, HUNDREDTH)
        ),
        mean(|times| times.waiting),
    ];
    jobs.iter().zip(&schedule.times).map(of_job).chain([row("tr.means", &means)]).collect()
}

/// `= 2.5` or `≈ 2.33`, rounded to `unit` millionths.
fn equals(value: f64, unit: u64) -> String {
    let shown = rounded(value, unit);
    format!("{} {}", if (shown as f64 - value * 1e6).abs() < 1e-3 { '=' } else { '≈' }, number(shown))
}

/// In millionths. Halves go up, as at school, also where a float falls just short of one.
fn rounded(value: f64, unit: u64) -> u64 {
    (value * 1e6 / unit as f64 + 0.500_001) as u64 * unit
}
