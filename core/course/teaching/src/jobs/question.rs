//! Reads a printed question on CPU scheduling: its jobs, the policies that it asks for, and the
//! rules that its sentences state. The page and all commands use this reader.
//!
//! A rule that the question does not state has its default. A sentence that states a rule which
//! cannot be read becomes an [`OpenRule`], and the caller asks the user before it answers.
//!
//! The table is read first. The remaining text becomes tokens (`sentences.rs`, `lexicon.rs`), from
//! which each kind of rule takes its own. `leftovers.rs` then looks at what nobody has taken.

mod leftovers;
mod lexicon;
mod machine;
mod policies;
mod priorities;
mod queueing;
mod sentences;
mod times;

use super::table::{Grid, Meaning, PastedTable, format_micros, parse_jobs_with_io, read_grid};
use super::{FeedbackLevel, JOBS_MAX, Job, JobSet, SchedulingMethod, Settings};
use crate::markup::Lang;
use lexicon::{PREEMPTIVE_PRIORITY, PRIORITY, ROUND_ROBIN};
use sentences::{Prose, Sentence, Token};
use switchyard_base::clock::Duration;
use switchyard_scenario::{AdmissionOrder, IoBurst};
use switchyard_text::{selected_language, translate};

/// The maximum length of a sentence in an error, in characters.
const QUOTE_MAX: usize = 300;

/// A question as it was understood.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The jobs and their unit.
    pub table: PastedTable,
    /// The policies that the question asks for, each once and in the order of the text.
    pub methods: Vec<SchedulingMethod>,
    /// The rules that the question states.
    pub rules: StatedRules,
    /// The rules that the user must settle before the question can be answered.
    pub open_rules: Vec<OpenRule>,
    /// Whether a sentence gives the unit of the table or the order of its rows.
    changes_table: bool,
}

/// The rules that a question states. Times are in the unit of its table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StatedRules {
    /// The quanta of round robin. A question may ask for several, and the first one applies.
    pub quanta: Vec<Duration>,
    /// The time that a context switch takes.
    pub context_switch: Option<Duration>,
    /// Whether the larger priority number goes first.
    pub larger_first: Option<bool>,
    /// Whether a job that arrives as a quantum ends queues before the preempted job.
    pub arrival_first: Option<bool>,
    /// Whether jobs of equal priority take turns of one quantum.
    pub equals_take_turns: Option<bool>,
    /// Whether a job that another one preempts goes to the back of its queue.
    pub preempted_to_back: Option<bool>,
    /// The levels of the multilevel queues.
    pub levels: Option<Vec<FeedbackLevel>>,
    /// The number of CPUs.
    pub cpus: Option<u32>,
    /// The maximum number of jobs in memory, and the order in which they enter it.
    pub memory: Option<(u32, AdmissionOrder)>,
}

/// A rule that a question leaves unclear, or states in words that cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenRule {
    /// The kind of the rule.
    pub kind: RuleKind,
    /// The sentence that states the rule, or that makes it necessary.
    pub sentence: String,
}

/// The kinds of rules that a question can leave open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleKind {
    /// The policy.
    Policy,
    /// Whether priority scheduling preempts.
    Preemption,
    /// The quantum of round robin.
    Quantum,
    /// The time that a context switch takes.
    ContextSwitch,
    /// Whether the larger or the smaller priority number goes first.
    PriorityOrder,
    /// Whether an arriving or a preempted job queues first at the end of a quantum.
    QuantumEnd,
    /// The levels of the multilevel queues.
    Levels,
    /// The number of CPUs.
    Cpus,
    /// The maximum number of jobs in memory.
    MemoryLimit,
    /// A rule for which there is no setting, such as ageing, or numbers that belong in the table.
    Other,
}

/// The state while a question is read.
struct Reader<'a> {
    grid: &'a Grid,
    table: PastedTable,
    /// The valid jobs of the table.
    jobs: Vec<Job>,
    /// The I/O bursts of each job.
    io: Vec<Vec<IoBurst>>,
    sentences: Vec<Sentence>,
    /// The words of the cells that have not been found in the text yet.
    cells: Vec<String>,
    /// The index of the sentence that states the order of priorities.
    priority_sentence: Option<usize>,
    methods: Vec<SchedulingMethod>,
    rules: StatedRules,
    open_rules: Vec<OpenRule>,
}

