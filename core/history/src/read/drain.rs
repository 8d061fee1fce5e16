//! Jepsen's `:drain`: dequeues until the queue is empty, answered as one list.
//!
//! A drain becomes a dequeue for each item, and a last one that finds nothing. Where no answered operation overlaps it, they
//! follow each other at the instant of its call. Otherwise others may lie between them, and each gets the drain's whole time
//! and a client of its own, which leaves their order unchecked.

use crate::{Error, History, Operation, Outcome, Value};

pub(super) fn expand(history: &mut History) -> Result<(), Error> {
    if history.operations.iter().all(|operation| operation.name != "drain") {
        return Ok(());
    }
    let mut rest = std::mem::take(&mut history.operations).into_iter().peekable();
    let mut busy_until = None;
    while let Some(mut operation) = rest.next() {
        let is_alone = busy_until < Some(operation.called) && rest.peek().is_none_or(|next| operation.precedes(next));
        busy_until = busy_until.max(operation.answered);
        let items = match &mut operation.outcome {
            Outcome::Ok(answer) if operation.name == "drain" => std::mem::take(answer),
            Outcome::Unknown if operation.name == "drain" => {
                return Err(operation.place.error("this drain may have taken any items: expected an answer to it"));
            }
            _ => Value::Nil,
        };
        if is_alone && !items.items().is_empty() {
            operation.answered = Some(operation.called);
        }
        for (number, item) in (1..).zip(items.items()) {
            let mut part = Operation { outcome: Outcome::Ok(item.clone()), ..operation.clone() };
            if !is_alone {
                part.client = history.clients.len();
                history.clients.push(Value::Text(format!("drain-{}-{number}", history.clients[operation.client])));
            }
            history.operations.push(part);
        }
        history.operations.push(operation);
    }
    Ok(())
}
