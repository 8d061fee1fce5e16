//! Reads a whole text into a [`Run`]: finds the acceptors, ballots and proposers of its statements.

use super::names::{self, ACCEPTORS_MAX, ACCEPTORS_MIN, expand, intern, split_number};
use super::pattern::Names;
use super::run::{
    BallotInfo, BallotNumber, Event, Fault, Message, Phase, Run, State, Step, ballot_at, ballot_of,
    rank,
};
use super::statement::{self, Delivery, Start, Statement};
use super::tokens::{is_same, plain, tokenise};
use super::{rows, unnamed};
use crate::markup::Lang;
use switchyard_base::ids::ReplicaId;
use switchyard_base::order::Sort as _;
use switchyard_consensus::{Ballot, ReplicaSet};
use switchyard_text::translate;

/// The maximum length of a text, in bytes.
const TEXT_MAX: usize = 20_000;
/// The maximum number of statements. Each message of a row counts as one.
const STATEMENTS_MAX: usize = 120;

/// A statement with its position in the text.
struct Line {
    number: usize,
    is_in_row: bool,
    statement: Statement,
}

struct Reader {
    run: Run,
    lang: Lang,
    /// The first spelling of each acceptor and proposer.
    nodes: Vec<String>,
    /// The first spelling of each value.
    values: Vec<String>,
}

/// Reads a run. An error names its line.
pub fn read(text: &str, lang: Lang) -> Result<Run, String> {
    let mut lines = parse_lines(text, lang)?;
    clear_empty_promises(&mut lines);
    let proposers = proposers(&lines);
    let mut run = Run { ballots: ballots(&lines), ..Run::default() };
    find_acceptors(&mut run, &lines, &proposers, lang)?;
    run.start = vec![State::default(); run.acceptors.len()];
    run.unstated_promises = run.all();

    let mut nodes = run.acceptors.clone();
    for proposer in &proposers {
        intern(&mut nodes, proposer);
    }
    let mut reader = Reader { run, lang, nodes, values: Vec::new() };
    for line in &lines {
        reader.add(line).map_err(|message| at_line(line.number, &message, lang))?;
    }
    reader.infer_proposers(&proposers);
    reader.place_idle_wishes(&lines, &proposers)?;
    reader.check_reused_ballots(&lines)?;
    reader.assign_wishes(&lines);

    let mut run = reader.run;
    let has_states = lines.iter().any(|line| matches!(line.statement, Statement::Start(_)));
    if run.steps.is_empty() && !has_states {
        return Err(translate!(
            lang,
            "Type a step, such as “P1: prepare 1 -> A B”.",
            "请输入一个步骤，例如“P1: prepare 1 -> A B”。"
        ));
    }
    unnamed::infer_values(&mut run, lang);
    rows::interleave(&mut run, lang);
    Ok(run)
}

fn at_line(number: usize, message: &str, lang: Lang) -> String {
    translate!(lang, "Line {number}: {message}", "第 {number} 行：{message}")
}

fn parse_lines(text: &str, lang: Lang) -> Result<Vec<Line>, String> {
    if text.len() > TEXT_MAX {
        return Err(translate!(
            lang,
            "The text is too long. A run has at most {TEXT_MAX} bytes.",
            "文本太长，最多只能有 {TEXT_MAX} 字节。"
        ));
    }

    let mut lines = Vec::new();
    for (index, line) in plain(text).lines().enumerate() {
        let number = index + 1;
        let code = line.split('#').next().and_then(|code| code.split("//").next());
        for part in code.unwrap_or_default().split(';').filter(|part| !part.trim().is_empty()) {
            let tokens = tokenise(part, lang).map_err(|error| at_line(number, &error, lang))?;
            let parsed =
                statement::parse(&tokens, lang).map_err(|error| at_line(number, &error, lang))?;
            for statement in parsed.statements {
                lines.push(Line { number, is_in_row: parsed.is_row, statement });
            }
            if lines.len() > STATEMENTS_MAX {
                let message = translate!(
                    lang,
                    "A run has at most {STATEMENTS_MAX} steps and other statements.",
                    "步骤和其他语句合计不能超过 {STATEMENTS_MAX} 条。"
                );
                return Err(at_line(number, &message, lang));
            }
        }
    }
    Ok(lines)
}

/// Reads `promised 0` as no promise, as some courses do, unless a proposal needs promises for
/// ballot 0 from before the start.
fn clear_empty_promises(lines: &mut [Line]) {
    let zero = BallotNumber { round: 0, server: String::new() };
    let is_sent = |phase| {
        lines.iter().any(|line| {
            matches!(&line.statement, Statement::Message(Delivery { request, .. })
                if request.ballot == zero && request.phase == phase)
        })
    };
    let is_held = lines.iter().any(|line| {
        matches!(&line.statement, Statement::Start(Start { accepted: Some((number, _)), .. })
            if *number == zero)
    });
    if is_held || is_sent(Phase::Accept) && !is_sent(Phase::Prepare) {
        return;
    }

    for line in lines {
        if let Statement::Start(start) = &mut line.statement {
            start.promised.take_if(|number| *number == zero);
        }
    }
}

