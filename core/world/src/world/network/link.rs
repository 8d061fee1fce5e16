//! Links: the latency, loss and partitions between each two sites.
//!
//! Between two sites messages keep their order, as on a connection. How they travel is told in `stream`; control nodes tell
//! each other datagrams, which `datagram` has.

use crate::world::network::link_table::{LinkKey, LinkTable};
use crate::world::network::message::MessageBody;
use crate::world::network::slots::{Slots, VacantSlot};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::Sampler;
use switchyard_base::ids::Seq;
use switchyard_base::rng::Rng;
use switchyard_scenario as scenario;
use switchyard_trace::trace::{DropReason, Site};

/// How long a message takes between several control nodes and all other sites, when the scenario does not say.
pub const LATENCY: Duration = switchyard_scenario::Network::REPLICATED_LATENCY;

/// The most messages on one way, from one site to another. What comes beyond that and is said again anyway (heartbeats, what
/// waits for an answer, datagrams of control nodes) is lost at once; of everything else there is no more than there
/// are tasks. The gateway's ways hold more while they deliver.
pub(in crate::world) const LINK_MESSAGES_MAX: u32 = 1_024;

/// A message with its addresses and the event that led to it.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Envelope {
    pub from: Site,
    pub to: Site,
    pub body: MessageBody,
    pub cause: Option<Seq>,
}

/// A message on its way.
#[derive(Clone, Debug)]
pub(in crate::world) struct InFlight {
    /// Its cause is the event that sent it.
    pub envelope: Envelope,
    /// Its link, as [`Network::link_index`] numbers it.
    pub link_index: u32,
    pub sent: Time,
    pub due: Time,
    pub transit: Duration,
    /// When the last try arrives.
    pub arrives: Time,
    /// How many more times it will be lost.
    pub losses_left: u8,
    /// Why this try will not arrive, when that is known already.
    pub drop_reason: Option<DropReason>,
    /// True while it is lost and not yet sent again.
    pub awaits_resend: bool,
    /// True when its entry in the event queue counts as housekeeping: nothing comes of it by itself.
    pub is_housekeeping: bool,
}

/// From one site to another.
#[derive(Clone, Debug)]
pub(in crate::world) struct Link {
    /// When the last message arrives: on a connection, none sent later arrives earlier.
    pub due: Time,
    /// How many are on their way.
    pub in_flight_count: u32,
    /// What [`Network::is_cut`], [`Network::is_dead`] and [`Network::impairment`] say of it, kept here since every message asks.
    pub is_cut: bool,
    pub is_dead: bool,
    /// Boxed, since few links have one and there are 2 or more for each worker.
    pub impaired: Option<Box<LinkImpairment>>,
}

/// What a way does to messages beyond what the network does to all.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct LinkImpairment {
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
    pub mean_latency: Duration,
    loss: f64,
    pub rng: Rng,
    /// With it, what happens to a message depends on its link and millisecond alone: common random numbers for protocols.
    pub common_seed: Option<u64>,
    /// What impaired ways draw from, so that no other draw is another because of them.
    pub impairment_rng: Rng,
    in_flight: Slots<InFlight>,
    /// In the order in which they were first used.
    links: Vec<Link>,
    /// The places of `links`.
    indices: LinkTable,
    /// Ways that are cut, from one site to another. Invariant: ascending.
    cuts: Vec<(Site, Site)>,
    impaired: Vec<LinkImpairment>,
    /// After this moment a dead link stays dead; [`Time::NEVER`] where that is not known.
    pub repairs_end: Time,
}

impl Network {
    /// `replicated`: between several control nodes messages always take time.
    pub fn new(network: &scenario::Network, replicated: bool, seed: u64) -> Result<Self, String> {
        let has_effect = replicated || network.latency.is_some() || network.loss > 0.0 || !network.regions.is_empty();
        let least = if replicated { LATENCY } else { Duration::ZERO };
        let latency = network.latency.clone().unwrap_or(scenario::Distribution::Fixed(least));
        Ok(Self {
            latency: if has_effect { Some(Sampler::new(&latency)?) } else { None },
            mean_latency: latency.mean(),
            loss: network.loss,
            rng: Rng::stream(seed, "network"),
            common_seed: None,
            impairment_rng: Rng::stream(seed, "impaired"),
            in_flight: Slots::EMPTY,
            links: Vec::new(),
            indices: LinkTable::default(),
            cuts: Vec::new(),
            impaired: Vec::new(),
            repairs_end: Time::NEVER,
        })
    }

