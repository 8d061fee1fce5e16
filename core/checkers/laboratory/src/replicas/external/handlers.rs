//! Calls a student's handlers, and remembers their answers.
//!
//! A handler is a pure function, so the answer to a request that was seen before is known. That
//! makes shortening a run almost free. [`Handlers::check_purity`] tests the assumption.

use super::answer::{Answer, Remains};
use super::finding::{Blame, Checked, Finding};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use switchyard_diagram::text;
use switchyard_explore::fingerprint;
use switchyard_own_raft::{Program, Rule, Trace};

/// The total length of the remembered requests and answers at which they are all forgotten. They
/// take a few times as much memory.
const REMEMBERED_BYTES_MAX: usize = 16 << 20;

/// A request and its answer.
#[derive(Debug)]
pub(super) struct Exchange {
    pub request: String,
    pub answer: Result<Answer, Box<Finding>>,
    /// The node and the output of a handler that has no valid answer.
    remains: Remains,
}

pub(super) struct Handlers {
    program: RefCell<Box<dyn Program>>,
    /// The exchanges by the fingerprint of their request.
    remembered: RefCell<BTreeMap<u64, Rc<Exchange>>>,
    remembered_bytes: Cell<usize>,
    event_count: Cell<u64>,
}

impl Handlers {
    pub fn new(program: Box<dyn Program>) -> Self {
        Self {
            program: RefCell::new(program),
            remembered: RefCell::default(),
            remembered_bytes: Cell::new(0),
            event_count: Cell::new(0),
        }
    }

    /// Returns the number of calls so far. It includes those that were answered from memory, so a
    /// budget of calls gives the same result whatever was tested before.
    pub fn event_count(&self) -> u64 {
        self.event_count.get()
    }

    /// Returns the answer of the node `id` to `request`. `last` is that node's last answer.
    pub fn call(
        &self,
        request: String,
        id: usize,
        names: &[String],
        last: Option<&Answer>,
    ) -> Rc<Exchange> {
        self.event_count.set(self.event_count.get() + 1);
        let key = fingerprint(&request);
        let mut remembered = self.remembered.borrow_mut();
        if let Some(exchange) = remembered.get(&key)
            && exchange.request == request
        {
            return Rc::clone(exchange);
        }

        if self.remembered_bytes.get() > REMEMBERED_BYTES_MAX {
            remembered.clear();
            self.remembered_bytes.set(0);
        }
        let (answer, remains) = self.ask(&request, id, names, last);
        let exchange = Rc::new(Exchange { request, answer, remains });
        if !exchange.is_fatal() {
            self.remembered_bytes.set(self.remembered_bytes.get() + exchange.byte_count());
            remembered.insert(key, Rc::clone(&exchange));
        }
        exchange
    }

    /// Repeats the request of `exchange`, and checks that the answer is the same.
    pub fn check_purity(&self, exchange: &Exchange, id: usize, names: &[String]) -> Checked {
        let Ok(first) = &exchange.answer else { return Ok(()) };
        match self.ask(&exchange.request, id, names, None).0 {
            Ok(second) if first.is_equivalent(&second) => return Ok(()),
            Err(finding) if finding.is_fatal() => return Err(finding),
            _ => {}
        }

        let name = &names[id];
        let headline = text!(
            "{name} gave another answer when this step was repeated. Keep all state in node, and use no clock or random numbers.",
            "重复这一步时，{name} 给出了不同的结果。请把所有状态都放在 node 里，不要使用时钟或随机数。"
        );
        Finding::new(Rule::ValidCode, id, headline, Blame::Nothing).fail()
    }

    pub fn trace(&self, request: &str) -> Option<Trace> {
        self.program.borrow_mut().trace(request)
    }

    fn ask(
        &self,
        request: &str,
        id: usize,
        names: &[String],
        last: Option<&Answer>,
    ) -> (Result<Answer, Box<Finding>>, Remains) {
        let line = self.program.borrow_mut().call(request);
        let answer = match &line {
            Ok(line) => Answer::parse(line, id, names, last),
            Err(error) => Err(Box::new(Finding::from_code_error(id, error.clone()))),
        };

        let remains = match (&answer, &line) {
            (Err(finding), _) if let Some(error) = finding.code_error() => Remains::of_error(error),
            (Err(_), Ok(line)) => Remains::of_answer(line),
            _ => Remains::default(),
        };
        (answer, remains)
    }
}

impl Exchange {
    /// Returns the node as the handler left it, unless it failed without showing that.
    pub fn json(&self) -> Option<&str> {
        self.answer.as_ref().map_or(self.remains.json.as_deref(), |answer| Some(&answer.json))
    }

    /// Returns the lines that the handler printed, also if it then failed.
    pub fn console(&self) -> &[String] {
        self.answer.as_ref().map_or(&self.remains.console, |answer| &answer.console)
    }

    fn byte_count(&self) -> usize {
        self.request.len() + self.answer.as_ref().map_or(0, |answer| answer.line_length)
    }

    fn is_fatal(&self) -> bool {
        self.answer.as_ref().is_err_and(|finding| finding.is_fatal())
    }
}
