//! Pairs call events with their responses. A client has one pending call at a time; if it calls
//! again, the first call stays unanswered.

use super::verbs::{self, Verb};
use crate::history::NameInterner;
use crate::{Action, History, Model, Operation, Outcome, Place, Value};

/// A client's call, before it is paired with a response.
pub(crate) struct Call {
    pub(crate) verb: (Verb, &'static str),
    pub(crate) key: Value,
    pub(crate) argument: Value,
    pub(crate) position: Place,
}

#[derive(Default)]
pub(crate) struct HistoryBuilder {
    clients: NameInterner,
    /// The index of each client's pending operation.
    /*>>pending*/ open: Vec<Option<usize>>,
    operations: Vec<Operation>,
}

impl HistoryBuilder {
    /*>>add_call*/ pub(crate) fn call(&mut self, client: &Value, call: Call, time: i64) -> Result<(), String> {
        let Call { verb: (verb, name), key, argument, position } = call;
        let action = verb.action(argument)?;
        let client = self.client_index(client);
        self.open[client] = Some(self.operations.len());
        let outcome = Outcome::Unknown;
        self.operations.push(Operation {
            client,
            name,
            key,
            action,
            outcome,
            called: time,
            answered: None,
            place: position,
        });
        Ok(())
    }

    /*>>pending_call*/ pub(crate) fn open_call(&mut self, client: &Value) -> Option<&Operation> {
        let client = self.client_index(client);
        self.operations.get(self.open[client]?)
    }

    /// Completes the pending call of `client`. A transaction's response repeats the transaction
    /// with the values that its reads returned.
    /*>>add_response*/ pub(crate) fn answer(
        &mut self,
        client: &Value,
        mut outcome: Outcome,
        time: i64,
    ) -> Result<(), String> {
        let client_index = self.client_index(client);
        let Some(open) = self.open[client_index].take() else {
            return Err(format!("client {client} gets an answer, and has no call open"));
        };
        let operation = &mut self.operations[open];
        if let (Action::Transaction(accesses), Outcome::Ok(answer)) =
            (&mut operation.action, &mut outcome)
            && *answer != Value::Nil
        {
            *accesses = verbs::accesses(&std::mem::take(answer))?;
        }
        operation.answered = (outcome != Outcome::Unknown).then_some(time);
        operation.outcome = outcome;
        Ok(())
    }

    pub(crate) fn finish(self, model: Model) -> History {
        History {
            model,
            initial: Value::Nil,
            clients: self.clients.names,
            operations: self.operations,
            decimals: 0,
        }
    }

    fn client_index(&mut self, client: &Value) -> usize {
        let client_index = self.clients.intern(client);
        self.open.resize(self.clients.names.len(), None);
        client_index
    }
}