    /// Messages on their way, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.in_flight.iter()
    }

    /// The one that was sent as this event, with its slot.
    pub fn find(&mut self, sent_as: Seq) -> Option<(u32, &mut InFlight)> {
        self.in_flight.iter_mut().find(|(_, flight)| flight.envelope.cause == Some(sent_as) && !flight.awaits_resend)
    }

    /// The message in a slot, with its link.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn message_and_link(&mut self, slot: u32) -> Option<(&mut InFlight, &mut Link)> {
        let flight = self.in_flight.get(slot)?;
        let link = &mut self.links[flight.link_index as usize];
        Some((flight, link))
    }

    /// The slot for one more message on `link_index`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn vacant_slot(&mut self, link_index: u32) -> VacantSlot<'_, InFlight> {
        self.link(link_index).in_flight_count += 1;
        self.in_flight.vacant_slot()
    }

    /// A message is on its way no more.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn remove_message(&mut self, slot: u32) {
        if let Some(flight) = self.in_flight.remove(slot) {
            self.link(flight.link_index).in_flight_count -= 1;
        }
    }

    /// True when messages take time.
    pub fn has_latency(&self) -> bool {
        self.latency.is_some()
    }

    /// True when a message arrives the moment it is sent.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn is_instant(&self, from: Site, to: Site) -> bool {
        self.latency.is_none() && (self.links.is_empty() && self.is_fault_free() || self.is_open(from, to))
    }

    /// True when no way is cut or impaired.
    #[inline]
    pub fn is_fault_free(&self) -> bool {
        self.cuts.is_empty() && self.impaired.is_empty()
    }

    /// Nothing is the matter on this way, and nothing is on it.
    fn is_open(&self, from: Site, to: Site) -> bool {
        let idle = self
            .indices
            .get(LinkKey::of(from, to))
            .is_none_or(|link_index| self.links[link_index as usize].in_flight_count == 0);
        idle && !self.is_cut(from, to) && self.impairment(from, to).is_none()
    }

    /// The number of the way between these ends.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn link_index(&mut self, ends: LinkKey) -> u32 {
        self.indices.get(ends).unwrap_or_else(|| self.add_link(ends))
    }

    #[cold]
    fn add_link(&mut self, ends: LinkKey) -> u32 {
        let link_index = self.links.len() as u32;
        let [from, to] = ends.sites();
        self.indices.insert(ends, link_index);
        self.links.push(Link { due: Time::ZERO, in_flight_count: 0, is_cut: false, is_dead: false, impaired: None });
        self.refresh(from, to);
        link_index
    }

    #[inline]
    pub fn link(&mut self, link_index: u32) -> &mut Link {
        &mut self.links[link_index as usize]
    }

    /// The random stream of a message that leaves now, where runs are compared.
    #[inline]
    pub fn common_rng(&self, ends: LinkKey, now: Time) -> Option<Rng> {
        self.common_seed.map(|seed| Rng::at(seed, [ends.stream(), now.0 / 1_000]))
    }

    /// How long a message takes: the first draw for it from the network's random stream.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn draw_transit(&mut self, ends: LinkKey, now: Time) -> Duration {
        if let Some(mut rng) = self.common_rng(ends, now) {
            self.impairment_rng = Rng::stream(rng.bits(), "impaired");
            self.rng = rng;
        }
        self.latency.as_ref().map_or(Duration::ZERO, |latency| latency.sample(&mut self.rng))
    }

    /// The latency of a message, drawn from the caller's random stream; `None` when messages take no time.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn sample_latency(&self, rng: &mut Rng) -> Option<Duration> {
        self.latency.as_ref().map(|latency| latency.sample(rng))
    }

    /// True when any message may be lost.
    pub fn is_lossy(&self) -> bool {
        self.loss > 0.0
    }

    /// Whether such a message is lost.
    pub fn draw_loss_with(&self, rng: &mut Rng) -> bool {
        self.is_lossy() && rng.unit() < self.loss
    }

    pub fn draw_loss(&mut self) -> bool {
        self.is_lossy() && self.rng.unit() < self.loss
    }

    #[inline]
    pub fn is_cut(&self, from: Site, to: Site) -> bool {
        !self.cuts.is_empty() && self.cuts.binary_search(&(from, to)).is_ok()
    }

    /// What a way does beyond what the network does to all.
    pub fn impairment(&self, from: Site, to: Site) -> Option<LinkImpairment> {
        self.impaired.iter().find(|it| (it.from, it.to) == (from, to)).copied()
    }

    /// True when nothing gets through, however often it is tried.
    pub fn is_dead(&self, from: Site, to: Site) -> bool {
        self.is_cut(from, to) || self.impairment(from, to).is_some_and(|it| it.loss >= 1.0)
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
            self.refresh(from, to);
        }
        place.is_err()
    }

    /// Impairs a way, in place of how it was impaired before.
    pub fn impair(&mut self, impaired: LinkImpairment) {
        let LinkImpairment { from, to, .. } = impaired;
        self.impaired.retain(|it| (it.from, it.to) != (from, to));
        self.impaired.push(impaired);
        self.refresh(from, to);
    }

    /// Copies the faults of a way to its link, if it has one.
    fn refresh(&mut self, from: Site, to: Site) {
        let Some(link_index) = self.indices.get(LinkKey::of(from, to)) else { return };
        let faults = (self.is_cut(from, to), self.is_dead(from, to), self.impairment(from, to).map(Box::new));
        let link = self.link(link_index);
        (link.is_cut, link.is_dead, link.impaired) = faults;
    }

    /// Mends every way. How many timers were housekeeping and are not any more.
    pub fn heal(&mut self) -> usize {
        self.cuts.clear();
        self.impaired.clear();
        self.links.iter_mut().for_each(|link| {
            link.is_cut = false;
            link.is_dead = false;
            link.impaired = None;
        });
        let idle = self.in_flight.iter_mut().filter(|(_, flight)| !flight.envelope.body.is_heartbeat());
        idle.map(|(_, flight)| usize::from(std::mem::take(&mut flight.is_housekeeping))).sum()
    }
}
