//! The spaces that are reserved for the labels of messages.
//!
//! The wires of one control node form a star, and each wire gets a slot: a stretch along which a
//! label can glide without touching anything else. Slots do not depend on the messages in flight,
//! so a label never has to dodge another.

use super::geometry::{Obstacles, Track, union};
use super::ring::Ring;
use super::routes::{Routes, is_down};
use crate::frame::Frame;
use crate::quorum::is_cut;
use switchyard_api::ids::{NodeId, ReplicaId};
use switchyard_api::trace::Site;
use switchyard_diagram::svg::Area;

/// The distance between the positions that are tried, in pixels.
const STEP: f64 = 6.0;
/// The maximum number of steps in each direction.
const STEPS_MAX: u8 = 40;
/// The length at each end of a wire that stays free for an arrowhead.
const ARROW_SPACE: f64 = 10.0;
/// The radius of the smallest nodes that a [`Form::Full`] label does not dwarf.
const FULL_FORM_FROM_RADIUS: f64 = 23.0;

/// The form of a message's label.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// A box with the message's name and content.
    Full,
    /// A pill with the message's name.
    Name,
    /// A small pill with an index, a task or a tick.
    Brief,
}

impl Form {
    /// All forms, the largest first.
    const BY_SIZE: [Self; 3] = [Self::Full, Self::Name, Self::Brief];

    /// Returns whether a message on the wire to `site` may have this form. Only messages between
    /// control nodes have a content line.
    fn suits(self, ring: &Ring, site: Site) -> bool {
        self != Self::Full
            || ring.radius >= FULL_FORM_FROM_RADIUS && matches!(site, Site::Control(_))
    }

    /// Returns the greatest width and height of a label.
    pub fn size(self) -> [f64; 2] {
        match self {
            Self::Full => [116.0, 42.0],
            Self::Name => [96.0, 24.0],
            Self::Brief => [38.0, 22.0],
        }
    }
}

/// The space for labels on one wire.
pub struct Slot {
    /// The far end of the wire. The first worker stands for all, because they share a wire.
    pub site: Site,
    pub form: Form,
    /// The smallest and greatest offset of a label's centre from the star's node, along the wire.
    pub offsets: [f64; 2],
    /// The bounding box of all positions of a label.
    pub area: Area,
    track: Track,
}

impl Slot {
    /// Returns whether messages to and from `site` use this slot.
    pub fn serves(&self, site: Site) -> bool {
        self.site == site || matches!((self.site, site), (Site::Worker(_), Site::Worker(_)))
    }
}

/// Reserves slots on as many of the working wires of `hub` as possible.
pub fn reserve(frame: &Frame, routes: &Routes, obstacles: &Obstacles, hub: ReplicaId) -> Vec<Slot> {
    let mut star = Star { obstacles, slots: Vec::new() };
    let is_connected = |peer: &Site| {
        !is_cut(&frame.view, Site::Control(hub), *peer)
            || !is_cut(&frame.view, *peer, Site::Control(hub))
    };
    let peers = frame.view.control.iter().filter(|node| !is_down(node));
    let peers = peers.map(|node| Site::Control(node.id)).filter(is_connected);
    let sites = peers.chain([Site::Gateway, Site::Worker(NodeId(0))]);
    let mut wires: Vec<_> =
        sites.filter_map(|site| Some((site, routes.track(hub, site)?))).collect();

    for form in Form::BY_SIZE {
        wires.retain(|(site, track)| {
            !(form.suits(routes.ring, *site) && star.add(*site, track, form))
        });
    }

    // The slots grow in turns, so that each gets a share of the free space.
    for _ in 0..STEPS_MAX {
        let mut has_grown = false;
        for index in 0..star.slots.len() {
            has_grown |= star.grow(index, 0, -STEP) | star.grow(index, 1, STEP);
        }
        if !has_grown {
            break;
        }
    }
    star.slots
}

/// Reserves a slot in which one label stands still on the `track` to `site`, if there is space.
pub fn reserve_fixed(
    ring: &Ring,
    obstacles: &Obstacles,
    site: Site,
    track: &Track,
) -> Option<Slot> {
    let mut star = Star { obstacles, slots: Vec::new() };
    Form::BY_SIZE
        .into_iter()
        .find(|form| form.suits(ring, site) && star.add(site, track, *form))?;
    star.slots.pop()
}

/// Returns the length of `track` that is hidden between the centre of a label of this size at
/// `offset` and the label's edge.
pub fn covered_length(track: &Track, offset: f64, [width, height]: [f64; 2]) -> f64 {
    let (from, to) = (track.point_at(offset), track.point_at(offset + 1.0));
    (width / (to.0 - from.0).abs()).min(height / (to.1 - from.1).abs()) / 2.0
}

struct Star<'a> {
    obstacles: &'a Obstacles,
    slots: Vec<Slot>,
}

impl Star<'_> {
    /// Adds a slot as close to the middle of `track` as possible, and returns whether one fits.
    fn add(&mut self, site: Site, track: &Track, form: Form) -> bool {
        let middle = track.length() / 2.0;
        let shifts =
            (0..STEPS_MAX).map(|step| STEP * f64::from(step)).take_while(|shift| *shift < middle);
        for offset in shifts.flat_map(|shift| [middle + shift, middle - shift]) {
            if let Some(area) = self.label_area(track, form, offset)
                && self.is_unreserved(area, site)
            {
                self.slots.push(Slot {
                    site,
                    form,
                    offsets: [offset; 2],
                    area,
                    track: track.clone(),
                });
                return true;
            }
        }
        false
    }

    /// Moves one `end` of the slot at `index` by `step`, and returns whether there was space.
    fn grow(&mut self, index: usize, end: usize, step: f64) -> bool {
        let slot = &self.slots[index];
        let offset = slot.offsets[end] + step;
        let grown =
            self.label_area(&slot.track, slot.form, offset).map(|area| union(area, slot.area));
        let Some(area) = grown.filter(|area| self.is_unreserved(*area, slot.site)) else {
            return false;
        };
        self.slots[index].area = area;
        self.slots[index].offsets[end] = offset;
        true
    }

    /// Returns the area of a label at `offset`, with a margin, if no obstacle is there.
    fn label_area(&self, track: &Track, form: Form, offset: f64) -> Option<Area> {
        let [width, height] = form.size();
        let area = Area::centred_at(track.point_at(offset), width + 4.0, height + 4.0);
        let end_space = covered_length(track, offset, form.size()) + ARROW_SPACE;
        let fits = offset >= end_space && offset <= track.length() - end_space;
        (fits && self.obstacles.is_free(area)).then_some(area)
    }

    fn is_unreserved(&self, area: Area, site: Site) -> bool {
        self.slots.iter().all(|slot| slot.site == site || !slot.area.overlaps(area))
    }
}
