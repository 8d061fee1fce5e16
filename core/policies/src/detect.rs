//! Failure detectors: how the control plane comes to believe that a worker is down.
//!
//! A [`Monitor`] judges one worker by its heartbeats; a new leader starts with fresh ones. In a [`Membership`] protocol the workers
//! watch each other, and the control plane is member [`OBSERVER`], whose table decides. Consensus protocols keep their own timers.

mod fixed_timeout;
#[doc(hidden)]
pub mod phi_accrual;
mod chen;
#[doc(hidden)]
pub mod swim;
#[doc(hidden)]
pub mod gossip;

use dyn_clone::DynClone;
use swim::Status;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Family, Param, Policy};
use switchyard_base::rng::Rng;

/// A failure detector.
#[derive(Clone)]
pub struct Detector {
    /// The time between two heartbeats, or the protocol's period.
    pub period: Duration,
    /// Who watches.
    pub method: Method,
}

/// Who watches a worker.
#[derive(Clone)]
pub enum Method {
    /// The leader, with a copy of this for each worker.
    Heartbeats(Box<dyn Monitor>),
    /// The other workers.
    Peers(Box<dyn Membership>),
}

/// Judges one node by its heartbeats.
pub trait Monitor: DynClone + Send {
    /// A heartbeat arrives that left at `sent` of the sender's clock; false when it is ignored.
    fn on_heartbeat(&mut self, sent: Time, now: Time) -> bool;

    /// The microsecond from which the node is suspected, unless a heartbeat comes.
    fn deadline(&self) -> f64;

    /// How sure it is that the node is down: 1 at the deadline.
    fn suspicion(&self, now: Time) -> f64;
}

/// The member that stands for the control plane; worker i is member i + 1.
pub const OBSERVER: usize = 0;

/// The most workers of a membership protocol: tables grow with the square of it.
pub const PEERS_MAX: usize = 1_000;

/// What members tell each other. Numbers mean what the protocol says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// What it is for.
    pub kind: Kind,
    /// The member whose probe it belongs to.
    pub origin: usize,
    /// The member that is probed.
    pub target: usize,
    /// What the sender knows of some members.
    pub news: Vec<(usize, u64)>,
}

/// What a message between members is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// Asks for an answer.
    Ping,
    /// Asks the receiver to ping the target.
    PingRequest,
    /// Answers a ping.
    Ack,
    /// Carries a table.
    Gossip,
}

/// One step of one member.
pub struct Context<'a> {
    /// The present moment.
    pub now: Time,
    /// The member that takes the step.
    pub me: usize,
    /// How many members there are, two at least.
    pub members: usize,
    /// The protocol's chance.
    pub rng: &'a mut Rng,
    /// What it sends, with the receivers.
    pub sends: Vec<(usize, Message)>,
    /// The member that failed its probe.
    pub suspects: Option<usize>,
    /// The incarnation with which it refutes a suspicion of itself.
    pub refutes: Option<u32>,
}

impl Context<'_> {
    /// Another member, each equally likely.
    fn random_peer(&mut self) -> usize {
        (self.me + 1 + self.rng.below(self.members as u64 - 1) as usize) % self.members
    }
}

/// A protocol with the state of all members. A step touches that of `cx.me` only; the periods of all members are in step.
pub trait Membership: DynClone + Send {
    /// A period begins.
    fn on_period(&mut self, cx: &mut Context);

    /// Half of the period is over.
    fn on_half_period(&mut self, _cx: &mut Context) {}

    /// A message arrives.
    fn on_message(&mut self, cx: &mut Context, from: usize, message: &Message);

    /// How sure the observer is that a member is down: from 1 on it says so.
    fn suspicion(&self, member: usize, now: Time) -> f64;

    /// The mean number of periods until two live members that have each declared the other down exchange a message.
    fn periods_to_rejoin(&self) -> u64 {
        1
    }

    /// What one member thinks of another.
    #[doc(hidden)]
    fn opinion(&self, _me: usize, _member: usize, _now: Time) -> Opinion {
        Opinion::default()
    }
}

/// What one member thinks of another, and how it came to.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Opinion {
    changes: Vec<(Time, Status)>,
    timeout_fraction: f64,
    counter: Option<u64>,
}

impl Opinion {
    /// Its latest changes, the oldest first. Before them the other was taken to be alive.
    pub fn changes(&self) -> &[(Time, Status)] {
        &self.changes
    }

    /// The present one.
    pub fn status(&self) -> Status {
        self.changes.last().map_or(Status::Alive, |change| change.1)
    }

    /// The share of the patience that is spent, from 0 to 1.
    pub fn timeout_fraction(&self) -> f64 {
        self.timeout_fraction.min(1.0)
    }

    /// The other's heartbeat counter, in a protocol that has one.
    pub fn counter(&self) -> Option<u64> {
        self.counter
    }
}

/// A member's latest changes of opinion. They are only shown: no decision reads them.
#[derive(Clone, Default)]
struct StatusLog(std::collections::VecDeque<(usize, Time, Status)>);

impl StatusLog {
    const LENGTH: usize = 64;

    fn note(&mut self, member: usize, at: Time, status: Status) {
        if self.0.len() == Self::LENGTH {
            self.0.pop_front();
        }
        self.0.push_back((member, at, status));
    }

    fn changes_of(&self, member: usize) -> Vec<(Time, Status)> {
        self.0.iter().filter(|note| note.0 == member).map(|&(_, at, status)| (at, status)).collect()
    }
}

dyn_clone::clone_trait_object!(Monitor);
dyn_clone::clone_trait_object!(Membership);

/// The family of failure detectors.
pub struct Detection;

/// A failure detector with its parameters.
pub type DetectPolicy = Policy<Detection>;

impl Family for Detection {
    type Object = Detector;
    const NAME: &'static str = "detect";
    const TABLE: &'static [Entry<Detector>] =
        &[fixed_timeout::ENTRY, phi_accrual::ENTRY, chen::ENTRY, swim::ENTRY, gossip::ENTRY];
}

const HEARTBEAT: Param = Param::millis("heartbeat", 1, 1_000, "Interval between heartbeats.");
const PERIOD: Param = Param::millis("period", 1, 1_000, "How often each member contacts another.");
const WINDOW: Param = Param::integer("window", 1, 100_000, 1_000, "How many heartbeats are remembered.");

/// The last so many samples in microseconds, with exact sums.
#[derive(Clone, Default)]
struct Window {
    size: usize,
    samples: std::collections::VecDeque<i64>,
    sum: i128,
    squares: i128,
}

impl Window {
    fn new(size: u32) -> Self {
        Self { size: size as usize, ..Self::default() }
    }

    fn add(&mut self, sample: i64) {
        let old = if self.samples.len() == self.size { self.samples.pop_front() } else { None };
        let [old, new] = [old.unwrap_or(0), sample].map(i128::from);
        self.samples.push_back(sample);
        self.sum += new - old;
        self.squares += new * new - old * old;
    }

    fn mean(&self) -> f64 {
        self.sum as f64 / self.samples.len().max(1) as f64
    }

    /// Of the population.
    fn deviation(&self) -> f64 {
        (self.squares as f64 / self.samples.len().max(1) as f64 - self.mean() * self.mean()).max(0.0).sqrt()
    }
}
