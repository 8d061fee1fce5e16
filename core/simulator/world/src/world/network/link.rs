//! Links: the latency, loss and partitions between each pair of sites (network endpoints).
//!
//! Messages between two sites keep their order, as on a connection; see the `stream` module.
//! Control nodes exchange datagrams instead; see the `datagram` module.

use crate::world::network::cut_log::CutLog;
use crate::world::network::link_table::{LinkKey, LinkTable};
use crate::world::network::message::MessageBody;
use crate::world::network::reassembly::Reassembly;
use crate::world::network::site_faults::{SiteFault, SiteFaultKind};
use crate::world::network::slots::{Slots, VacantSlot};
use std::collections::VecDeque;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::Sampler;
use switchyard_base::ids::Seq;
use switchyard_base::rng::Rng;
use switchyard_scenario as scenario;
use switchyard_text::Message;
use switchyard_trace::trace::{DropReason, MessageKind, Site};

/// Default message latency between all sites when the control plane is replicated.
pub const DEFAULT_REPLICATED_LATENCY: Duration = switchyard_scenario::Network::REPLICATED_LATENCY;

/// Maximum number of messages in flight on one directed link. Beyond it, messages that their sender
/// repeats anyway (heartbeats, messages that await an answer, datagrams of control nodes) are
/// dropped at once. All other messages are bounded by the number of tasks. The links of the
/// gateway, through which tasks enter the system, hold more as long as they deliver.
pub(in crate::world) const LINK_MESSAGES_MAX: u32 = 1_024;

/// A message with its addresses and the event that led to it.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct Envelope {
    pub from: Site,
    pub to: Site,
    pub body: MessageBody,
    pub cause: Option<Seq>,
}

/// A message in flight.
#[derive(Clone, Debug)]
pub(in crate::world) struct InFlight {
    /// The message, whose `cause` is the event that sent it.
    pub envelope: Envelope,
    /// The kind of the envelope's body.
    pub kind: MessageKind,
    /// Index of the link, from [`Network::link_index`].
    pub link_index: u32,
    pub sent: Time,
    /// Arrival time of the current transmission.
    pub due: Time,
    /// The time that one transmission takes.
    pub transit: Duration,
    /// Arrival time of the final transmission.
    pub final_arrival: Time,
    /// Number of transmissions that are still to be lost.
    pub drops_before_delivery: u8,
    /// The reason why the current transmission will be dropped, if already known.
    pub drop_reason: Option<DropReason>,
    /// Whether the message is off the wire until a retransmission: its own because it was lost, or
    /// that of an earlier message behind which it is buffered.
    pub awaits_resend: bool,
    pub reassembly: Reassembly,
    /// Whether the message's timer counts as housekeeping, meaning that it causes no progress by
    /// itself.
    pub is_housekeeping: bool,
}

/// The state of a directed link from one site to another.
#[derive(Clone, Debug)]
pub(in crate::world) struct Link {
    /// Arrival time of the last message sent. On a connection, no later message arrives before it.
    pub due: Time,
    /// Number of messages in flight.
    pub in_flight_count: u32,
    /// Cached result of [`Network::is_cut`].
    pub is_cut: bool,
    /// Cached result of [`Network::is_dead`].
    pub is_dead: bool,
    /// Cached result of [`Network::impairment`]. It is boxed, since few links have one and there
    /// are 2 or more links for each worker.
    pub impairment: Option<Box<LinkImpairment>>,
    /// The slots of the messages whose delivery is overdue, in the order of their connection.
    /// Invariant: the first is [`Reassembly::Missing`].
    pub reassembly_queue: VecDeque<u32>,
}

/// A link from [`Network::plain_link`], with the parts of the network that a message on it needs.
pub(super) struct PlainLink<'a> {
    pub index: u32,
    pub link: &'a mut Link,
    pub latency: &'a Sampler,
    pub rng: &'a mut Rng,
    pub in_flight: &'a mut Slots<InFlight>,
}

