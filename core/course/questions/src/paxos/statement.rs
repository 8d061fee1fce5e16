//! Reads the words of one statement, without knowing the other lines.
//!
//! A statement matches one of the patterns here in full, or it is refused. Keywords alone decide
//! only which advice the error gives.

use super::names::expand;
use super::pattern::{NOTHING, Names, Request, Slots, matches, short_request};
use super::run::{BallotNumber, Fault};
use super::tokens::is_one_of;
use crate::markup::Lang;
use switchyard_text::translate;

const MESSAGES: [&str; 6] = [
    "REQUEST →|to NAMES",
    "PROPOSER :|sends REQUEST →|to NAMES",
    "PROPOSER → NAMES : REQUEST",
    "REQUEST from PROPOSER →|to NAMES",
    "NAMES receives|receive REQUEST",
    "NAMES receives|receive REQUEST from PROPOSER",
];

const STARTS: [&str; 5] = [
    "NAMES : ACCEPTED",
    "NAMES :|has? promised PROMISED",
    "NAMES :|has? accepted ACCEPTED",
    "NAMES :|has? promised PROMISED and? accepted ACCEPTED",
    "NAMES :|has? accepted ACCEPTED and? promised PROMISED",
];

const CRASH: &str = "crash|crashes";
const RESTART: &str = "restart|restarts|reboot|reboots";
const FAULTS: [(&str, Fault); 6] = [
    (CRASH, Fault::Crash),
    (RESTART, Fault::Restart),
    ("crash|crashes and restart|restarts", Fault::Restart),
    ("forgets everything", Fault::FORGET_ALL),
    ("forgets its promise", Fault::Forget { promise: true, accepted: false }),
    ("forgets what it accepted", Fault::Forget { promise: false, accepted: true }),
];

pub enum Statement {
    /// The names of the acceptors, or their number.
    Acceptors(Vec<String>),
    Proposers(Vec<String>),
    Wish {
        proposer: String,
        value: String,
    },
    Start(Start),
    Message(Delivery),
    Fault(String, Fault),
}

/// The starting state of some acceptors.
#[derive(Default)]
pub struct Start {
    pub names: Names,
    /// Whether the statement gives the promise, even if as `none`.
    pub states_promise: bool,
    pub promised: Option<BallotNumber>,
    pub accepted: Option<(BallotNumber, String)>,
}

/// A message with its sender and receivers.
pub struct Delivery {
    pub request: Request,
    pub sender: Option<String>,
    pub receivers: Names,
    /// The acceptors whose replies do not count.
    pub unheard: Names,
}

/// The statements of one line. Only a row, a fault and a list of states can have several.
pub struct Parsed {
    pub statements: Vec<Statement>,
    pub is_row: bool,
}

/// Reads a statement. An error shows an accepted form.
pub fn parse(tokens: &[String], lang: Lang) -> Result<Parsed, String> {
    let tokens: Vec<_> = tokens.iter().map(String::as_str).collect();
    let words = without_commas(&tokens);
    if let Some(statement) = message(&tokens).or_else(|| setup(&words)) {
        return Ok(Parsed { statements: vec![statement], is_row: false });
    }
    if let Some(statements) = faults(&words).or_else(|| starts(&words)) {
        return Ok(Parsed { statements, is_row: false });
    }
    if let Some(statements) = row(&words) {
        return Ok(Parsed { statements, is_row: true });
    }
    Err(advice(&words, lang))
}

fn without_commas<'a>(tokens: &[&'a str]) -> Vec<&'a str> {
    tokens.iter().copied().filter(|token| *token != ",").collect()
}