impl Question {
    /// Reads any text for a user who does not see its grid. The notes then name the skipped lines of
    /// a text without rules.
    pub fn read(text: &str) -> Self {
        let mut grid = read_grid(text);
        // Without headings, the order of the columns is documented, and so is no guess.
        if !grid.has_headings() && grid.column_of(Meaning::Arrival).is_some() {
            for column in &mut grid.columns {
                column.is_guessed &= column.meaning == Meaning::Unused;
            }
        }

        let mut question = Self::from_grid(&grid);
        if !question.has_rules() {
            question.table.notes.extend(grid.describe_skipped(selected_language()));
        }
        question
    }

    /// Reads the question of a grid, whose meanings and rows the user may have corrected.
    pub fn from_grid(grid: &Grid) -> Self {
        let Prose { sentences, cells } = Prose::from_grid(grid);
        let unit = times::stated_unit(&sentences);
        let table = PastedTable::from_grid(grid, unit.unwrap_or_default().map(|(unit, _)| unit));
        let (parsed, io) = parse_jobs_with_io(&table.rows);
        let rows = table.rows.clone();
        let mut reader = Reader {
            grid,
            table,
            jobs: parsed.jobs.into_iter().map(|(_, job)| job).collect(),
            io,
            sentences,
            cells,
            priority_sentence: None,
            methods: Vec::new(),
            rules: StatedRules::default(),
            open_rules: Vec::new(),
        };
        if let Err(number) = unit
            && reader.table.unit.is_none()
        {
            reader.leave_open(RuleKind::Other, number);
        }
        if let Ok(Some((unit, number))) = unit
            && super::table::has_other_unit(grid, unit)
        {
            reader.leave_open(RuleKind::Other, number);
        }

        // A rule for ties, for memory or for levels names policies that the question does not ask
        // for, so those rules take their tokens first.
        reader.read_ties();
        reader.read_requeueing();
        reader.read_priority_order();
        reader.mark_priority_policies();
        reader.read_quanta();
        reader.read_context_switch();
        reader.read_cpus();
        reader.read_memory();
        reader.read_levels();
        reader.read_policies();
        reader.read_arrivals();
        reader.check_leftovers();

        let Reader { table, methods, rules, open_rules, .. } = reader;
        let changes_table = unit.is_ok_and(|unit| unit.is_some()) || table.rows != rows;
        let mut question = Self { table, methods, rules, open_rules: Vec::new(), changes_table };
        question.open_rules =
            open_rules.into_iter().filter(|it| question.depends_on(it.kind)).collect();
        question
    }

    /// Returns whether the sentences of the question add anything to its table.
    pub fn has_rules(&self) -> bool {
        !self.methods.is_empty()
            || self.rules != StatedRules::default()
            || !self.open_rules.is_empty()
            || self.changes_table
    }

    /// Returns the valid jobs of the table under `settings`.
    pub fn job_set(&self, settings: Settings) -> JobSet {
        let (parsed, io) = parse_jobs_with_io(&self.table.rows);
        JobSet { jobs: parsed.jobs.into_iter().map(|(_, job)| job).collect(), io, settings }
    }

    /// Returns whether a rule of `kind` may change the answer. A rule with two choices does not if
    /// both give the same schedule.
    fn depends_on(&self, kind: RuleKind) -> bool {
        let schedule = |method, larger_first, arrival_first| {
            let mut set = self.job_set(self.rules.to_settings());
            set.settings.larger_first = larger_first;
            set.settings.arrival_first = arrival_first;
            set.solve(method).ok().flatten()
        };
        let differ = |first: Option<_>, second| first.is_none() || first != second;

        match kind {
            _ if self.table.rows.len() > JOBS_MAX => true,
            RuleKind::Preemption => [false, true].into_iter().any(|larger_first| {
                self.rules.larger_first != Some(!larger_first)
                    && differ(
                        schedule(PRIORITY, larger_first, true),
                        schedule(PREEMPTIVE_PRIORITY, larger_first, true),
                    )
            }),
            RuleKind::PriorityOrder => [PRIORITY, PREEMPTIVE_PRIORITY]
                .into_iter()
                .any(|method| differ(schedule(method, false, true), schedule(method, true, true))),
            RuleKind::QuantumEnd if self.rules.quanta.len() == 1 => {
                differ(schedule(ROUND_ROBIN, false, false), schedule(ROUND_ROBIN, false, true))
            }
            _ => kind.affects_any(&self.methods),
        }
    }
}