/// Loss, duplication and delay on one link, in addition to those of the whole network.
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
    /// The latency distribution, or `None` if messages take no time and are never lost.
    latency: Option<Sampler>,
    pub mean_latency: Duration,
    /// The probability that a message is lost.
    pub loss: f64,
    pub rng: Rng,
    /// Seed of the common random numbers used to compare protocols. If set, a message's random
    /// draws depend only on its link and the millisecond in which it is sent.
    common_seed: Option<u64>,
    /// A copy of `latency` if that alone decides a message's fate on a healthy link, because there
    /// are no random losses, distances between regions or common random numbers.
    plain_latency: Option<Sampler>,
    /// A separate random stream for impaired links, so that impairments change no other draw.
    pub impairment_rng: Rng,
    in_flight: Slots<InFlight>,
    /// All links, in order of first use.
    links: Vec<Link>,
    /// Lookup table of indices into `links`.
    indices: LinkTable,
    /// Cut links as `(from, to)`. Invariant: sorted in ascending order.
    cuts: Vec<(Site, Site)>,
    pub cut_log: CutLog,
    impairments: Vec<LinkImpairment>,
    /// The faults that new links get as well, oldest first.
    pub(super) site_faults: Vec<SiteFault>,
    /// The time after which a dead link stays dead, or [`Time::NEVER`] if unknown.
    pub last_link_change: Time,
}

impl Network {
    /// Creates the network. If the control plane is `replicated`, messages are never delivered
    /// instantly.
    pub fn new(network: &scenario::Network, replicated: bool, seed: u64) -> Result<Self, Message> {
        let has_effect = replicated
            || network.latency.is_some()
            || network.loss > 0.0
            || !network.regions.is_empty();
        let default_latency = if replicated { DEFAULT_REPLICATED_LATENCY } else { Duration::ZERO };
        let latency =
            network.latency.clone().unwrap_or(scenario::Distribution::Fixed(default_latency));
        let sampler = if has_effect { Some(Sampler::new(&latency)?) } else { None };
        let is_plain = network.loss <= 0.0 && network.regions.is_empty();
        Ok(Self {
            plain_latency: if is_plain { sampler.clone() } else { None },
            latency: sampler,
            mean_latency: latency.mean(),
            loss: network.loss,
            rng: Rng::stream(seed, "network"),
            common_seed: None,
            impairment_rng: Rng::stream(seed, "impaired"),
            in_flight: Slots::EMPTY,
            links: Vec::new(),
            indices: LinkTable::default(),
            cuts: Vec::new(),
            cut_log: CutLog::default(),
            impairments: Vec::new(),
            site_faults: Vec::new(),
            last_link_change: Time::NEVER,
        })
    }

    /// Makes all later draws common random numbers from `seed`.
    pub fn use_common_seed(&mut self, seed: u64) {
        self.common_seed = Some(seed);
        self.plain_latency = None;
    }

    /// Returns the seed of the common random numbers, if protocols are compared.
    #[inline]
    pub fn common_seed(&self) -> Option<u64> {
        self.common_seed
    }

