//! Checks whether logs that a user has written down can occur in Raft.
//!
//! A term has at most one leader, which only appends to its log. The entries of a term therefore
//! begin at the same index in every log, after an entry of the same term. By induction, this
//! implies Log Matching (section 5.3 of the paper). It also holds for logs of different times.
//!
//! That is all that [`check`] can tell from some of a cluster's logs. Given all of them,
//! [`check_cluster`] also checks that each leader could have won its election.

mod origin;

pub use origin::{Reign, last_entry};

use crate::{Index, Term};
use origin::Origin;
use switchyard_base::order::Sort as _;
use switchyard_text::{Message, message};

/// A log, or the part of it that follows a snapshot or travels in a message.
#[derive(Clone, Debug)]
pub struct GivenLog {
    name: String,
    terms: Vec<Term>,
    /// The entry that precedes `terms`. Its index is 0 for a whole log.
    pub previous: (Index, Term),
    /// The current term of the log's owner, if it is known.
    pub current_term: Option<Term>,
}

/// The reason that some logs cannot occur.
#[derive(Clone, Debug)]
pub struct ImpossibleLogs {
    /// The position of the log at fault, or of the later of two logs that contradict each other.
    pub position: usize,
    /// The text of a note for the user.
    pub reason: Message,
    /// The part of `reason` that follows its colon.
    pub cause: Message,
}

/// Checks `logs`, which belong to one cluster.
///
/// # Errors
/// Returns the first contradiction found.
pub fn check(logs: &[GivenLog]) -> Result<(), ImpossibleLogs> {
    let mut starts = Vec::new();
    for (position, log) in logs.iter().enumerate() {
        log.add_term_starts(position, &mut starts).map_err(|cause| impossible(position, cause))?;
    }

    // In this order, it is enough to compare neighbours.
    starts.order_by_key(|start| (start.term, start.index, start.previous_term.is_none()));
    for (left, right) in starts.iter().zip(starts.iter().skip(1)) {
        if let Some(cause) = describe_conflict(logs, left, right) {
            return Err(impossible(left.position.max(right.position), cause));
        }
    }
    Ok(())
}

/// Checks the whole logs of all voters at one time. Returns the reigns of a history that leads to
/// them, or `None` if the search could not decide whether there is one.
///
/// # Errors
/// Returns the first contradiction found.
pub fn check_cluster(logs: &[GivenLog]) -> Result<Option<Vec<Reign>>, ImpossibleLogs> {
    check(logs)?;

    let terms: Vec<_> = logs.iter().map(|log| log.terms.as_slice()).collect();
    match origin::find(&terms) {
        Origin::Found(reigns) => Ok(Some(reigns)),
        Origin::Unknown => Ok(None),
        Origin::None { term, votes } => {
            let position = terms.iter().position(|log| log.contains(&term)).unwrap_or_default();
            let count = logs.len();
            let cause = message!(
                "the leader of term {term} can have had at most {votes} of {count} votes, because \
                 the other logs were more up to date than its own",
                "任期 {term} 的领导者在 {count} 票中至多得到 {votes} 票，因为其余节点的日志当时都比它的新"
            );
            Err(impossible(position, cause))
        }
    }
}

fn impossible(position: usize, cause: Message) -> ImpossibleLogs {
    let reason = message!("this cannot occur in Raft: {cause}", "这在 Raft 中不可能出现：{cause}");
    ImpossibleLogs { position, reason, cause }
}

impl GivenLog {
    /// Creates a whole log from the terms of its entries. Notes refer to it by `name`.
    pub fn new(name: &str, terms: Vec<Term>) -> Self {
        Self { name: name.to_owned(), terms, previous: Default::default(), current_term: None }
    }

    /// Checks the log by itself, and appends the first known entry of each term to `starts`.
    fn add_term_starts(&self, position: usize, starts: &mut Vec<TermStart>) -> Result<(), Message> {
        let name = &self.name;
        let (base, base_term) = self.previous;
        let is_whole = base == Index::ZERO;
        let entries = (base.0..).zip(std::iter::once(&base_term).chain(&self.terms));

        let mut previous_term = is_whole.then_some(Term(0));
        for (index, &term) in entries.skip(is_whole.into()) {
            if term == Term(0) {
                return Err(message!(
                    "entry {index} of {name} has term 0, but the first leader has term 1 or higher",
                    "{name} 的条目 {index} 的任期为 0，而领导者的任期至少是 1"
                ));
            }
            if previous_term > Some(term) {
                return Err(message!(
                    "entry {index} of {name} has a lower term than the entry before it",
                    "{name} 的条目 {index} 的任期小于前一个条目的任期"
                ));
            }
            if let Some(current) = self.current_term
                && term > current
            {
                return Err(message!(
                    "entry {index} of {name} has term {term}, but its server is only in term {current}",
                    "{name} 的条目 {index} 属于任期 {term}，而该服务器还处于任期 {current}"
                ));
            }

            if previous_term != Some(term) {
                starts.push(TermStart { position, term, index, previous_term });
            }
            previous_term = Some(term);
        }
        Ok(())
    }
}

/// The first known entry of a term in one log.
#[derive(Clone, Copy)]
struct TermStart {
    /// The position of the log among those that are checked.
    position: usize,
    term: Term,
    index: u64,
    /// The term of the entry before. If that is unknown, `term` may have begun earlier.
    previous_term: Option<Term>,
}

/// Describes why `left` and `right` contradict each other, if they do. Within a term, `left` must
/// not have the higher index.
fn describe_conflict(logs: &[GivenLog], left: &TermStart, right: &TermStart) -> Option<Message> {
    let TermStart { term, index, .. } = *left;
    if term != right.term || right.previous_term.is_none() {
        return None;
    }

    let first = &logs[left.position].name;
    let second = &logs[right.position].name;
    if index < right.index {
        Some(message!(
            "{first} has term {term} at index {index}, but in {second} that term begins only at \
             index {}, which would need two leaders in one term",
            "{first} 在索引 {index} 处已有任期 {term} 的条目，而在 {second} 中该任期从索引 {} 才开始，这需要同一任期有两个领导者",
            right.index
        ))
    } else if left.previous_term != right.previous_term {
        Some(message!(
            "{first} and {second} both have term {term} at index {index} but differ before it, \
             which violates Log Matching",
            "{first} 和 {second} 在索引 {index} 处的任期都是 {term}，此前的条目却不同，违反了日志匹配性质"
        ))
    } else {
        None
    }
}
