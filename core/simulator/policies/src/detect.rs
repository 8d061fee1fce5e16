//! Failure detectors: how the control plane comes to believe that a worker is down.
//!
//! A [`Monitor`] judges one worker by its heartbeats; a new leader starts with fresh ones. In a
//! [`Membership`] protocol the workers watch each other, and the control plane is member
//! [`OBSERVER`], whose membership table decides. Consensus protocols keep their own timers.

mod fixed_timeout;
pub(crate) mod phi_accrual;
mod chen;
pub(crate) mod swim;
pub(crate) mod gossip;

use dyn_clone::DynClone;
use swim::Status;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Extensible, Family, Param, Policy};
use switchyard_base::rng::Rng;

/// A failure detector.
#[derive(Clone)]
pub struct Detector {
    /// The time between two heartbeats, or the protocol's period; at least 1 ms.
    pub period: Duration,
    /// The way in which workers are monitored.
    pub method: DetectionMethod,
}

/// The way in which a failure detector monitors workers.
#[derive(Clone)]
pub enum DetectionMethod {
    /// The leader monitors heartbeats, with a clone of this monitor for each worker.
    Heartbeats(Box<dyn Monitor>),
    /// The workers monitor each other through a membership protocol.
    Peers(Box<dyn Membership>),
}

/// A failure detector for one node, based on its heartbeats.
///
/// The scenario needs an end time (`until`). [`Policy::custom`] makes a value for its
/// `policies.detector`:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use switchyard::clock::{Duration, Time};
/// use switchyard::detect::{DetectPolicy, DetectionMethod, Detector, Monitor};
/// use switchyard::policy::Entry;
///
/// const LEASE: Duration = Duration::from_secs(3);
///
/// /// A lease that begins when a heartbeat is sent, not when it arrives.
/// #[derive(Clone)]
/// struct Lease(Time);
///
/// impl Monitor for Lease {
///     fn on_heartbeat(&mut self, sent: Time, _now: Time) -> bool {
///         self.0 = self.0.max(sent);
///         true
///     }
///     fn deadline(&self) -> f64 {
///         (self.0 + LEASE).0 as f64
///     }
///     fn suspicion(&self, now: Time) -> f64 {
///         now.since(self.0).as_secs_f64() / LEASE.as_secs_f64()
///     }
/// }
///
/// static LEASES: Entry<Detector> = Entry::new("leases", &[], |_| {
///     let method = DetectionMethod::Heartbeats(Box::new(Lease(Time::ZERO)));
///     Box::new(Detector { period: Duration::SECOND, method })
/// });
/// let detector = Some(DetectPolicy::custom(&LEASES));
/// ```
pub trait Monitor: DynClone + Send {
    /// Handles a heartbeat that was sent at `sent` on the sender's clock. Returns `false` if it is
    /// ignored.
    fn on_heartbeat(&mut self, sent: Time, now: Time) -> bool;

    /// Returns the time in microseconds from which the node is suspected, unless a heartbeat
    /// arrives.
    fn deadline(&self) -> f64;

    /// Returns the level of suspicion that the node is down, which reaches 1 at the deadline.
    fn suspicion(&self, now: Time) -> f64;
}

/// The member index of the control plane. Worker i is member i + 1.
pub const OBSERVER: usize = 0;

/// Maximum number of workers in a membership protocol, whose tables grow quadratically.
pub const PEERS_MAX: usize = 1_000;

/// A message between members of a membership protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// The type of the message.
    pub kind: PeerMessageKind,
    /// The member that started the probe.
    pub origin: usize,
    /// The member that is probed.
    pub target: usize,
    /// Membership updates, as pairs of a member and a value whose meaning depends on the protocol.
    pub news: Vec<(usize, u64)>,
}

/// The type of a message between members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PeerMessageKind {
    /// Asks for an answer.
    Ping,
    /// Asks the receiver to ping the target.
    PingRequest,
    /// Answers a ping.
    Ack,
    /// Carries the sender's membership table.
    Gossip,
}

/// The inputs and outputs of one protocol step of one member.
pub struct Context<'a> {
    /// The current time.
    pub now: Time,
    /// The member that takes the step.
    pub me: usize,
    /// Number of members; at least 2.
    pub members: usize,
    /// The protocol's random stream.
    pub rng: &'a mut Rng,
    /// Outgoing messages, each with its receiver.
    pub sends: Vec<(usize, Message)>,
    /// The member that became suspected because it did not answer a probe.
    pub suspects: Option<usize>,
    /// The incarnation number with which this member refuted a suspicion of itself.
    pub refutes: Option<u32>,
}

impl Context<'_> {
    /// Returns a uniformly random member other than `me`.
    fn random_peer(&mut self) -> usize {
        (self.me + 1 + self.rng.below(self.members as u64 - 1) as usize) % self.members
    }
}