    /// Returns the link for `key` if only the latency affects its next message: the network is
    /// plain, and the link exists and is neither cut, impaired nor full.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub(super) fn plain_link(&mut self, key: LinkKey) -> Option<PlainLink<'_>> {
        let latency = self.plain_latency.as_ref()?;
        // The sentinel of a missing link is beyond the end of `links`.
        let index = self.indices.get_or_vacant(key);
        let link = self.links.get_mut(index as usize)?;
        if link.is_cut || link.impairment.is_some() || link.in_flight_count >= LINK_MESSAGES_MAX {
            return None;
        }
        Some(PlainLink { index, link, latency, rng: &mut self.rng, in_flight: &mut self.in_flight })
    }

    /// Returns the messages in flight, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = &InFlight> {
        self.in_flight.iter()
    }

    /// Returns the in-flight message that event `sent_seq` sent.
    pub fn message(&self, sent_seq: Seq) -> Option<&InFlight> {
        self.in_flight()
            .find(|flight| flight.envelope.cause == Some(sent_seq) && !flight.awaits_resend)
    }

    /// Returns the slot and the in-flight message that event `sent_seq` sent.
    pub fn find_in_flight(&mut self, sent_seq: Seq) -> Option<(u32, &mut InFlight)> {
        self.in_flight
            .iter_mut()
            .find(|(_, flight)| flight.envelope.cause == Some(sent_seq) && !flight.awaits_resend)
    }

    /// Returns the slots of the messages in flight from `sender`.
    pub(super) fn slots_from(&mut self, sender: Site) -> Vec<u32> {
        let sent = self.in_flight.iter_mut().filter(|(_, flight)| flight.envelope.from == sender);
        sent.map(|(slot, _)| slot).collect()
    }

    /// Returns the message in `slot` and its link.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn message_and_link(&mut self, slot: u32) -> Option<(&mut InFlight, &mut Link)> {
        let flight = self.in_flight.get(slot)?;
        let link = &mut self.links[flight.link_index as usize];
        Some((flight, link))
    }

    /// Counts one more message on link `link_index` and returns a slot for it.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn vacant_slot(&mut self, link_index: u32) -> VacantSlot<'_, InFlight> {
        self.link(link_index).in_flight_count += 1;
        self.in_flight.vacant_slot()
    }

    /// Removes the message in `slot` from the network.
    pub fn remove_message(&mut self, slot: u32) {
        if let Some((_, link)) = self.message_and_link(slot) {
            link.in_flight_count -= 1;
            self.free_slot(slot);
        }
    }

    /// Frees the `slot` of a message that its link no longer counts.
    #[inline]
    pub(super) fn free_slot(&mut self, slot: u32) {
        self.in_flight.free(slot);
    }

    /// Returns whether messages take time.
    pub fn has_latency(&self) -> bool {
        self.latency.is_some()
    }

    /// Returns whether a message from `from` to `to` arrives as soon as it is sent.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn is_instant(&self, from: Site, to: Site) -> bool {
        self.latency.is_none()
            && (self.links.is_empty() && self.is_fault_free() || self.is_idle_and_healthy(from, to))
    }

    /// Returns whether no link is cut or impaired.
    #[inline]
    pub fn is_fault_free(&self) -> bool {
        self.cuts.is_empty() && self.impairments.is_empty()
    }

    /// Returns whether the link has no fault and no message in flight.
    fn is_idle_and_healthy(&self, from: Site, to: Site) -> bool {
        self.in_flight_count(from, to) == 0
            && !self.is_cut(from, to)
            && self.impairment(from, to).is_none()
    }

    /// Returns the number of messages in flight from `from` to `to`.
    pub fn in_flight_count(&self, from: Site, to: Site) -> u32 {
        let link_index = self.indices.get(LinkKey::new(from, to));
        link_index.map_or(0, |link_index| self.links[link_index as usize].in_flight_count)
    }

    /// Returns the index of the link for `key`, creating the link on first use.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn link_index(&mut self, key: LinkKey) -> u32 {
        self.indices.get(key).unwrap_or_else(|| self.add_link(key))
    }

    #[cold]
    fn add_link(&mut self, key: LinkKey) -> u32 {
        let link_index = self.links.len() as u32;
        let [from, to] = key.sites();
        self.indices.insert(key, link_index);
        self.links.push(Link {
            due: Time::ZERO,
            in_flight_count: 0,
            is_cut: false,
            is_dead: false,
            impairment: None,
            reassembly_queue: VecDeque::new(),
        });
        self.refresh(from, to);
        link_index
    }

    #[inline]
    pub fn link(&mut self, link_index: u32) -> &mut Link {
        &mut self.links[link_index as usize]
    }

    /// Returns the random stream for a message sent at `now`, if common random numbers are in use.
    #[inline]
    pub fn common_rng(&self, key: LinkKey, now: Time) -> Option<Rng> {
        self.common_seed.map(|seed| Rng::from_key(seed, [key.rng_stream_id(), now.0 / 1_000]))
    }

    /// Draws a message's transit time. This is the message's first draw from the network's random
    /// stream.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn draw_transit(&mut self, key: LinkKey, now: Time) -> Duration {
        if let Some(mut rng) = self.common_rng(key, now) {
            self.impairment_rng = Rng::stream(rng.next_u64(), "impaired");
            self.rng = rng;
        }
        match &self.latency {
            Some(latency) => latency.sample(&mut self.rng),
            None => Duration::ZERO,
        }
    }

    /// Draws a message's latency from `rng`. Returns `None` if messages take no time.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn sample_latency(&self, rng: &mut Rng) -> Option<Duration> {
        self.latency.as_ref().map(|latency| latency.sample(rng))
    }

    /// Returns whether the network loses messages at random.
    pub fn is_lossy(&self) -> bool {
        self.loss > 0.0
    }

    /// Draws from `rng` whether a message is lost.
    pub fn draw_loss_with(&self, rng: &mut Rng) -> bool {
        self.is_lossy() && rng.next_f64() < self.loss
    }

    pub fn draw_loss(&mut self) -> bool {
        self.is_lossy() && self.rng.next_f64() < self.loss
    }

    #[inline]
    pub fn is_cut(&self, from: Site, to: Site) -> bool {
        !self.cuts.is_empty() && self.cuts.binary_search(&(from, to)).is_ok()
    }

    /// Returns the link's additional loss, duplication and delay, if any.
    pub fn impairment(&self, from: Site, to: Site) -> Option<LinkImpairment> {
        self.impairments
            .iter()
            .find(|impairment| (impairment.from, impairment.to) == (from, to))
            .copied()
    }

    /// Returns whether the link drops every message, however often it is retransmitted.
    pub fn is_dead(&self, from: Site, to: Site) -> bool {
        self.is_cut(from, to)
            || self.impairment(from, to).is_some_and(|impairment| impairment.loss >= 1.0)
    }

    /// Returns the cut links as `(from, to)`.
    pub fn cuts(&self) -> &[(Site, Site)] {
        &self.cuts
    }

    /// Cuts a directed link, which `event` will report. Returns `true` if it was not already cut.
    pub fn cut(&mut self, from: Site, to: Site, event: Seq) -> bool {
        let search_result = self.cuts.binary_search(&(from, to));
        if let Err(index) = search_result {
            self.cuts.insert(index, (from, to));
            self.cut_log.record(event, from, to);
            self.refresh(from, to);
        }
        search_result.is_err()
    }

    /// Impairs a link, replacing any earlier impairment.
    pub fn impair(&mut self, impaired: LinkImpairment) {
        let LinkImpairment { from, to, .. } = impaired;
        self.impairments.retain(|impairment| (impairment.from, impairment.to) != (from, to));
        self.impairments.push(impaired);
        self.refresh(from, to);
    }

    /// Updates the faults cached in the [`Link`] from `from` to `to`, if it exists.
    fn refresh(&mut self, from: Site, to: Site) {
        let Some(link_index) = self.indices.get(LinkKey::new(from, to)) else { return };
        let is_cut = self.is_cut(from, to);
        let is_dead = self.is_dead(from, to);
        let impaired = self.impairment(from, to).map(Box::new);
        let link = self.link(link_index);
        link.is_cut = is_cut;
        link.is_dead = is_dead;
        link.impairment = impaired;
    }

    /// Removes all cuts and impairments. Returns the number of timers that no longer count as
    /// housekeeping.
    pub fn heal(&mut self) -> usize {
        self.cuts.clear();
        self.impairments.clear();
        self.site_faults.clear();
        for link in &mut self.links {
            link.is_cut = false;
            link.is_dead = false;
            link.impairment = None;
        }
        self.revive_messages()
    }

    /// Removes the cuts between two sites. Returns the number of timers that no longer count as
    /// housekeeping.
    pub fn mend(&mut self, first: Site, second: Site) -> usize {
        self.cuts.retain(|cut| *cut != (first, second) && *cut != (second, first));
        // An isolation ends when its last link is mended.
        self.site_faults.retain(|fault| {
            !matches!(fault.kind, SiteFaultKind::Isolation)
                || self.cuts.iter().any(|(from, _)| *from == fault.site)
        });
        self.refresh(first, second);
        self.refresh(second, first);
        self.revive_messages()
    }

    /// Lets the reliable messages keep the run going until their next loss on a dead link. Returns
    /// the number that counted as housekeeping.
    fn revive_messages(&mut self) -> usize {
        let reliable_messages =
            self.in_flight.iter_mut().filter(|(_, flight)| !flight.envelope.body.is_heartbeat());
        reliable_messages
            .map(|(_, flight)| usize::from(std::mem::take(&mut flight.is_housekeeping)))
            .sum()
    }
}
