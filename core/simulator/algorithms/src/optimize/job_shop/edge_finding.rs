//! Edge finding on one machine: the operations that must be first or last in a set.
//!
//! Carlier and Pinson (1989), in the quadratic form of Nuijten (1994). An operation's head is its
//! earliest start, and its tail is the time needed after it ends. If a set of operations plus one
//! more cannot all run between their earliest head and the set's deadline, the extra operation must
//! come after the whole set. Tails are handled by reversing time.

/// Maximum number of operations on one machine.
pub(super) const MACHINE_OPERATIONS_MAX: usize = 64;

/// One number for each operation of a machine.
pub(super) type OperationTimes = [i64; MACHINE_OPERATIONS_MAX];

/// Raises each head in `raised` to the completion time of the sets that must precede the operation.
/// Returns `false` if some set cannot meet its deadline.
///
/// `by_head` lists the operations by increasing head, and `deadline[i]` is the latest finish of
/// operation `i`.
pub(super) fn raise_heads(
    by_head: &[usize],
    head: &OperationTimes,
    deadline: &OperationTimes,
    time: &OperationTimes,
    raised: &mut OperationTimes,
) -> bool {
    const MINUS_INFINITY: i64 = i64::MIN / 4;
    let mut ends = [MINUS_INFINITY; MACHINE_OPERATIONS_MAX];
    for (rank, &limiting) in by_head.iter().enumerate() {
        let due = deadline[limiting];
        if by_head[..rank].iter().any(|&other| deadline[other] == due) {
            continue;
        }

        // The set is all operations due by `due`. `ends[position]` is the earliest completion of
        // its members from that position on.
        let mut work = 0;
        let mut end = MINUS_INFINITY;
        for (position, &operation) in by_head.iter().enumerate().rev() {
            if deadline[operation] <= due {
                work += time[operation];
                end = end.max(head[operation] + work);
            }
            ends[position] = end;
        }
        if end > due {
            return false;
        }

        let mut earlier_end = MINUS_INFINITY;
        for (position, &operation) in by_head.iter().enumerate() {
            if deadline[operation] <= due {
                earlier_end = earlier_end.max(head[operation] + work);
                work -= time[operation];
            } else {
                // Check whether the operation must follow the members with later heads, and then
                // whether it must follow the whole set.
                if head[operation] + time[operation] + work > due {
                    raised[operation] = raised[operation].max(ends[position]);
                }
                if earlier_end + time[operation] > due {
                    raised[operation] = raised[operation].max(end);
                }
            }
        }
    }
    true
}