impl Reader<'_> {
    /// Records that the sentence with the index `sentence` leaves a rule open.
    fn leave_open(&mut self, kind: RuleKind, sentence: usize) {
        let text = self.sentences[sentence].text.clone();
        self.quote(kind, &text);
    }

    /// Records an open rule. Each kind with a setting is asked once, and so is each sentence.
    fn quote(&mut self, kind: RuleKind, sentence: &str) {
        let is_asked = |rule: &OpenRule| {
            if kind == RuleKind::Other { rule.sentence == sentence } else { rule.kind == kind }
        };
        if !self.open_rules.iter().any(is_asked) {
            self.open_rules.push(OpenRule { kind, sentence: sentence.to_owned() });
        }
    }

    /// Returns the index of the job that `token` names. "Job 2" is also called "2".
    fn row_of(&self, token: &Token) -> Option<usize> {
        let is_named = |job: &Job| job.name.to_lowercase().rsplit(' ').next() == Some(&token.text);
        self.jobs.iter().position(is_named)
    }
}

impl StatedRules {
    /// Returns the stated rules, and the defaults for all others.
    pub fn to_settings(&self) -> Settings {
        let mut settings = Settings::default();

        settings.quantum = self.quanta.first().copied().unwrap_or(settings.quantum);
        settings.larger_first = self.larger_first.unwrap_or(settings.larger_first);
        settings.arrival_first = self.arrival_first.unwrap_or(settings.arrival_first);

        settings.context_switch = self.context_switch.unwrap_or(settings.context_switch);
        settings.equals_take_turns = self.equals_take_turns.unwrap_or(settings.equals_take_turns);
        settings.preempted_to_back = self.preempted_to_back.unwrap_or(settings.preempted_to_back);
        settings.cpus = self.cpus.unwrap_or(settings.cpus);
        if let Some(levels) = &self.levels {
            settings.levels.clone_from(levels);
        }
        if let Some((limit, admission)) = self.memory {
            settings.memory_limit = Some(limit);
            settings.admission = admission;
        }
        settings
    }

    /// Returns phrases for the rules of one schedule: the stated ones that `method` uses, and the
    /// `quantum` of round robin even if it is the default.
    pub fn describe_under(
        &self,
        method: SchedulingMethod,
        quantum: Duration,
        lang: Lang,
    ) -> Vec<String> {
        let mut rules = self.clone();
        let takes_turns = method == PREEMPTIVE_PRIORITY && self.equals_take_turns == Some(true);
        rules.quanta =
            if method == ROUND_ROBIN || takes_turns { vec![quantum] } else { Vec::new() };
        if !RuleKind::PriorityOrder.affects(method) {
            rules.larger_first = None;
        }
        if !RuleKind::QuantumEnd.affects(method) {
            rules.arrival_first = None;
        }
        rules.describe(lang)
    }

    /// Returns a short phrase for each stated rule, such as "quantum 4".
    pub fn describe(&self, lang: Lang) -> Vec<String> {
        let mut phrases = Vec::new();
        if !self.quanta.is_empty() {
            let quanta: Vec<_> = self.quanta.iter().map(|it| format_micros(it.0)).collect();
            let quanta = quanta.join(lang.pick(" or ", " 或 "));
            phrases.push(translate!(lang, "quantum {quanta}", "时间片为 {quanta}"));
        }
        if let Some(time) = self.context_switch {
            let time = format_micros(time.0);
            phrases.push(translate!(lang, "context switch {time}", "切换开销为 {time}"));
        }
        match self.larger_first {
            Some(true) => phrases.push(translate!(lang, "larger priority first", "优先数大者优先")),
            Some(false) => {
                phrases.push(translate!(lang, "smaller priority first", "优先数小者优先"))
            }
            None => {}
        }
        match self.arrival_first {
            Some(true) => phrases.push(translate!(
                lang,
                "an arriving job queues before a preempted one",
                "新到达的作业排在被抢占的作业之前"
            )),
            Some(false) => phrases.push(translate!(
                lang,
                "a preempted job queues before an arriving one",
                "被抢占的作业排在新到达的作业之前"
            )),
            None => {}
        }
        if self.equals_take_turns == Some(true) {
            phrases.push(translate!(lang, "equal priorities take turns", "优先级相同的作业轮转"));
        }
        if self.preempted_to_back == Some(true) {
            phrases.push(translate!(
                lang,
                "a preempted job goes to the back",
                "被抢占的作业排到队尾"
            ));
        }
        if let Some(levels) = &self.levels {
            let levels = FeedbackLevel::format_all(levels);
            phrases.push(translate!(lang, "levels {levels}", "各级队列为 {levels}"));
        }
        if let Some(cpus) = self.cpus {
            phrases.push(translate!(lang, "{cpus} CPUs", "{cpus} 个 CPU"));
        }
        if let Some((limit, admission)) = self.memory {
            let order = SchedulingMethod::from_admission(admission).name(lang);
            phrases.push(translate!(
                lang,
                "at most {limit} jobs in memory, admitted by: {order}",
                "内存中最多 {limit} 道作业，作业调度采用{order}"
            ));
        }
        phrases
    }
}

