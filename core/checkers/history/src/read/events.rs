//! Pairs call events with their responses. A client has one pending call at a time; if it calls
//! again, the first call stays unanswered.

use super::verbs::{self, Verb};
use crate::history::NameInterner;
use crate::{Action, History, Model, Operation, Outcome, SourcePosition, Value};

/// A client's call, before it is paired with a response.
pub(crate) struct Call {
    /// The kind of operation, such as a read or a write, and its name.
    pub(crate) verb: (Verb, &'static str),
    pub(crate) key: Value,
    pub(crate) argument: Value,
    pub(crate) position: SourcePosition,
}

#[derive(Default)]
pub(crate) struct HistoryBuilder {
    clients: NameInterner,
    /// The index of each client's pending operation.
    pending: Vec<Option<usize>>,
    operations: Vec<Operation>,
}

impl HistoryBuilder {
    pub(crate) fn add_call(&mut self, client: &Value, call: Call, time: i64) -> Result<(), String> {
        let Call { verb: (verb, name), key, argument, position } = call;
        let action = verb.action(argument)?;
        let client = self.client_index(client);
        self.pending[client] = Some(self.operations.len());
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

    pub(crate) fn pending_call(&mut self, client: &Value) -> Option<&mut Operation> {
        let client = self.client_index(client);
        self.operations.get_mut(self.pending[client]?)
    }

    /// Completes the pending call of `client`. A transaction's response repeats the transaction
    /// with the values that its reads returned.
    pub(crate) fn add_response(
        &mut self,
        client: &Value,
        mut outcome: Outcome,
        time: i64,
    ) -> Result<(), String> {
        let client_index = self.client_index(client);
        let Some(open) = self.pending[client_index].take() else {
            return Err(format!("client {client} gets an answer, and has no call open"));
        };
        let operation = &mut self.operations[open];
        if let (Action::Transaction(accesses), Outcome::Ok(answer)) =
            (&mut operation.action, &mut outcome)
            && *answer != Value::Nil
        {
            *accesses = verbs::parse_accesses(&std::mem::take(answer))?;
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
            // Times are whole numbers.
            decimals: 0,
        }
    }

    fn client_index(&mut self, client: &Value) -> usize {
        let client_index = self.clients.intern(client);
        self.pending.resize(self.clients.names.len(), None);
        client_index
    }
}
