//! Fencing tokens (Kleppmann, *How to do distributed locking*, 2016).
//!
//! Each grant of a lock has a higher token than the earlier grants, and a write carries its
//! client's latest token for the lock that guards the resource. A resource must not accept a write
//! after accepting one with a higher token. A late write that arrives before the new holder's first
//! write is not a violation, because the tokens are still in order.

use crate::verdict::{Caveat, Finding};
use crate::{Action, Error, History, Holds, Value, Verdict};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_sort::Sort as _;

/// Maximum number of other locks that are tried as the guard of one resource.
const OTHER_GUARDS_MAX: usize = 16;

/// Pairs of an operation's index and its token, by key and in the order of their calls.
type Tokens<'h> = BTreeMap<&'h Value, Vec<(usize, i64)>>;

/// The locks that one client has been granted, each named by its key.
#[derive(Clone, Default)]
struct ClientLocks<'h> {
    grants: Tokens<'h>,
    /// The locks that the client has not released, in the order of their grants.
    held: Vec<&'h Value>,
    /// The lock of the latest grant, which may have been released.
    latest: Option<&'h Value>,
}

/// The tokens of a history's grants and writes.
struct AssignedTokens<'h> {
    grants: Tokens<'h>,
    writes: Tokens<'h>,
    /// Whether `writes` leaves out a resource whose verdict depends on which lock guards it.
    has_open_guard: bool,
}

impl ClientLocks<'_> {
    /// Returns the token of the last grant of `lock` before the operation at `index`.
    fn token_before(&self, index: usize, lock: &Value) -> Option<i64> {
        let grants = self.grants.get(lock)?;
        let earlier = grants.partition_point(|(grant, _)| *grant < index);
        grants[..earlier].last().map(|(_, token)| *token)
    }
}

/// Checks that fencing tokens are respected. A rejected write counts as failed, and a client that
/// never held a lock has token 0. The verdict is unknown if it depends on which of several locks
/// guards a resource.
///
/// # Errors
/// Returns an error if a lock grant returns something other than an integer token.
pub fn check(history: &History) -> Result<Verdict, Error> {
    let AssignedTokens { grants, writes, has_open_guard } = assign_tokens(history)?;

    let grant = grants
        .values()
        .find_map(|grants| find_duplicate(grants).or_else(|| find_decrease(history, grants)));
    let write = writes.values().find_map(|writes| find_decrease(history, writes));
    let findings = [
        grant.map(|[(earlier, _), (later, _)]| Finding::TokenNotHigher { earlier, later }),
        write.map(|[(newer, highest), (write, token)]| Finding::NotFenced {
            write,
            token,
            newer,
            highest,
        }),
    ];
    let verdict = Verdict::from_findings(Ok(findings.into_iter().flatten()));
    if has_open_guard && verdict.holds == Holds::Yes {
        return Ok(Verdict::unknown(Caveat::GuardOpen));
    }
    Ok(verdict)
}