impl OpenRule {
    /// Returns the error for a user who has not settled this rule, although `flag` would.
    pub fn to_error(&self, flag: &str, lang: Lang) -> String {
        let sentence: String = self.sentence.chars().take(QUOTE_MAX).collect();
        let prompt = self.kind.prompt(lang);
        if self.kind == RuleKind::Other {
            return translate!(
                lang,
                "“{sentence}” may change the answer, and cannot be applied: put its numbers into \
                 the table, or delete it",
                "“{sentence}”可能影响答案，但无法采用：请把其中的数值写进表格，或将其删去"
            );
        }
        translate!(
            lang,
            "“{sentence}” leaves a rule open. {prompt} Say so with {flag}",
            "“{sentence}”没有说清一条规则。{prompt}请指定这项设置（{flag}）"
        )
    }
}

impl RuleKind {
    /// Returns whether a rule of this kind has a part in one of `methods`. If there is none, any may
    /// still be chosen.
    pub fn affects_any(self, methods: &[SchedulingMethod]) -> bool {
        methods.is_empty() || methods.iter().any(|method| self.affects(*method))
    }

    fn affects(self, method: SchedulingMethod) -> bool {
        use SchedulingMethod::{Feedback, Multilevel};
        match self {
            Self::Preemption | Self::PriorityOrder => {
                method.has_priorities() && method != Multilevel
            }
            Self::Quantum => [ROUND_ROBIN, PREEMPTIVE_PRIORITY].contains(&method),
            Self::QuantumEnd => [ROUND_ROBIN, Multilevel].contains(&method),
            Self::Levels => [Feedback, Multilevel].contains(&method),
            Self::Policy | Self::ContextSwitch | Self::Cpus | Self::MemoryLimit | Self::Other => {
                true
            }
        }
    }

    /// Returns the question that the user must answer.
    pub fn prompt(self, lang: Lang) -> &'static str {
        match self {
            Self::Policy => lang.pick("Which policy is meant?", "题目要求哪种调度算法？"),
            Self::Preemption => lang.pick(
                "Does a job of higher priority preempt the running one?",
                "优先级更高的作业是否抢占正在运行的作业？",
            ),
            Self::Quantum => lang.pick("How long is the quantum?", "时间片是多少？"),
            Self::ContextSwitch => {
                lang.pick("How long does a context switch take?", "切换开销是多少？")
            }
            Self::PriorityOrder => lang.pick(
                "Is the larger or the smaller number the higher priority?",
                "优先数大者优先，还是小者优先？",
            ),
            Self::QuantumEnd => lang.pick(
                "At the end of a quantum, does an arriving or the preempted job queue first?",
                "时间片用完时，新到达的作业和被抢占的作业谁先入队？",
            ),
            Self::Levels => lang.pick("Which levels do the queues have?", "各级队列如何设置？"),
            Self::Cpus => lang.pick("How many CPUs are there?", "有几个 CPU？"),
            Self::MemoryLimit => {
                lang.pick("How many jobs fit into memory?", "内存中最多容纳几道作业？")
            }
            Self::Other => lang.pick(
                "This sentence may state a rule that cannot be applied.",
                "这句话可能包含无法采用的规则。",
            ),
        }
    }
}
