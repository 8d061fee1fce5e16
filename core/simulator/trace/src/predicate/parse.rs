//! The recursive descent parser of predicates (conditions on a run, such as `at least 2 leaders`):
//! one function for each line of the grammar. Error messages are written in English and Chinese.
//!
//! ```text
//! disjunction         = conjunction { "or" conjunction }
//! conjunction         = operand { "and" operand }
//! operand             = "not" operand | "(" disjunction ")" | "task" NAME ["is"] STATE
//!                     | "on" EVENT | count_condition | state_or_comparison
//! count_condition     = ("no" | ["at least" | "at most" | "exactly" | "more than"
//!                     | "fewer than"] NUMBER) node_count
//! state_or_comparison = NAME ["is"] STATE | quantity comparison quantity
//! quantity            = NUMBER | "time" | "events" | "queue" | GAUGE ("of" | "on") NAME
//!                     | node_count | METRIC
//! node_count          = "leaders" | "candidates" | "followers" | "workers" [STATE]
//!                     | "control nodes" [STATE]
//! ```

use super::category::EventCategory;
use super::facts::{NodeGauge, NodeGroup, NodeState, TaskState};
use super::token::{Token, TokenKind, UNITS, apply_unit, tokenize};
use super::{Comparison, Condition, Name, ParseError, Quantity, canonical_metric_key};
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_text::{Message, Phrase, message, phrase};

/// The maximum nesting depth of conditions.
const DEPTH_MAX: usize = 64;

const NUMBER_WORDS: [&str; 11] =
    ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];

type ParseResult<T> = Result<T, ParseError>;

pub(super) fn predicate(text: &str) -> ParseResult<Condition> {
    parse_all(text, Parser::disjunction)
}

pub(super) fn quantity(text: &str) -> ParseResult<Quantity> {
    parse_all(text, Parser::quantity)
}

fn parse_all<T>(text: &str, rule: impl FnOnce(&mut Parser) -> ParseResult<T>) -> ParseResult<T> {
    let mut parser = Parser {
        tokens: tokenize(text)?,
        next: 0,
        end: text.trim_end().chars().count() + 1,
        depth: 0,
    };
    let parsed = rule(&mut parser)?;
    match parser.tokens.get(parser.next) {
        None => Ok(parsed),
        Some(_) => Err(parser.unexpected(phrase!("\"and\", \"or\" or the end", "and、or 或结尾"))),
    }
}

struct Parser {
    tokens: Vec<Token>,
    next: usize,
    /// The position after the last character.
    end: usize,
    depth: usize,
}