fn message(tokens: &[&str]) -> Option<Statement> {
    // Only a comma and a keyword together show where the list of receivers ends.
    let begins_clause =
        |pair: &[&str]| pair[0] == "," && is_one_of(pair[1], "reply|replies|hears|ignores");
    let end = tokens.windows(2).position(begins_clause).unwrap_or(tokens.len());
    let (step, clause) = (without_commas(&tokens[..end]), without_commas(&tokens[end..]));

    // Without a colon, only a verb in full shows that the first word is the proposer.
    let has_verb = step.get(1).is_some_and(|word| is_one_of(word, "prepare|accept|propose"));
    let mut slots = MESSAGES.iter().find_map(|pattern| matches(pattern, &step));
    if slots.is_none() && has_verb {
        slots = matches("PROPOSER REQUEST →|to NAMES", &step);
    }

    let slots = slots?;
    Some(Statement::Message(Delivery {
        request: slots.request?,
        sender: slots.proposer,
        receivers: slots.names,
        unheard: unheard(&clause)?,
    }))
}

/// Reads the end of a step, such as `reply of C lost`, `replies lost` or `hears A B`.
fn unheard(clause: &[&str]) -> Option<Names> {
    if clause.is_empty() {
        return Some(Names::default());
    }
    if matches("reply|replies lost", clause).is_some() {
        return Some(Names { words: Vec::new(), is_complement: true });
    }
    if let Some(Slots { names, .. }) = matches("hears only? from? NAMES", clause) {
        return Some(Names { words: names.words, is_complement: !names.is_complement });
    }
    let lost = matches("reply|replies of|from NAMES is|are? lost|dropped", clause);
    Some(lost.or_else(|| matches("ignores NAMES", clause))?.names)
}

/// Reads a list of nodes, a wish or a starting state.
fn setup(words: &[&str]) -> Option<Statement> {
    let is_number = |word: &str| word.parse::<usize>().is_ok();
    if let [count, noun] = words
        && is_number(count)
        && is_one_of(noun, "acceptors|servers")
    {
        return Some(Statement::Acceptors(vec![(*count).to_owned()]));
    }
    if let Some(Slots { names, .. }) = matches("acceptors|servers :? LIST", words) {
        // A number among names is more likely a count than a name.
        let numbers = names.words.iter().filter(|word| is_number(word)).count();
        let is_uniform = numbers == 0 || numbers == names.words.len();
        return is_uniform.then_some(Statement::Acceptors(names.words));
    }
    if let Some(Slots { names, .. }) = matches("proposers :? LIST", words) {
        return Some(Statement::Proposers(names.words));
    }
    if let Some(slots) = matches("PROPOSER :? wants VALUE", words) {
        return Some(Statement::Wish { proposer: slots.proposer?, value: slots.value });
    }
    start(words)
}

fn start(words: &[&str]) -> Option<Statement> {
    let Slots { names, states_promise, promised, accepted, .. } =
        STARTS.iter().find_map(|pattern| matches(pattern, words))?;
    Some(Statement::Start(Start { names, states_promise, promised, accepted }))
}

/// Reads the states of several acceptors, such as `A: (1, x), B: ⊥`.
fn starts(words: &[&str]) -> Option<Vec<Statement>> {
    let mut statements = Vec::new();
    let mut begin = 0;
    for end in 1..=words.len() {
        if end == words.len() || words.get(end + 1) == Some(&":") {
            statements.push(start(&words[begin..end])?);
            begin = end;
        }
    }
    (statements.len() > 1).then_some(statements)
}

fn faults(words: &[&str]) -> Option<Vec<Statement>> {
    for (ending, fault) in FAULTS {
        if let Some(Slots { names, .. }) = matches(&format!("LIST {ending}"), words) {
            let names = expand(&names.words).into_iter();
            return Some(names.map(|name| Statement::Fault(name, fault)).collect());
        }
    }
    None
}

