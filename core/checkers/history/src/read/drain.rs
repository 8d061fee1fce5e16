//! Expansion of Jepsen's `:drain`, which dequeues until the queue is empty and returns all items as
//! one list.
//!
//! A drain becomes one dequeue per item, plus a final dequeue that finds nothing. If no completed
//! operation overlaps the drain, the dequeues follow each other at the instant of its call.
//! Otherwise other operations may interleave, so each dequeue spans the whole drain and gets a
//! separate client, which leaves their order unchecked.

use crate::{Error, History, Operation, Outcome, Value};

pub(super) fn expand(history: &mut History) -> Result<(), Error> {
    if history.operations.iter().all(|operation| operation.name != "drain") {
        return Ok(());
    }

    let mut rest = std::mem::take(&mut history.operations).into_iter().peekable();
    let mut busy_until = None;
    while let Some(mut operation) = rest.next() {
        let is_alone = busy_until < Some(operation.called)
            && rest.peek().is_none_or(|next| operation.precedes(next));
        busy_until = busy_until.max(operation.answered);

        let items = match &mut operation.outcome {
            Outcome::Ok(answer) if operation.name == "drain" => std::mem::take(answer),
            Outcome::Unknown if operation.name == "drain" => {
                let source_position = &operation.place;
                return Err(source_position
                    .error("this drain may have taken any items: expected an answer to it"));
            }
            _ => Value::Nil,
        };
        if is_alone && !items.items().is_empty() {
            operation.answered = Some(operation.called);
        }

        for (number, item) in (1..).zip(items.items()) {
            let mut dequeue = Operation { outcome: Outcome::Ok(item.clone()), ..operation.clone() };
            if !is_alone {
                dequeue.client = history.clients.len();
                history.clients.push(Value::Text(format!(
                    "drain-{}-{number}",
                    history.clients[operation.client]
                )));
            }
            history.operations.push(dequeue);
        }
        history.operations.push(operation);
    }
    Ok(())
}
