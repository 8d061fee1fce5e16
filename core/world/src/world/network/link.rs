//! Links: the latency, loss and partitions between each two sites.
//!
//! Between two sites messages keep their order, as on a connection. How they travel is told in `stream`; control nodes tell
//! each other datagrams, which `datagram` has.

use crate::clock::{Duration, Time};
use crate::dist::Sampler;
use crate::ids::Seq;
use crate::pending::TimerId;
use crate::rng::Rng;
use crate::scenario;
use crate::trace::{DropReason, Site};
use crate::world::network::message::Body;

/// How long a message takes between several control nodes and all other sites, when the scenario does not say.
pub const LATENCY: Duration = Duration::from_millis(1);

/// The most messages on one way, from one site to another. What comes beyond that and is said again anyway (heartbeats, what
/// waits for an answer, datagrams of control nodes) is lost at once; of everything else there is no more than there
/// are tasks. The gateway's ways hold more while they deliver.
pub(in crate::world) const WAY: u32 = 1_024;

/// A message with its addresses and the event that led to it.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Envelope {
    pub from: Site,
    pub to: Site,
    pub body: Body,
    pub cause: Option<Seq>,
}

/// A message on its way.
#[derive(Clone, Debug)]
pub(in crate::world) struct InFlight {
    /// Its cause is the event that sent it.
    pub envelope: Envelope,
    /// Its way, as [`Network::way`] numbers it.
    pub way: u32,
    pub sent: Time,
    pub due: Time,
    pub transit: Duration,
    /// When the last try arrives.
    pub arrives: Time,
    /// How many more times it will be lost.
    pub losses: u8,
    /// Why this try will not arrive, when that is known already.
    pub fate: Option<DropReason>,
    /// True while it is lost and not yet sent again.
    pub waiting: bool,
    /// When it is due, or sent again; none while it is held.
    pub timer: TimerId,
    /// True when `timer` counts as housekeeping: nothing comes of it by itself.
    pub idle: bool,
}

/// From one site to another.
#[derive(Clone, Debug)]
pub(in crate::world) struct Link {
    /// When the last message arrives: none sent later arrives earlier.
    pub due: Time,
    /// How many are on their way.
    pub crowd: u32,
}

/// What a way does to messages beyond what the network does to all.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Impaired {
    pub from: Site,
    pub to: Site,
    pub loss: f64,
    pub duplicate: f64,
    pub delay: Duration,
}

#[derive(Clone, Debug)]
pub(in crate::world) struct Network {
    /// `None` when messages take no time and are never lost.
    latency: Option<Sampler>,
    loss: f64,
    pub rng: Rng,
    /// With it, what happens to a message depends on its link and millisecond alone: common random numbers for protocols.
    pub common_seed: Option<u64>,
    /// What impaired ways draw from, so that no other draw is another because of them.
    pub bad_luck: Rng,
    /// By slot; free slots are `None`.
    in_flight: Vec<Option<InFlight>>,
    free: Vec<u32>,
    /// In the order in which they were first used.
    links: Vec<Link>,
    /// The ends of each link with its place. Invariant: ascending.
    ways: Vec<(u64, u32)>,
    /// Ways that are cut, from one site to another. Invariant: ascending.
    cuts: Vec<(Site, Site)>,
    pub impaired: Vec<Impaired>,
}

impl Network {
    /// `replicated`: between several control nodes messages always take time.
    pub fn new(network: &scenario::Network, replicated: bool, seed: u64) -> Result<Self, String> {
        let has_effect = replicated || network.latency.is_some() || network.loss > 0.0 || !network.regions.is_empty();
        let least = if replicated { LATENCY } else { Duration::ZERO };
        let latency = network.latency.clone().unwrap_or(scenario::Distribution::Fixed(least));
        Ok(Self {
            latency: if has_effect { Some(Sampler::new(&latency)?) } else { None },
            loss: network.loss,
            rng: Rng::stream(seed, "network"),
            common_seed: None,
            bad_luck: Rng::stream(seed, "impaired"),
            in_flight: Vec::new(),
            free: Vec::new(),
            links: Vec::new(),
            ways: Vec::new(),
            cuts: Vec::new(),
            impaired: Vec::new(),
        })
    }