/// Reads what one acceptor sees, such as `S1: p1 a1X reboot p2`.
fn row(words: &[&str]) -> Option<Vec<Statement>> {
    let [name, ":", cells @ ..] = words else { return None };
    if expand(&matches("LIST", &[name])?.names.words).len() > 1 {
        return None;
    }
    let owner = || Names { words: vec![(*name).to_owned()], is_complement: false };

    // An acceptor that sees nothing still counts towards the size of a majority.
    if cells.iter().all(|cell| is_one_of(cell, NOTHING)) {
        return Some(vec![Statement::Start(Start { names: owner(), ..Start::default() })]);
    }

    let mut statements = Vec::new();
    for cell in cells.iter().filter(|cell| **cell != "-") {
        statements.push(if is_one_of(cell, CRASH) {
            Statement::Fault((*name).to_owned(), Fault::Crash)
        } else if is_one_of(cell, RESTART) {
            Statement::Fault((*name).to_owned(), Fault::Restart)
        } else {
            Statement::Message(Delivery {
                request: short_request(cell)?,
                sender: None,
                receivers: owner(),
                unheard: Names::default(),
            })
        });
    }
    Some(statements)
}

/// Returns the accepted forms of the kind of statement that `words` seem to be.
fn advice(words: &[&str], lang: Lang) -> String {
    let has = |choices| words.iter().any(|word| is_one_of(word, choices));
    if has("acceptors|servers|proposers") {
        translate!(
            lang,
            "List the acceptors on a line of their own, as in “acceptors: A B C”, “acceptors: S1-S5” or “acceptors: 5”.",
            "请单独用一行列出接受者，例如“acceptors: A B C”“acceptors: S1-S5”或“acceptors: 5”。"
        )
    } else if has(CRASH) || has(RESTART) || has("forgets|loses|fails") {
        translate!(
            lang,
            "Write a fault as “A crashes”, “A restarts”, “A forgets everything”, “A forgets its promise” or “A forgets what it accepted”.",
            "故障请写成“A crashes”“A restarts”“A forgets everything”“A forgets its promise”或“A forgets what it accepted”。"
        )
    } else if has("reply|replies|hears|ignores|lost|dropped") {
        translate!(
            lang,
            "If a message is lost, leave out its acceptor. If a reply is lost, end its step as in “prepare 1 -> A B C, reply of C lost” or “prepare 1 -> A B C, hears A B”.",
            "消息丢失时，不写那个接受者即可；回复丢失时，请写在那一步的末尾，例如“prepare 1 -> A B C, reply of C lost”或“prepare 1 -> A B C, hears A B”。"
        )
    } else if has("promise|promises|promised|accepts|accepted") {
        start_advice(lang)
    } else if has("wants|proposes") {
        translate!(
            lang,
            "Write a proposer’s own value as “P1 wants X”.",
            "提议者自己的值请写成“P1 wants X”。"
        )
    } else if words.windows(2).any(|pair| is_one_of(pair[0], "prepare|accept") && pair[1] == "→")
    {
        translate!(
            lang,
            "The message needs a ballot, such as 3 or 3.1.",
            "这条消息缺少提案号，例如 3 或 3.1。"
        )
    } else {
        translate!(
            lang,
            "Write a step as “P1: prepare 1 -> A B” or “P1: accept 1 X -> A B”, or what an acceptor receives as “A: p1 a1X”. Write a ballot of two parts as 3.1, a range as S1-S3, and a step’s number as “1.”",
            "步骤请写成“P1: prepare 1 -> A B”或“P1: accept 1 X -> A B”，一个接受者依次收到的消息请写成“A: p1 a1X”。由两部分组成的提案号写成 3.1，范围写成 S1-S3，步骤的序号写成“1.”。"
        )
    }
}

pub fn start_advice(lang: Lang) -> String {
    translate!(
        lang,
        "Leave out the acceptors’ replies, which are worked out for you. A starting state goes before the first step, as in “A: promised 3, accepted 2 X”.",
        "接受者的回复会自动算出，不必输入。初始状态要写在第一步之前，例如“A: promised 3, accepted 2 X”。"
    )
}