fn proposers(lines: &[Line]) -> Vec<String> {
    let mut proposers = Vec::new();
    for line in lines {
        let named = match &line.statement {
            Statement::Proposers(words) => expand(words).into_iter().take(ACCEPTORS_MAX).collect(),
            Statement::Wish { proposer, .. }
            | Statement::Message(Delivery { sender: Some(proposer), .. }) => vec![proposer.clone()],
            _ => Vec::new(),
        };
        for name in named {
            intern(&mut proposers, &name);
        }
    }
    proposers
}

fn ballots(lines: &[Line]) -> Vec<BallotInfo> {
    let mut numbers = Vec::new();
    for line in lines {
        match &line.statement {
            Statement::Message(delivery) => numbers.push(delivery.request.ballot.clone()),
            Statement::Start(Start { promised, accepted, .. }) => {
                numbers.extend(promised.clone());
                numbers.extend(accepted.as_ref().map(|(number, _)| number.clone()));
            }
            _ => {}
        }
    }
    numbers.order_by(|a, b| a.key().cmp(&b.key()));
    numbers.dedup();
    numbers
        .into_iter()
        .map(|number| BallotInfo { number, proposer: None, own_value: None })
        .collect()
}

/// Sets the acceptors to those that the text lists, or else to those that it mentions.
fn find_acceptors(
    run: &mut Run,
    lines: &[Line],
    proposers: &[String],
    lang: Lang,
) -> Result<(), String> {
    let mut lists = lines.iter().filter_map(|line| match &line.statement {
        Statement::Acceptors(words) => Some((line.number, words)),
        _ => None,
    });
    let list = lists.next();
    if let Some((number, _)) = lists.next() {
        let message = lang.pick("List the acceptors only once.", "接受者只能列出一次。");
        return Err(at_line(number, message, lang));
    }

    let Some((number, words)) = list else {
        let mentioned = mentioned_acceptors(lines, proposers, ACCEPTORS_MAX, lang)?;
        let count = names::implied_count(&mentioned);
        run.acceptors = names::complete(mentioned, count);
        let names = lang.join_with_and(&run.acceptors);
        run.notes.push(translate!(
            lang,
            "The acceptors are taken to be {names}. If there are more, add a line such as “acceptors: 7”.",
            "这里假定接受者是 {names}。如果还有别的接受者，请加一行，例如“acceptors: 7”。"
        ));
        return Ok(());
    };

    for name in expand(words) {
        intern(&mut run.acceptors, &name);
    }
    let stated_count = if let [word] = &words[..] { word.parse().ok() } else { None };
    if !(ACCEPTORS_MIN..=ACCEPTORS_MAX).contains(&stated_count.unwrap_or(run.acceptors.len())) {
        let message = translate!(
            lang,
            "A run has {ACCEPTORS_MIN} to {ACCEPTORS_MAX} acceptors.",
            "接受者必须有 {ACCEPTORS_MIN} 到 {ACCEPTORS_MAX} 个。"
        );
        return Err(at_line(number, &message, lang));
    }
    if let Some(count) = stated_count {
        run.acceptors = names::complete(mentioned_acceptors(lines, proposers, count, lang)?, count);
    }
    Ok(())
}

fn mentioned_acceptors(
    lines: &[Line],
    proposers: &[String],
    max: usize,
    lang: Lang,
) -> Result<Vec<String>, String> {
    let mut mentioned = Vec::new();
    for line in lines {
        let named = match &line.statement {
            Statement::Message(Delivery { receivers: names, .. })
            | Statement::Start(Start { names, .. }) => expand(&names.words),
            Statement::Fault(name, _) if !proposers.iter().any(|other| is_same(name, other)) => {
                vec![name.clone()]
            }
            _ => Vec::new(),
        };
        for name in named {
            intern(&mut mentioned, &name);
            // A stray word after the receivers must not become an acceptor.
            if names::is_short(&name) != names::is_short(&mentioned[0]) {
                let first = &mentioned[0];
                let message = translate!(
                    lang,
                    "If both {first} and {name} are acceptors, list them all, as in “acceptors: A B C”.",
                    "如果 {first} 和 {name} 都是接受者，请列出全部接受者，例如“acceptors: A B C”。"
                );
                return Err(at_line(line.number, &message, lang));
            }
            if mentioned.len() > max {
                let message = translate!(
                    lang,
                    "With {name}, there are more than {max} acceptors.",
                    "加上 {name}，接受者就超过 {max} 个了。"
                );
                return Err(at_line(line.number, &message, lang));
            }
        }
    }
    Ok(mentioned)
}