    /// Messages on their way, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.in_flight.iter().flatten()
    }

    /// The one that was sent as this event, with its slot.
    pub fn find(&mut self, sent_as: Seq) -> Option<(u32, &mut InFlight)> {
        let slots = self.in_flight.iter_mut().zip(0..);
        let mut known = slots.filter_map(|(slot, place)| Some((place, slot.as_mut()?)));
        known.find(|(_, flight)| flight.envelope.cause == Some(sent_as) && !flight.waiting)
    }

    #[inline]
    pub fn flight(&mut self, slot: u32) -> Option<&mut InFlight> {
        self.in_flight[slot as usize].as_mut()
    }

    /// Gives a message its slot.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn put(&mut self, flight: InFlight) -> u32 {
        self.link(flight.way).crowd += 1;
        let slot = self.free.pop().unwrap_or_else(|| {
            self.in_flight.push(None);
            (self.in_flight.len() - 1) as u32
        });
        self.in_flight[slot as usize] = Some(flight);
        slot
    }

    /// A message is on its way no more.
    pub fn take(&mut self, slot: u32) {
        if let Some(flight) = self.in_flight[slot as usize].take() {
            self.link(flight.way).crowd -= 1;
            self.free.push(slot);
        }
    }

    /// True when messages take time.
    pub fn takes_time(&self) -> bool {
        self.latency.is_some()
    }

    /// True when a message arrives the moment it is sent.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn is_instant(&self, from: Site, to: Site) -> bool {
        self.latency.is_none() && (self.is_whole() || self.is_open(from, to))
    }

    #[inline]
    fn is_whole(&self) -> bool {
        self.links.is_empty() && self.cuts.is_empty() && self.impaired.is_empty()
    }

    /// Nothing is the matter on this way, and nothing is on it.
    fn is_open(&self, from: Site, to: Site) -> bool {
        let way = self.ways.binary_search_by_key(&ends(from, to), |way| way.0);
        let idle = way.ok().is_none_or(|place| self.links[self.ways[place].1 as usize].crowd == 0);
        idle && !self.is_cut(from, to) && self.impairment(from, to).is_none()
    }

    /// The number of the way from `from` to `to`.
    pub fn way(&mut self, from: Site, to: Site) -> u32 {
        let place = self.ways.binary_search_by_key(&ends(from, to), |way| way.0).unwrap_or_else(|place| {
            self.ways.insert(place, (ends(from, to), self.links.len() as u32));
            self.links.push(Link { due: Time::ZERO, crowd: 0 });
            place
        });
        self.ways[place].1
    }

    #[inline]
    pub fn link(&mut self, way: u32) -> &mut Link {
        &mut self.links[way as usize]
    }

    /// The random stream of a message that leaves now, where runs are compared.
    #[inline]
    pub fn common_chance(&self, from: Site, to: Site, now: Time) -> Option<Rng> {
        self.common_seed.map(|seed| Rng::at(seed, [ends(from, to), now.0 / 1_000]))
    }

    /// How long a message takes: the first draw for it from the network's random stream.
    pub fn draw_transit(&mut self, from: Site, to: Site, now: Time) -> Duration {
        if let Some(mut rng) = self.common_chance(from, to, now) {
            self.bad_luck = Rng::stream(rng.bits(), "impaired");
            self.rng = rng;
        }
        self.latency.as_ref().map_or(Duration::ZERO, |latency| latency.sample(&mut self.rng))
    }

    /// The latency of a message, drawn from the caller's random stream; `None` when messages take no time.
    pub fn transit(&self, rng: &mut Rng) -> Option<Duration> {
        self.latency.as_ref().map(|latency| latency.sample(rng))
    }

    /// Whether such a message is lost.
    pub fn loses(&self, rng: &mut Rng) -> bool {
        self.loss > 0.0 && rng.unit() < self.loss
    }

    pub fn lose(&mut self) -> bool {
        self.loss > 0.0 && self.rng.unit() < self.loss
    }

    #[inline]
    pub fn is_cut(&self, from: Site, to: Site) -> bool {
        !self.cuts.is_empty() && self.cuts.binary_search(&(from, to)).is_ok()
    }

    /// What a way does beyond what the network does to all.
    pub fn impairment(&self, from: Site, to: Site) -> Option<Impaired> {
        self.impaired.iter().find(|way| (way.from, way.to) == (from, to)).copied()
    }

    /// True when nothing gets through, however often it is tried.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn is_dead(&self, from: Site, to: Site) -> bool {
        self.is_cut(from, to) || self.impairment(from, to).is_some_and(|way| way.loss >= 1.0)
    }

    /// The ways that are cut.
    pub fn cuts(&self) -> &[(Site, Site)] {
        &self.cuts
    }

    /// Cuts a way; true when it was not cut before.
    pub fn cut(&mut self, from: Site, to: Site) -> bool {
        let place = self.cuts.binary_search(&(from, to));
        if let Err(place) = place {
            self.cuts.insert(place, (from, to));
        }
        place.is_err()
    }

    /// Mends every way. How many timers were housekeeping and are not any more.
    pub fn heal(&mut self) -> usize {
        self.cuts.clear();
        self.impaired.clear();
        let idle = self.in_flight.iter_mut().flatten().filter(|flight| !flight.envelope.body.is_heartbeat());
        idle.map(|flight| usize::from(std::mem::take(&mut flight.idle))).sum()
    }
}

/// Sender and receiver as one number, which is compared in one step.
#[inline]
fn ends(from: Site, to: Site) -> u64 {
    let number = |site| match site {
        Site::Client(class) => u32::from(class.0),
        Site::Gateway => 1 << 16,
        Site::Control(control) => 2 << 16 | u32::from(control.0),
        Site::Worker(node) => 3 << 16 | u32::from(node.0),
    };
    u64::from(number(from)) << 32 | u64::from(number(to))
}