/// Finds the token of each grant and of each accepted write.
fn assign_tokens(history: &History) -> Result<AssignedTokens<'_>, Error> {
    let mut grants = Tokens::new();
    let mut writes = Tokens::new();
    let mut locks_by_client = vec![ClientLocks::default(); history.clients.len()];
    let mut lock_by_write: Vec<Option<&Value>> = vec![None; history.operations.len()];
    for (index, operation) in
        history.operations.iter().enumerate().filter(|(_, operation)| !operation.returned_false())
    {
        let locks = &mut locks_by_client[operation.client];
        match (&operation.action, operation.answer()) {
            (Action::Acquire, Some(&Value::Int(token))) => {
                locks.grants.entry(&operation.key).or_default().push((index, token));
                locks.held.push(&operation.key);
                locks.latest = Some(&operation.key);
                grants.entry(&operation.key).or_default().push((index, token));
            }
            (Action::Acquire, Some(other)) => {
                let source_position = &operation.place;
                return Err(source_position
                    .error(format!("expected a whole number as the token, not {other}")));
            }
            (Action::Release, Some(_)) => locks.held.retain(|lock| **lock != operation.key),
            (Action::Write(_) | Action::Append(_) | Action::Cas(..), Some(_)) => {
                lock_by_write[index] = locks.held.last().copied().or(locks.latest);
                writes.entry(&operation.key).or_default().push((index, 0));
            }
            _ => {}
        }
    }

    let token_for = |write: usize, lock: &Value| {
        locks_by_client[history.operations[write].client].token_before(write, lock)
    };
    let mut open_resources = BTreeSet::new();
    for (resource, writes) in &mut writes {
        // A history does not say which lock guards a resource. It is the first lock for which every
        // writer has a token, among the resource's own key and the locks that its writers last took.
        let mut tried = BTreeSet::new();
        let last_taken = writes.iter().filter_map(|(write, _)| lock_by_write[*write]);
        let fits = |lock: &Value| {
            writes.iter().all(|&(write, _)| {
                lock_by_write[write].is_none() || token_for(write, lock).is_some()
            })
        };
        let guard = [*resource]
            .into_iter()
            .chain(last_taken)
            .find(|&lock| tried.insert(lock) && fits(lock));

        let tokens_under = |guard: Option<&Value>| -> Vec<(usize, i64)> {
            let token = |write: usize| token_for(write, guard.or(lock_by_write[write])?);
            writes.iter().map(|&(write, _)| (write, token(write).unwrap_or(0))).collect()
        };
        let tokens = tokens_under(guard);

        // The verdict is open if no lock fits, or another one does and gives another verdict. Any
        // that fits is among the locks of each writer that has one.
        if guard != Some(*resource)
            && writes.len() > 1
            && let Some(&(write, _)) =
                writes.iter().find(|(write, _)| lock_by_write[*write].is_some())
        {
            let locks = locks_by_client[history.operations[write].client].grants.keys().copied();
            let is_fenced = find_decrease(history, &tokens).is_none();
            let mut others = locks.filter(|&lock| Some(lock) != guard && fits(lock)).enumerate();
            let is_open = guard.is_none()
                || others.any(|(index, lock)| {
                    index == OTHER_GUARDS_MAX
                        || find_decrease(history, &tokens_under(Some(lock))).is_none() != is_fenced
                });
            if is_open {
                open_resources.insert(*resource);
            }
        }
        *writes = tokens;
    }

    writes.retain(|resource, _| !open_resources.contains(resource));
    Ok(AssignedTokens { grants, writes, has_open_guard: !open_resources.is_empty() })
}

fn find_duplicate(grants: &[(usize, i64)]) -> Option<[(usize, i64); 2]> {
    let mut seen = BTreeMap::new();
    grants
        .iter()
        .find_map(|&(index, token)| Some([seen.insert(token, (index, token))?, (index, token)]))
}

/// Finds an operation and a second one that has a lower token, although it was called after the
/// first had returned.
fn find_decrease(history: &History, tokens: &[(usize, i64)]) -> Option<[(usize, i64); 2]> {
    let operations = &history.operations;
    let mut by_answer = tokens.to_vec();
    by_answer.order_by_key(|(index, _)| operations[*index].answered);
    let mut answered = by_answer.into_iter().peekable();
    let mut highest = None;
    let mut last_by_client = vec![None; history.clients.len()];
    tokens.iter().find_map(|&(index, token)| {
        while let Some(earlier) =
            answered.next_if(|(earlier, _)| operations[*earlier].precedes(&operations[index]))
        {
            highest = highest.into_iter().chain([earlier]).max_by_key(|(_, token)| *token);
        }
        // The client's previous operation comes first, even if it returned at the instant of this call.
        let previous = last_by_client[operations[index].client].replace((index, token));
        let newer = [highest, previous].into_iter().flatten().find(|(_, other)| *other > token)?;
        Some([newer, (index, token)])
    })
}