impl Reader {
    fn add(&mut self, line: &Line) -> Result<(), String> {
        let event = match &line.statement {
            Statement::Message(delivery) => Event::Message(self.message(delivery)?),
            Statement::Fault(name, fault) => self.fault(name, *fault, line.is_in_row)?,
            Statement::Start(start) => return self.set_start(start),
            Statement::Wish { value, .. } => {
                intern(&mut self.values, value);
                return Ok(());
            }
            Statement::Acceptors(_) | Statement::Proposers(_) => return Ok(()),
        };
        self.run.steps.push(Step { line: line.number, is_in_row: line.is_in_row, event });
        Ok(())
    }

    fn fault(&self, name: &str, fault: Fault, is_in_row: bool) -> Result<Event, String> {
        let nodes = if is_in_row { &self.run.acceptors } else { &self.nodes };
        let known = nodes.iter().find(|known| is_same(known, name));
        let name = known.ok_or_else(|| self.unknown(name))?;
        let is_partial = matches!(fault, Fault::Forget { .. }) && fault != Fault::FORGET_ALL;
        if is_partial && !self.run.acceptors.contains(name) {
            return Err(translate!(
                self.lang,
                "{name} is not an acceptor. For a proposer, write “{name} forgets everything”.",
                "{name} 不是接受者。提议者丢失状态请写成“{name} forgets everything”。"
            ));
        }
        Ok(Event::Fault(name.clone(), fault))
    }

    fn message(&mut self, delivery: &Delivery) -> Result<Message, String> {
        let Delivery { request, sender, receivers, unheard } = delivery;
        let receivers = self.acceptors(receivers)?;
        let strangers = self.listed(&unheard.words)?.difference(receivers);
        if let Some(name) = self.run.names(strangers).first() {
            return Err(self.no_reply(name));
        }
        let unheard = self.acceptors(unheard)?.intersection(receivers);

        let ballot = self.ballot(&request.ballot);
        let sender = sender.as_ref().map(|name| intern(&mut self.nodes, name));
        let value = request.value.as_ref().map(|value| intern(&mut self.values, value));
        let info = &mut self.run.ballots[rank(ballot)];
        if info.proposer.is_none() {
            info.proposer.clone_from(&sender);
        }
        Ok(Message { phase: request.phase, ballot, sender, value, receivers, unheard })
    }

    fn set_start(&mut self, start: &Start) -> Result<(), String> {
        let Start { names, states_promise, promised, accepted } = start;
        if !self.run.steps.is_empty() && (*states_promise || accepted.is_some()) {
            return Err(statement::start_advice(self.lang));
        }
        let promised = promised.as_ref().map_or(Ballot::NONE, |number| self.ballot(number));
        let accepted = accepted
            .as_ref()
            .map(|(number, value)| (self.ballot(number), intern(&mut self.values, value)));

        let acceptors = self.acceptors(names)?;
        if *states_promise {
            self.run.unstated_promises = self.run.unstated_promises.difference(acceptors);
        }
        for id in acceptors.iter() {
            let state = &mut self.run.start[id.index()];
            if accepted.is_some() {
                state.accepted.clone_from(&accepted);
            }
            // Accepting a ballot also promises it.
            state.promised =
                if *states_promise { promised } else { state.promised.max(ballot_of(&accepted)) };
        }
        Ok(())
    }

    /// Gives an unclaimed ballot such as 3.1 to the proposer of 2.1, or else to P1 or S1.
    fn infer_proposers(&mut self, proposers: &[String]) {
        for index in 0..self.run.ballots.len() {
            let BallotInfo { number, proposer, .. } = &self.run.ballots[index];
            if proposer.is_some() || number.server.is_empty() {
                continue;
            }

            let mut siblings =
                self.run.ballots.iter().filter(|other| other.number.server == number.server);
            let sibling = siblings.find_map(|other| other.proposer.as_ref());
            let namesake = proposers.iter().find(|name| {
                is_same(name, &number.server)
                    || split_number(name).is_some_and(|(_, id)| id.to_string() == number.server)
            });
            let proposer = sibling.or(namesake).map(|name| intern(&mut self.nodes, name));
            self.run.ballots[index].proposer = proposer;
        }
    }