/// A membership protocol, holding the state of all members. A step changes only the state of
/// `cx.me`. The periods of all members are synchronised.
///
/// A custom protocol runs like a custom [`Monitor`], with [`DetectionMethod::Peers`]:
///
/// ```
/// # mod switchyard { pub use {switchyard_base::*, switchyard_policies::*}; }
/// use std::collections::BTreeMap;
/// use switchyard::clock::Time;
/// use switchyard::detect::{
///     Context, DetectionMethod, Membership, Message, OBSERVER, PeerMessageKind,
/// };
///
/// /// The number of periods since each member last reported to the observer.
/// #[derive(Clone, Default)]
/// struct RollCall(BTreeMap<usize, u32>);
///
/// impl Membership for RollCall {
///     fn on_period(&mut self, cx: &mut Context) {
///         if cx.me == OBSERVER {
///             (1..cx.members).for_each(|member| *self.0.entry(member).or_default() += 1);
///         } else {
///             let kind = PeerMessageKind::Ack;
///             let ack = Message { kind, origin: OBSERVER, target: cx.me, news: Vec::new() };
///             cx.sends.push((OBSERVER, ack));
///         }
///     }
///     fn on_message(&mut self, _: &mut Context, from: usize, _: &Message) {
///         self.0.remove(&from);
///     }
///     fn suspicion(&self, member: usize, _: Time) -> f64 {
///         self.0.get(&member).map_or(0.0, |&periods| f64::from(periods) / 3.0)
///     }
/// }
///
/// let method = DetectionMethod::Peers(Box::new(RollCall::default()));
/// ```
pub trait Membership: DynClone + Send {
    /// Handles the start of a protocol period.
    fn on_period(&mut self, cx: &mut Context);

    /// Handles the midpoint of a protocol period.
    fn on_half_period(&mut self, _cx: &mut Context) {}

    /// Handles a message from the member `from`.
    fn on_message(&mut self, cx: &mut Context, from: usize, message: &Message);

    /// Returns the observer's level of suspicion that `member` is down. At 1 or above it declares
    /// the member down.
    fn suspicion(&self, member: usize, now: Time) -> f64;

    /// Returns the mean number of periods until two live members that have declared each other down
    /// exchange a message.
    fn periods_to_rejoin(&self) -> u64 {
        1
    }

    /// Returns the view that `viewer` has of `member`.
    #[doc(hidden)]
    fn opinion(&self, _viewer: usize, _member: usize, _now: Time) -> MemberView {
        MemberView::default()
    }
}

/// One member's view of another, with its history.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct MemberView {
    changes: Vec<(Time, Status)>,
    timeout_fraction: f64,
    counter: Option<u64>,
}

impl MemberView {
    /// Returns the latest status changes, oldest first. Older changes may have been dropped. A
    /// member without changes is considered alive.
    pub fn changes(&self) -> &[(Time, Status)] {
        &self.changes
    }

    /// Returns the current status.
    pub fn status(&self) -> Status {
        self.changes.last().map_or(Status::Alive, |&(_, status)| status)
    }

    /// Returns the elapsed fraction of the timeout, from 0 to 1.
    pub fn timeout_fraction(&self) -> f64 {
        self.timeout_fraction.min(1.0)
    }

    /// Returns the observed member's heartbeat counter, if the protocol has one.
    pub fn counter(&self) -> Option<u64> {
        self.counter
    }
}

/// The latest status changes seen by one member. They are for display only, and no decision reads
/// them.
#[derive(Clone, Default)]
struct StatusLog(std::collections::VecDeque<(usize, Time, Status)>);

impl StatusLog {
    const CAPACITY: usize = 64;

    fn record(&mut self, member: usize, at: Time, status: Status) {
        if self.0.len() == Self::CAPACITY {
            self.0.pop_front();
        }
        self.0.push_back((member, at, status));
    }

    fn changes_of(&self, member: usize) -> Vec<(Time, Status)> {
        self.0
            .iter()
            .filter(|(subject, ..)| *subject == member)
            .map(|&(_, at, status)| (at, status))
            .collect()
    }
}

dyn_clone::clone_trait_object!(Monitor);
dyn_clone::clone_trait_object!(Membership);

/// The policy family (set of interchangeable policies) of failure detectors.
pub struct Detection;

/// A failure detector with its parameters.
pub type DetectPolicy = Policy<Detection>;

impl Extensible for Detection {}

impl Family for Detection {
    type Object = Detector;
    const NAME: &'static str = "detect";
    const SMALL_TABLE: &'static [Entry<Detector>] = &[fixed_timeout::ENTRY];
    const TABLE: &'static [Entry<Detector>] =
        &[fixed_timeout::ENTRY, phi_accrual::ENTRY, chen::ENTRY, swim::ENTRY, gossip::ENTRY];
}

const HEARTBEAT: Param = Param::millis("heartbeat", 1, 1_000, "Interval between heartbeats.");
const PERIOD: Param = Param::millis("period", 1, 1_000, "How often each member contacts another.");
const WINDOW: Param =
    Param::integer("window", 1, 100_000, 1_000, "How many heartbeats are remembered.");

/// A sliding window of the last `size` samples in microseconds, with exact sums.
#[derive(Clone, Default)]
struct Window {
    size: usize,
    samples: std::collections::VecDeque<i64>,
    sum: i128,
    sum_of_squares: i128,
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
        self.sum_of_squares += new * new - old * old;
    }

    fn mean(&self) -> f64 {
        self.sum as f64 / self.samples.len().max(1) as f64
    }

    /// Returns the population standard deviation.
    fn deviation(&self) -> f64 {
        (self.sum_of_squares as f64 / self.samples.len().max(1) as f64 - self.mean() * self.mean())
            .max(0.0)
            .sqrt()
    }
}
