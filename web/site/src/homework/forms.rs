//! The table of the students' forms, from which the hub's cards, each page's switcher and the
//! forms' entries in the search are made.

use crate::book::language_folder;
use crate::miniature::{miniature, questions, schedules};
use anyhow::Result;
use serde_json::{Value, json};
use switchyard_diagram::svg::SvgBuilder;
use switchyard_view::text::Lang;

/// A form in which a student types one kind of question.
struct Form {
    /// The address of the form, relative to a page of the section.
    address: &'static str,
    /// The address of a practice question.
    practice: &'static str,
    /// The name in English and in Chinese.
    name: [&'static str; 2],
    /// A description of the form's answers, in English and in Chinese.
    detail: [&'static str; 2],
    /// The phrases by which students search for the form, separated by commas.
    keywords: &'static str,
    draw: fn(&mut SvgBuilder, Lang) -> Result<()>,
}

const FORMS: [Form; 5] = [
    Form {
        address: "[[root]]play/index.html#jobs",
        practice: "[[root]]play/index.html#practice=rr",
        name: ["Type your jobs", "输入作业表"],
        detail: [
            "Get the Gantt chart and the waiting times under FCFS, SJF, round robin and more.",
            "得到先来先服务、短作业优先、时间片轮转等算法的甘特图和等待时间。",
        ],
        keywords: "gantt chart, calculator, cpu scheduling, round robin, fcfs, sjf, srtf, turnaround time, \
                   甘特图, 进程调度, 时间片轮转, 周转时间",
        draw: schedules::round_robin,
    },
    Form {
        address: "[[root]]play/index.html#periodic",
        practice: "[[root]]play/index.html#practice=rm",
        name: ["Type your periodic tasks", "输入周期任务"],
        detail: [
            "See whether rate monotonic, EDF or least laxity meets every deadline.",
            "看看速率单调、最早截止时间优先和最低松弛度优先能否满足所有截止时间。",
        ],
        keywords: "real-time scheduling, rate monotonic, edf, 实时调度, 速率单调",
        draw: questions::periodic_tasks,
    },
    Form {
        address: "events.html",
        practice: "events.html#practice=1",
        name: ["Type your events", "输入事件"],
        detail: [
            "Get the Lamport and vector timestamps, and see which events are concurrent.",
            "得到 Lamport 时间戳和向量时间戳，看出哪些事件是并发的。",
        ],
        keywords: "lamport clocks, vector clocks, 逻辑时钟, 向量时钟",
        draw: questions::events,
    },
    Form {
        address: "logs.html",
        practice: "logs.html#practice=1",
        name: ["Type your logs", "输入 Raft 日志"],
        detail: [
            "See whether Raft logs can occur, who can be elected, and which entries are safe.",
            "判断这些日志能否出现、谁能当选、哪些条目是安全的。",
        ],
        keywords: "raft logs, raft 日志",
        draw: questions::logs,
    },
    Form {
        address: "paxos.html",
        practice: "paxos.html#practice=1",
        name: ["Type a Paxos run", "输入 Paxos 运行过程"],
        detail: [
            "Follow each acceptor’s promises, and see when a value is chosen.",
            "逐步查看每个接受者的承诺，以及值在何时被选定。",
        ],
        keywords: "paxos rounds, acceptors, proposers",
        draw: questions::paxos,
    },
];

/// Returns the hub's picture cards, each with a link to its practice.
pub fn cards_html(lang: Lang) -> Result<String> {
    let practise = lang.pick("Practise", "做练习");
    let mut cards = String::new();
    for form in &FORMS {
        let Form { address, practice, .. } = form;
        let [name, detail] = [form.name, form.detail].map(|[en, zh]| lang.pick(en, zh));
        let picture = miniature(|svg| (form.draw)(svg, lang))?;
        cards += &format!(
            "<li><a href=\"{address}\">{picture}<strong>{name}</strong> <span>{detail}</span></a>\
             <a class=\"practise\" href=\"{practice}\" aria-label=\"{practise}: {name}\">{practise}</a></li>"
        );
    }
    Ok(format!("<ul class=\"picture-cards forms\">{cards}</ul>"))
}

/// Returns the entries of the hub and of each form in the search data.
pub fn search_entries(lang: Lang) -> Vec<Value> {
    let entry = |href: &str, name: &str, text: &str, keywords: &str| {
        let href = href.replace("[[root]]", "../../");
        let keywords = format!("homework, practice, 作业, 习题, {keywords}");
        json!({ "href": href, "page": name, "title": "", "text": text, "keywords": keywords })
    };
    let mut entries = vec![entry(
        "index.html",
        lang.pick("Check your homework", "核对习题答案"),
        lang.pick(
            "Type a question about scheduling, clocks, Raft or Paxos, and get its worked answer.",
            "输入调度、时钟、Raft 或 Paxos 的习题，得到详细的解答。",
        ),
        "answers, 答案",
    )];
    for form in &FORMS {
        let [name, detail] = [form.name, form.detail].map(|[en, zh]| lang.pick(en, zh));
        entries.push(entry(form.address, name, detail, form.keywords));
    }
    entries
}

/// Returns the heading of the page `file`, which opens a menu of all forms.
pub fn switcher_html(heading: &str, file: &str, lang: Lang) -> String {
    let mut links = String::new();
    for Form { address, name: [english, chinese], .. } in FORMS {
        let current = if address == file { "page" } else { "false" };
        let name = lang.pick(english, chinese);
        links += &format!("<a href=\"{address}\" aria-current=\"{current}\">{name}</a>");
    }
    let hub = format!("[[root]]homework/{}/index.html", language_folder(lang));
    let all = lang.pick("All kinds of question", "全部题型");
    let label = lang.pick("Kinds of question", "题型");
    format!(
        "<details class=\"switcher\"><summary><h1>{heading}</h1></summary>\
         <nav aria-label=\"{label}\">{links}<a href=\"{hub}\">{all}</a></nav></details>"
    )
}
