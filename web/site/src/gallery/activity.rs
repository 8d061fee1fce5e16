//! The things to do that are not scenarios: sandboxes, stories, games, editors, tools and design
//! briefs. The Play page links to some of them, and the site's search finds them all.

use crate::book::{language_folder, read_static};
use anyhow::{Context as _, Error, Result};
use serde_json::{Value, json};
use switchyard_api::builtin::TITLES;
use switchyard_api::exercise::{BRIEFS, ExerciseFile, beat};
use switchyard_view::beat::rival_name;
use switchyard_view::story::{self, OPENING_STORY, SCHEDULING_STORY, Story};
use switchyard_view::text::{Lang, scenario_title};

/// Something that a visitor can open and do.
pub struct Activity {
    /// The address, relative to the site's root.
    pub url: String,
    pub title: String,
    /// The label of the search result, such as "Game".
    kind: &'static str,
    description: String,
    /// The phrases by which visitors look for it, in both languages and separated by commas.
    keywords: String,
}

/// An activity whose texts are written here. Each pair is in English and Chinese.
struct Tool {
    /// The address, in which `[[lang]]` stands for the folder of the language.
    url: &'static str,
    kind: [&'static str; 2],
    title: [&'static str; 2],
    description: [&'static str; 2],
    keywords: &'static str,
}

const SANDBOX: [&str; 2] = ["Sandbox", "沙盒"];
const GAME: [&str; 2] = ["Game", "游戏"];
const EDITOR: [&str; 2] = ["Editor", "编辑器"];
const TOOL: [&str; 2] = ["Tool", "工具"];

/// The tools. Of two that match a query equally well, the search shows the earlier one first.
const TOOLS: [Tool; 14] = [
    Tool {
        url: "play/#raft-sandbox",
        kind: SANDBOX,
        title: ["Raft sandbox", "Raft 沙盒"],
        description: [
            "Crash the leader of five Raft nodes, cut their links, and watch the election and the logs.",
            "让五个 Raft 节点的领导者宕机，或切断链路，观察选举和日志。",
        ],
        keywords: "raft, sandbox, playground, consensus, election, leader election, 沙盒, 演练场, 共识, 选举",
    },
    Tool {
        url: "play/#scheduling-sandbox",
        kind: SANDBOX,
        title: ["Scheduling sandbox", "调度沙盒"],
        description: [
            "Switch between round robin, least connections and other balancers, send a burst, and compare the waits.",
            "在轮询、最少连接等负载均衡策略之间切换，发送一批突发任务，比较等待时间。",
        ],
        keywords: "scheduling, scheduler, sandbox, load balancing, load balancer, round robin, \
                   least connections, 沙盒, 调度, 负载均衡, 轮询, 最少连接",
    },
    Tool {
        url: "play/#game",
        kind: GAME,
        title: ["Can you break Raft?", "你能攻破 Raft 吗？"],
        description: [
            "A game in levels: crash nodes and cut links to find out why Raft needs each of its rules.",
            "闯关游戏：让节点宕机、切断链路，弄清 Raft 的每条规则为什么不可少。",
        ],
        keywords: "game, games, play, levels, raft, consensus, 游戏, 闯关, 关卡, 共识",
    },
    Tool {
        url: "play/#schedule",
        kind: GAME,
        title: ["Can you beat the scheduler?", "你能胜过调度器吗？"],
        description: [
            "A game in levels: order and deal out the tasks yourself, and compare your waits with those of the classic policies.",
            "闯关游戏：亲手给任务排序、分配节点，再和经典策略比一比等待时间。",
        ],
        keywords: "game, games, play, levels, scheduling, scheduler, load balancing, round robin, \
                   游戏, 闯关, 关卡, 调度, 负载均衡",
    },
    Tool {
        url: "play/#raft",
        kind: EDITOR,
        title: ["Write your own Raft", "自己写一个 Raft"],
        description: [
            "Write a Raft node in JavaScript, and be shown the run and the line in which it breaks a rule.",
            "用 JavaScript 写一个 Raft 节点，查看它在哪次运行、哪一行代码违反了规则。",
        ],
        keywords: "raft, editor, code, implement, javascript, checker, bug, 6.824 lab, 6.5840 lab, \
                   编辑器, 编程, 实现, 实验",
    },
    Tool {
        url: "play/#write=balance",
        kind: EDITOR,
        title: ["Write your own balancer", "自己写负载均衡器"],
        description: [
            "Write a script that picks the node for each task, and compare it with the built-in balancers.",
            "写一段脚本，为每个任务挑选节点，再与内置的负载均衡策略比较。",
        ],
        keywords: "editor, code, script, policy, load balancing, load balancer, 编辑器, 编程, 脚本, 负载均衡",
    },
    Tool {
        url: "play/#write=queue",
        kind: EDITOR,
        title: ["Write your own scheduler", "自己写调度器"],
        description: [
            "Write a script that picks the task to run next, and compare it with the built-in disciplines.",
            "写一段脚本，决定下一个运行哪个任务，再与内置的调度算法比较。",
        ],
        keywords: "editor, code, script, policy, scheduler, queue discipline, 编辑器, 编程, 脚本, 调度算法",
    },
    Tool {
        url: "play/#write=place",
        kind: EDITOR,
        title: ["Write your own placement", "自己写放置策略"],
        description: [
            "Write a script that scores the nodes on which a task fits.",
            "写一段脚本，给放得下任务的节点打分。",
        ],
        keywords: "editor, code, script, policy, 编辑器, 编程, 脚本",
    },
    Tool {
        url: "play/#write=retry",
        kind: EDITOR,
        title: ["Write your own retries", "自己写重试策略"],
        description: [
            "Write a script that says how long a client waits before it tries again, or gives up.",
            "写一段脚本，决定客户端等多久再试，或者放弃。",
        ],
        keywords: "editor, code, script, policy, 编辑器, 编程, 脚本",
    },
    Tool {
        url: "play/#write=autoscaler",
        kind: EDITOR,
        title: ["Write your own autoscaler", "自己写自动伸缩器"],
        description: [
            "Write a script that says how many replicas to run.",
            "写一段脚本，决定运行多少个副本。",
        ],
        keywords: "editor, code, script, policy, 编辑器, 编程, 脚本",
    },
    Tool {
        url: "play/#build",
        kind: TOOL,
        title: ["Build a system", "搭建系统"],
        description: [
            "Capacity planning: add tiers and load, find the bottleneck, and find the minimum replicas for a latency goal.",
            "容量规划：设定各层和负载，找出瓶颈，求出达到延迟目标所需的最少副本数。",
        ],
        keywords: "capacity planning, sizing, builder, bottleneck, replicas, system design, 容量规划, 系统设计",
    },
    Tool {
        url: "play/#cluster",
        kind: TOOL,
        title: ["Your Kubernetes cluster", "你的 Kubernetes 集群"],
        description: [
            "Drop the output of kubectl, and ask why a pod is pending, what a drain does, and how much more fits.",
            "拖入 kubectl 的输出，查看 Pod 为什么 Pending、排空节点会怎样、还能放下多少。",
        ],
        keywords: "kubectl, kubernetes, k8s, pod, pending, drain",
    },
    Tool {
        url: "lab/",
        kind: TOOL,
        title: ["Laboratory: check your own history", "实验室：检查你自己的历史"],
        description: [
            "Drop a history of Jepsen, Elle or porcupine on the laboratory, and see whether it is linearizable.",
            "把 Jepsen、Elle 或 porcupine 的历史拖进实验室，检查它是否满足线性一致性。",
        ],
        keywords: "laboratory, jepsen, elle, porcupine, shiviz, opentelemetry, 实验室",
    },
    Tool {
        url: "embed/guide/[[lang]]/figure.html",
        kind: ["Guide", "指南"],
        title: ["Embed a figure in your page", "把图嵌入你的网页"],
        description: [
            "Put a live run, such as a Raft election or a queue, into your course page, blog or slides.",
            "把一次可交互的运行（如 Raft 选举或排队）放进你的课程网页、博客或幻灯片。",
        ],
        keywords: "embed, iframe, slides, blog, 嵌入, 幻灯片, 博客",
    },
];

impl Activity {
    /// Returns every activity, in the order that settles ties in the search.
    pub fn all(lang: Lang) -> Result<Vec<Self>> {
        let mut all: Vec<_> = TOOLS.iter().map(|tool| Self::from_tool(tool, lang)).collect();
        for key in story::builtin_keys() {
            all.push(Self::from_story(key, lang)?);
        }
        all.append(&mut Self::scheduling_levels(lang));
        all.append(&mut Self::briefs(lang)?);
        Ok(all)
    }

    /// Returns the built-in story `key`, which its first sentence describes.
    pub fn from_story(key: &str, lang: Lang) -> Result<Self> {
        let path = format!("stories/{key}.yaml");
        let Story { title, steps, .. } =
            Story::parse(&read_static(&path)?).map_err(Error::msg).context(path)?;
        let first_step = steps.first().context("a story has a step")?;

        let subject = story_subject(key, lang);
        Ok(Self {
            url: format!("play/#story={key}"),
            title: title.translate(lang.tag()).to_owned(),
            kind: lang.pick("Story", "故事"),
            description: first_step.say.translate(lang.tag()).to_owned(),
            keywords: format!("story, stories, watch, 故事, 讲解, {key}, {subject}"),
        })
    }

    /// Returns the levels of the game of scheduling. Each is found by the policy that it shows to fail.
    fn scheduling_levels(lang: Lang) -> Vec<Self> {
        let mut levels = Vec::new();
        for (number, level) in (1..).zip(beat::levels()) {
            levels.push(Self {
                url: format!("play/#schedule={number}"),
                title: level.texts.title.translate(lang.tag()).to_owned(),
                kind: lang.pick("Game", "游戏"),
                description: level.texts.task.translate(lang.tag()).to_owned(),
                keywords: rival_name(&level.naive, lang).to_owned(),
            });
        }
        levels
    }

    /// Returns the design briefs, from easy to hard.
    pub fn briefs(lang: Lang) -> Result<Vec<Self>> {
        let mut briefs = Vec::new();
        for (key, text) in BRIEFS {
            let file = ExerciseFile::parse(text).map_err(Error::msg).context(*key)?;
            briefs.push(Self {
                url: format!("play/?exercise={key}"),
                title: file.title.translate(lang.tag()).to_owned(),
                kind: lang.pick("Design brief", "设计题"),
                description: file.task.translate(lang.tag()).to_owned(),
                keywords: format!("design briefs, system design, 设计题, 系统设计, {key}"),
            });
        }
        Ok(briefs)
    }

    /// Returns the activity's entry in the search data.
    pub fn search_entry(&self) -> Value {
        let Self { url, title, kind, description, keywords } = self;
        let href = format!("../../{url}");
        json!({ "href": href, "kind": kind, "page": title, "title": "", "text": description, "keywords": keywords })
    }

    fn from_tool(tool: &Tool, lang: Lang) -> Self {
        let [kind, title, description] = [tool.kind, tool.title, tool.description]
            .map(|[english, chinese]| lang.pick(english, chinese));
        Self {
            url: tool.url.replace("[[lang]]", language_folder(lang)),
            title: title.to_owned(),
            kind,
            description: description.to_owned(),
            keywords: tool.keywords.to_owned(),
        }
    }
}

/// Returns keywords for the subject of the story `key`, which its title need not name.
fn story_subject(key: &str, lang: Lang) -> &'static str {
    match key {
        OPENING_STORY => "consensus, election, leader election, 共识, 选举",
        SCHEDULING_STORY => "load balancing, round robin, 调度, 负载均衡, 轮询",
        _ => {
            let scenario = TITLES.iter().find(|(scenario, _)| *scenario == key);
            scenario.map_or("", |(_, title)| scenario_title(lang, key).unwrap_or(title))
        }
    }
}