impl Parser {
    fn disjunction(&mut self) -> ParseResult<Condition> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(self.error(message!(
                "conditions are nested at most {DEPTH_MAX} deep",
                "条件最多嵌套 {DEPTH_MAX} 层"
            )));
        }
        let mut conditions = vec![self.conjunction()?];
        while self.take("or") {
            conditions.push(self.conjunction()?);
        }
        self.depth -= 1;
        Ok(combine(conditions, Condition::Any))
    }

    fn conjunction(&mut self) -> ParseResult<Condition> {
        let mut conditions = vec![self.operand()?];
        while self.take("and") {
            conditions.push(self.operand()?);
        }
        Ok(combine(conditions, Condition::All))
    }

    fn operand(&mut self) -> ParseResult<Condition> {
        let mut negated = false;
        while self.take("not") {
            negated = !negated;
        }
        let condition = if self.take("(") {
            let condition = self.disjunction()?;
            self.expect(")")?;
            condition
        } else if self.take("task") {
            let name = self.name(phrase!("the name of a task", "任务名"))?;
            self.take("is");
            Condition::Task(
                name,
                self.expect_keyword(
                    phrase!("a state of a task", "任务的状态"),
                    &TaskState::KEYWORDS,
                )?,
            )
        } else if self.take("on") {
            Condition::On(self.event_category()?)
        } else if let Some(condition) = self.count_condition()? {
            condition
        } else {
            self.state_or_comparison()?
        };
        Ok(if negated { Condition::Not(Box::new(condition)) } else { condition })
    }

    fn event_category(&mut self) -> ParseResult<EventCategory> {
        let mut names = Vec::new();
        for category in EventCategory::ALL {
            let name = category.name();
            let start = self.next;
            if name.split(' ').all(|word| self.take(word)) {
                return Ok(category);
            }
            self.next = start;
            names.push(name);
        }
        Err(self.unexpected(message!("one of {}", "下列之一：{}", names.join(", "))))
    }

    /// Parses a count of nodes, such as `at least 2 leaders`. Returns `None` if the input does not
    /// begin with one.
    fn count_condition(&mut self) -> ParseResult<Option<Condition>> {
        let start = self.next;
        let operator = if self.take_phrase(["at", "least"]) {
            Some(Comparison::AtLeast)
        } else if self.take_phrase(["at", "most"]) {
            Some(Comparison::AtMost)
        } else if self.take_phrase(["more", "than"]) {
            Some(Comparison::Greater)
        } else if self.take_phrase(["fewer", "than"]) || self.take_phrase(["less", "than"]) {
            Some(Comparison::Less)
        } else if self.take("exactly") {
            Some(Comparison::Equal)
        } else {
            None
        };

        let count = if operator.is_none() && self.take("no") {
            Some((Comparison::Equal, 0.0))
        } else {
            // A bare number means "at least".
            self.number().map(|number| (operator.unwrap_or(Comparison::AtLeast), number))
        };

        let (Some((operator, number)), Some(node_count)) = (count, self.node_count()) else {
            if operator.is_some()
                || count.is_some_and(|(_, number)| number == 0.0 && self.tokens[start].is("no"))
            {
                return Err(self.unexpected(phrase!(
                    "a count, such as 2 leaders or 3 workers down",
                    "某种对象的个数，如 2 leaders 或 3 workers down"
                )));
            }
            self.next = start;
            return Ok(None);
        };
        Ok(Some(Condition::Compare(node_count, operator, Quantity::Number(number))))
    }

    fn state_or_comparison(&mut self) -> ParseResult<Condition> {
        // A name followed by a state tests that node's state.
        let start = self.next;
        let is_worker_count = ["worker", "workers"]
            .iter()
            .any(|kind| self.tokens.get(start).is_some_and(|token| token.is(kind)));
        if !is_worker_count && let Some(name) = self.any_name() {
            let has_is = self.take("is");
            let is_not = has_is && self.take("not");
            if let Some(state) = self.take_keyword(&NodeState::KEYWORDS) {
                let condition = Condition::Node(name, state);
                return Ok(if is_not { Condition::Not(Box::new(condition)) } else { condition });
            }
            self.next = start;
        }
        let left = self.quantity()?;
        let operator = self.comparison()?;
        Ok(Condition::Compare(left, operator, self.quantity()?))
    }

    fn comparison(&mut self) -> ParseResult<Comparison> {
        let has_is = self.take("is");
        let operator = if self.take("<")
            || self.take("below")
            || self.take_phrase(["less", "than"])
            || self.take_phrase(["fewer", "than"])
        {
            Comparison::Less
        } else if self.take("<=") || self.take_phrase(["at", "most"]) {
            Comparison::AtMost
        } else if self.take(">=") || self.take_phrase(["at", "least"]) {
            Comparison::AtLeast
        } else if self.take(">") || self.take("above") || self.take_phrase(["more", "than"]) {
            Comparison::Greater
        } else if self.take("!=") || has_is && self.take("not") {
            Comparison::Unequal
        } else if self.take("=") || has_is {
            Comparison::Equal
        } else {
            return Err(self.unexpected(phrase!("a comparison such as > 10", "比较，如 > 10")));
        };
        Ok(operator)
    }

    fn quantity(&mut self) -> ParseResult<Quantity> {
        if let Some(number) = self.number() {
            return Ok(Quantity::Number(number));
        }
        let start = self.next;
        // A gauge is a number that each node has, such as its queue length.
        if let Some(gauge) = self.take_keyword(&NodeGauge::KEYWORDS) {
            if self.take("of") || self.take("on") {
                return Ok(Quantity::Gauge(
                    gauge,
                    self.name(phrase!("the name of a node", "节点名"))?,
                ));
            }
            self.next = start;
        }
        if let Some(node_count) = self.node_count() {
            return Ok(node_count);
        }
        if self.take("time") {
            Ok(Quantity::Time)
        } else if self.take("events") {
            Ok(Quantity::Events)
        } else if self.take("queue") {
            Ok(Quantity::Queue)
        } else {
            let Name { text, at } = self.name(phrase!("a number or a metric", "数或指标"))?;
            Ok(Quantity::Metric(Name { text: canonical_metric_key(&text), at }))
        }
    }

    fn node_count(&mut self) -> Option<Quantity> {
        let state = if self.take("leaders") || self.take("leader") {
            NodeState::Leader
        } else if self.take("candidates") || self.take("candidate") {
            NodeState::Candidate
        } else if self.take("followers") || self.take("follower") {
            NodeState::Follower
        } else if self.take("workers") || self.take("worker") {
            return Some(Quantity::Count(
                NodeGroup::Workers,
                self.take_keyword(&NodeState::KEYWORDS),
            ));
        } else if self.take_phrase(["control", "nodes"]) || self.take_phrase(["control", "node"]) {
            return Some(Quantity::Count(
                NodeGroup::Control,
                self.take_keyword(&NodeState::KEYWORDS),
            ));
        } else {
            return None;
        };
        Some(Quantity::Count(NodeGroup::Control, Some(state)))
    }

    fn number(&mut self) -> Option<f64> {
        let number = match &self.tokens.get(self.next)?.kind {
            TokenKind::Number(value) => *value,
            TokenKind::Word(word) => {
                NUMBER_WORDS.iter().position(|keyword| keyword == word)? as f64
            }
            _ => return None,
        };
        self.next += 1;
        Some(apply_unit(number, self.take_keyword(&UNITS).unwrap_or(1.0)))
    }

    /// Consumes the next token if it is one of `keywords`, and returns the associated value.
    fn take_keyword<T: Copy>(&mut self, keywords: &[(&str, T)]) -> Option<T> {
        let TokenKind::Word(word) = &self.tokens.get(self.next)?.kind else { return None };
        let (_, meaning) = keywords.iter().find(|(keyword, _)| keyword == word)?;
        self.next += 1;
        Some(*meaning)
    }

    fn expect_keyword<T: Copy>(
        &mut self,
        expected: Phrase,
        keywords: &[(&str, T)],
    ) -> ParseResult<T> {
        self.take_keyword(keywords).ok_or_else(|| {
            let alternatives: Vec<_> = keywords.iter().map(|(word, _)| *word).collect();
            let suggestion = match self.tokens.get(self.next).map(|token| &token.kind) {
                Some(TokenKind::Word(word)) => spelling_hint(word, &alternatives),
                _ => Message::default(),
            };
            self.unexpected(message!(
                "{expected}, one of {}{suggestion}",
                "{expected}，可用的有 {}{suggestion}",
                alternatives.join(", ")
            ))
        })
    }

    fn any_name(&mut self) -> Option<Name> {
        let token = self.tokens.get(self.next)?;
        let (TokenKind::Word(text) | TokenKind::Name(text)) = &token.kind else { return None };
        let name = Name { text: text.clone(), at: token.at };
        self.next += 1;
        Some(name)
    }

    fn name(&mut self, expected: Phrase) -> ParseResult<Name> {
        self.any_name().ok_or_else(|| self.unexpected(expected))
    }

    fn take(&mut self, word: &str) -> bool {
        let taken = self.tokens.get(self.next).is_some_and(|token| token.is(word));
        self.next += usize::from(taken);
        taken
    }

    fn take_phrase(&mut self, words: [&str; 2]) -> bool {
        let start = self.next;
        let taken = words.iter().all(|word| self.take(word));
        if !taken {
            self.next = start;
        }
        taken
    }

    fn expect(&mut self, symbol: &str) -> ParseResult<()> {
        if self.take(symbol) {
            Ok(())
        } else {
            Err(self.unexpected(message!("{symbol:?}", "“{symbol}”")))
        }
    }

    fn unexpected(&self, expected: impl Into<Message>) -> ParseError {
        let expected = expected.into();
        let found = self.tokens.get(self.next).map(|token| match &token.kind {
            TokenKind::Word(text) | TokenKind::Name(text) => {
                message!("{:?} was found", "“{}”", truncate_for_message(text))
            }
            TokenKind::Number(value) => message!("the number {value} was found", "数 {value}"),
            TokenKind::Symbol(symbol) => message!("{symbol:?} was found", "“{symbol}”"),
        });
        let found = found.unwrap_or_else(|| message!("the text ends", "结尾"));
        self.error(message!(
            "{found} where {expected} was expected",
            "这里是{found}，应为{expected}"
        ))
    }

    fn error(&self, message: Message) -> ParseError {
        match self.tokens.get(self.next) {
            Some(token) => ParseError { at: token.at, length: token.length, message },
            None => ParseError { at: self.end, length: 0, message },
        }
    }
}

impl Token {
    fn is(&self, word: &str) -> bool {
        match &self.kind {
            TokenKind::Word(text) => text == word,
            TokenKind::Symbol(text) => *text == word,
            _ => false,
        }
    }
}

fn combine(
    mut conditions: Vec<Condition>,
    connective: fn(Vec<Condition>) -> Condition,
) -> Condition {
    if conditions.len() == 1 { conditions.remove(0) } else { connective(conditions) }
}
