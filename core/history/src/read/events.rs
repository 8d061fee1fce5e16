//! Pairs calls with their answers. A client has one call open at a time; if it calls again, the first stays unanswered.

use super::words::{self, Verb};
use crate::history::NameInterner;
use crate::{Action, History, Model, Operation, Outcome, Place, Value};

/// What a client asks.
pub(crate) struct Call {
    pub(crate) verb: (Verb, &'static str),
    pub(crate) key: Value,
    pub(crate) argument: Value,
    pub(crate) place: Place,
}

#[derive(Default)]
pub(crate) struct HistoryBuilder {
    clients: NameInterner,
    /// For each client its open call.
    open: Vec<Option<usize>>,
    operations: Vec<Operation>,
}

impl HistoryBuilder {
    pub(crate) fn call(&mut self, client: &Value, call: Call, at: i64) -> Result<(), String> {
        let Call { verb: (verb, name), key, argument, place } = call;
        let action = verb.action(argument)?;
        let client = self.client_index(client);
        self.open[client] = Some(self.operations.len());
        let outcome = Outcome::Unknown;
        self.operations.push(Operation { client, name, key, action, outcome, called: at, answered: None, place });
        Ok(())
    }

    pub(crate) fn open_call(&mut self, client: &Value) -> Option<&Operation> {
        let client = self.client_index(client);
        self.operations.get(self.open[client]?)
    }

    /// Ends the open call of `client`. The answer to a transaction is the transaction, with what its reads returned.
    pub(crate) fn answer(&mut self, client: &Value, mut outcome: Outcome, at: i64) -> Result<(), String> {
        let number = self.client_index(client);
        let Some(open) = self.open[number].take() else {
            return Err(format!("client {client} gets an answer, and has no call open"));
        };
        let operation = &mut self.operations[open];
        if let (Action::Transaction(accesses), Outcome::Ok(answer)) = (&mut operation.action, &mut outcome)
            && *answer != Value::Nil
        {
            *accesses = words::accesses(&std::mem::take(answer))?;
        }
        operation.answered = (outcome != Outcome::Unknown).then_some(at);
        operation.outcome = outcome;
        Ok(())
    }

    pub(crate) fn finish(self, model: Model) -> History {
        History { model, initial: Value::Nil, clients: self.clients.all, operations: self.operations, decimals: 0 }
    }

    fn client_index(&mut self, client: &Value) -> usize {
        let number = self.clients.intern(client);
        self.open.resize(self.clients.all.len(), None);
        number
    }
}
