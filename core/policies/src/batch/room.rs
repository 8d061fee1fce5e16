//! Free capacity of nodes for identical tasks, and a reservation for a gang that does not fit yet.
//!
//! Members of one size fit or do not whatever order they are placed in, so counting decides. The reservation is EASY
//! backfilling's (Lifka 1995) over several nodes: it begins when enough running tasks are predicted to have ended, and a later
//! task may start if it ends before that or leaves enough room then.

use switchyard_base::clock::Time;
use switchyard_base::ids::{NodeId, Resources};
use switchyard_base::order::sort_by_key;

// The released name.
pub use self::FreeCapacity as Room;

/// What is free by node; `None` for a node that takes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FreeCapacity(pub Vec<Option<Resources>>);

/// How many times `need` fits into `free`.
fn times(free: Option<Resources>, need: &Resources) -> u64 {
    let Some(free) = free else { return 0 };
    let parts = [(free.cpu, need.cpu), (free.memory, need.memory), (free.disk, need.disk)];
    parts.into_iter().filter_map(|(free, need)| free.checked_div(need)).fold(u32::MAX, u32::min).into()
}

impl FreeCapacity {
    /// How many such tasks fit on one node.
    pub fn on(&self, node: NodeId, need: &Resources) -> u64 {
        times(self.0.get(node.index()).copied().flatten(), need)
    }

    /// How many fit on all.
    pub fn count(&self, need: &Resources) -> u64 {
        self.0.iter().map(|free| times(*free, need)).sum()
    }

    /// Every node.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.0.len() as u16).map(NodeId)
    }

    /// Of some nodes, the one with the most free processors on which the task fits; ties go to the first.
    pub fn widest(&self, among: &mut dyn Iterator<Item = NodeId>, need: &Resources) -> Option<NodeId> {
        let fitting =
            among.filter_map(|node| Some((node, (*self.0.get(node.index())?).filter(|free| free.fits(need))?)));
        fitting.reduce(|best, next| if next.1.cpu > best.1.cpu { next } else { best }).map(|(node, _)| node)
    }

    /// Takes room for a task; false, and nothing taken, when it does not fit.
    pub fn take(&mut self, node: NodeId, need: &Resources) -> bool {
        let free = self.0.get_mut(node.index()).and_then(Option::as_mut).filter(|free| free.fits(need));
        free.map(|free| free.take(need)).is_some()
    }

    /// Gives the room of a task back; returns how many more of `other` fit for it.
    pub fn give(&mut self, node: NodeId, back: &Resources, other: &Resources) -> u64 {
        let before = self.on(node, other);
        if let Some(Some(free)) = self.0.get_mut(node.index()) {
            free.give(back);
        }
        self.on(node, other) - before
    }
}

/// Room that is set aside for tasks that start together.
#[derive(Clone, Debug)]
pub struct Reservation {
    /// When it begins.
    pub at: Time,
    /// What is free then.
    room: FreeCapacity,
    need: Resources,
    /// How many more fit then than are needed.
    spare: u64,
}

impl Reservation {
    /// The earliest one for `count` tasks; `None` when the tasks that are `ending` never leave enough.
    pub fn new(
        mut room: FreeCapacity,
        mut ending: Vec<(Time, NodeId, Resources)>,
        need: Resources,
        count: u64,
    ) -> Option<Self> {
        sort_by_key(&mut ending, |(end, ..)| (end.0, 0));
        let mut fit = room.count(&need);
        for together in ending.chunk_by(|a, b| a.0 == b.0) {
            fit += together.iter().map(|(_, node, held)| room.give(*node, held, &need)).sum::<u64>();
            if let Some(spare) = fit.checked_sub(count) {
                return Some(Self { at: together[0].0, room, need, spare });
            }
        }
        None
    }

    /// How many of the reserved tasks another one displaces from a node on which it fits.
    fn loss(&self, node: NodeId, need: &Resources, end: Time) -> u64 {
        let Some(Some(mut free)) = self.room.0.get(node.index()).copied().filter(|_| end > self.at) else { return 0 };
        if !free.fits(need) {
            return u64::MAX;
        }
        free.take(need);
        self.room.on(node, &self.need) - times(Some(free), &self.need)
    }

    /// Whether a task may run on a node until `end`.
    pub fn allows(&self, node: NodeId, need: &Resources, end: Time) -> bool {
        self.loss(node, need, end) <= self.spare
    }

    /// A task that it allows starts.
    pub fn pass(&mut self, node: NodeId, need: &Resources, end: Time) {
        if end > self.at {
            self.spare -= self.loss(node, need, end);
            self.room.take(node, need);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cpu(cpu: u32) -> Resources {
        Resources { cpu, memory: 0, disk: 0 }
    }

    #[test]
    fn room_is_counted_node_by_node() {
        let room = FreeCapacity(vec![Some(cpu(3)), None, Some(cpu(5)), Some(cpu(5))]);
        assert_eq!(room.count(&cpu(2)), 5);
        assert_eq!(room.widest(&mut room.nodes(), &cpu(2)), Some(NodeId(2)));
        assert_eq!(room.widest(&mut [NodeId(0), NodeId(1), NodeId(9)].into_iter(), &cpu(4)), None);
    }

    #[test]
    fn a_task_passes_if_it_ends_in_time_or_leaves_enough() {
        // Two tasks of two processors fit now, and a third when the task on the first node has ended.
        let room = FreeCapacity(vec![Some(cpu(2)), Some(cpu(3))]);
        let ending = vec![(Time(20), NodeId(1), cpu(1)), (Time(10), NodeId(0), cpu(2))];
        let mut reservation = Reservation::new(room.clone(), ending.clone(), cpu(2), 3).unwrap();
        assert_eq!(reservation.at, Time(10));
        assert!(reservation.allows(NodeId(0), &cpu(2), Time(10)));
        assert!(!reservation.allows(NodeId(0), &cpu(1), Time(11)));
        assert!(reservation.allows(NodeId(1), &cpu(1), Time(99)));
        reservation.pass(NodeId(1), &cpu(1), Time(99));
        assert!(!reservation.allows(NodeId(1), &cpu(1), Time(99)));
        assert!(Reservation::new(room, ending, cpu(2), 5).is_none());
    }
}