    /// Gives the only proposer the only ballot without a proposer or a value. In any other case, a
    /// wish that might be meant for such a ballot is an error.
    fn place_idle_wishes(&mut self, lines: &[Line], proposers: &[String]) -> Result<(), String> {
        let mut open = Vec::new();
        for (index, info) in self.run.ballots.iter().enumerate() {
            let ballot = ballot_at(index);
            let is_used = self.run.messages().any(|message| message.ballot == ballot);
            if is_used && info.proposer.is_none() && !self.run.names_value(ballot) {
                open.push(index);
            }
        }
        let Some(&first) = open.first() else { return Ok(()) };

        for line in lines {
            let Statement::Wish { proposer, .. } = &line.statement else { continue };
            let name = intern(&mut self.nodes, proposer);
            if self.run.ballots.iter().any(|info| info.proposer.as_ref() == Some(&name)) {
                continue;
            }

            let BallotInfo { number, proposer, .. } = &mut self.run.ballots[first];
            if open.len() > 1 || proposers.len() > 1 || !number.server.is_empty() {
                let message = translate!(
                    self.lang,
                    "Say which ballot belongs to {name}, as in “{name}: prepare {number} -> all”.",
                    "请写明哪个提案号属于 {name}，例如“{name}: prepare {number} -> all”。"
                );
                return Err(at_line(line.number, &message, self.lang));
            }
            *proposer = Some(name);
        }
        Ok(())
    }

    /// Refuses a new wish for a ballot that its proposer forgets and prepares again, because a
    /// ballot has room for only one wish.
    fn check_reused_ballots(&self, lines: &[Line]) -> Result<(), String> {
        for BallotInfo { number, proposer, .. } in &self.run.ballots {
            let Some(owner) = proposer else { continue };
            let (mut is_used, mut is_forgotten, mut is_reused) = (false, false, false);
            let mut new_wish = None;
            for line in lines {
                match &line.statement {
                    Statement::Message(Delivery { request, .. }) if request.ballot == *number => {
                        is_used = true;
                        is_reused |= is_forgotten && request.phase == Phase::Prepare;
                        if let (true, Some(line)) = (is_reused, new_wish) {
                            let message = translate!(
                                self.lang,
                                "{owner} uses ballot {number} twice. Leave out what it wants, and name the values as in “accept {number} X -> all”.",
                                "{owner} 两次使用提案号 {number}。请删去它的 wants 语句，直接写明值，例如“accept {number} X -> all”。"
                            );
                            return Err(at_line(line, &message, self.lang));
                        }
                    }
                    Statement::Fault(name, Fault::FORGET_ALL) if is_same(name, owner) => {
                        is_forgotten = is_used;
                    }
                    Statement::Wish { proposer, .. } if is_used && is_same(proposer, owner) => {
                        new_wish = Some(line.number);
                    }
                    _ => {}
                }
            }
        }
        Ok(())
    }

    /// Gives each ballot the last value that its proposer wants before its first accept message,
    /// or else the first one after that.
    fn assign_wishes(&mut self, lines: &[Line]) {
        for info in &mut self.run.ballots {
            let Some(owner) = &info.proposer else { continue };
            let mut wish = None;
            let mut is_sent = false;
            for line in lines {
                match &line.statement {
                    Statement::Wish { proposer, value }
                        if is_same(proposer, owner) && !(is_sent && wish.is_some()) =>
                    {
                        wish = Some(intern(&mut self.values, value));
                    }
                    Statement::Message(Delivery { request, .. }) => {
                        is_sent |= request.phase == Phase::Accept && request.ballot == info.number;
                    }
                    _ => {}
                }
            }
            info.own_value = wish;
        }
    }

    fn ballot(&self, number: &BallotNumber) -> Ballot {
        let position = self.run.ballots.iter().position(|info| info.number == *number);
        ballot_at(position.expect("the ballots were collected from the same lines"))
    }

    fn acceptors(&self, names: &Names) -> Result<ReplicaSet, String> {
        let listed = self.listed(&names.words)?;
        Ok(if names.is_complement { self.run.all().difference(listed) } else { listed })
    }

    fn listed(&self, words: &[String]) -> Result<ReplicaSet, String> {
        let mut listed = ReplicaSet::EMPTY;
        for name in expand(words) {
            let position = self.run.acceptors.iter().position(|known| is_same(known, &name));
            listed = listed.with(ReplicaId(position.ok_or_else(|| self.unknown(&name))? as u8));
        }
        Ok(listed)
    }

    fn unknown(&self, name: &str) -> String {
        let names = self.lang.join_with_and(&self.run.acceptors);
        translate!(
            self.lang,
            "{name} is not one of the acceptors {names}. A step lists its acceptors after “->”.",
            "{name} 不是接受者，接受者只有 {names}。消息到达的接受者要写在“->”之后。"
        )
    }

    fn no_reply(&self, name: &str) -> String {
        translate!(
            self.lang,
            "The message does not reach {name}, so {name} has no reply.",
            "消息没有到达 {name}，所以 {name} 不会回复。"
        )
    }
}
