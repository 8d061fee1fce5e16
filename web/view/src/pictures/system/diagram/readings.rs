//! The measurements of a tier at the playhead, as the words and meters of its card.

use super::graph::CardKind;
use super::label::{Label, list_facts};
use super::meter::{CELLS_MAX, Cell, Meter};
use crate::frame::SystemFrame;
use crate::numbers::{NO_VALUE, format_duration, format_share, format_trimmed};
use crate::pictures::system::marks::{WAITING, WORKING};
use crate::text::{Lang, Text};
use switchyard_api::diagnosis::{Badge, CauseKind, FULL, TierReport};
use switchyard_api::system::{Load, Tier, TierWindow};
use switchyard_api::view::Health;
use switchyard_diagram::svg::Colour;

/// One measurement on a card.
pub(super) struct Reading {
    pub name: &'static str,
    pub value: Label,
    pub meter: Option<Meter>,
    /// The wordings of a note below the meter, the longest first. An empty one keeps its space.
    pub notes: Vec<String>,
    pub is_fault: bool,
}

/// The source of the measurements of one tier.
pub(super) struct Readings<'a> {
    pub tier: &'a Tier,
    pub report: Option<&'a TierReport>,
    pub lang: Lang,
    system: &'a SystemFrame,
    index: usize,
    kind: CardKind,
    now: &'a TierWindow,
}

impl<'a> Readings<'a> {
    pub fn new(system: &'a SystemFrame, index: usize, lang: Lang) -> Self {
        Self {
            tier: &system.history().topology.tiers[index],
            report: system.diagnosis.tiers.get(index),
            lang,
            system,
            index,
            kind: CardKind::of_tier(system.history(), index),
            now: &system.window.tiers[index],
        }
    }

    pub fn badge(&self) -> Option<&'a Badge> {
        self.report?.badge.as_ref()
    }

    /// Returns the size of the tier, and the number of replicas that are down or slow.
    pub fn summary(&self) -> Label {
        let count = u64::from(self.now.replica_count);
        let size = match (self.kind, self.tier.cache) {
            (CardKind::Queue, _) => {
                Label::muted(self.lang.translate(Text::TierIsQueue)).optional().and(Label::muted(
                    &self.lang.translate_count(count, Text::TierConsumer, Text::TierConsumers),
                ))
            }
            (_, Some(cache)) => {
                let keys = u64::from(cache.capacity) * count;
                Label::muted(&self.lang.translate_count(keys, Text::TierKey, Text::TierKeys))
            }
            _ => Label::muted(&self.lang.translate_count(
                count,
                Text::ReplicaCountOne,
                Text::ReplicaCount,
            ))
            .and(self.cores_each().optional()),
        };

        let mut label = size.optional();
        for (count, text) in
            [(self.now.down_count, Text::TierDown), (self.now.slow_count, Text::TierSlow)]
        {
            if count > 0 {
                let comma = Label::muted(self.lang.pick(",", "·")).optional();
                label = label.and(comma).and(Label::bold(Colour::Bad, &self.counted(text, count)));
            }
        }
        label
    }

    /// Returns the readings of a full card.
    pub fn all(&self) -> Vec<Reading> {
        match self.kind {
            CardKind::Threaded => vec![self.queue(), self.threads(), self.annotated_cpu()],
            CardKind::Cache => vec![self.hit_ratio()],
            CardKind::Queue => vec![self.metered_backlog()],
            _ => vec![self.annotated_cpu(), self.queue(), self.latency()],
        }
    }

    /// Returns the two most telling readings.
    pub fn main(&self) -> Vec<Reading> {
        match self.kind {
            CardKind::Threaded => vec![self.threads(), self.cpu()],
            CardKind::Cache => vec![self.hit_ratio(), self.cpu()],
            CardKind::Queue => vec![self.backlog(), self.oldest()],
            _ => vec![self.cpu(), self.queue()],
        }
    }

    pub fn cpu(&self) -> Reading {
        let mut cells = Vec::new();
        for replica in &self.now.replicas {
            let share = replica.load.cpu();
            let is_slow = replica.health == Health::Slow;
            let colour = if is_slow {
                Colour::Bad
            } else if share > FULL {
                WAITING
            } else {
                WORKING
            };
            cells.push(Cell { is_down: replica.is_down(), ..Cell::new(share, colour) });
        }
        let share = self.now.total.cpu();
        let value = highlighted(&format_share(share), share > FULL);
        self.reading(Text::TierCpu, value, Some(Meter::Cells(cells)))
    }

    pub fn queue(&self) -> Reading {
        let queued = self.now.total.queued;
        let live = self.now.replica_count - self.now.down_count;
        let queues = if self.tier.has_shared_queue { 1 } else { live };
        let limit = self.tier.queue_limit.map(|limit| limit.saturating_mul(queues));
        let value = self.usage(queued, limit, queued > 0);
        let total = Cell::new(share_of(queued, limit), WAITING);
        let meter = (limit.is_some() && self.kind == CardKind::Threaded).then(|| {
            let cell =
                |load: &Load| Cell::new(share_of(load.queued, self.tier.queue_limit), WAITING);
            Meter::Cells(if self.tier.has_shared_queue {
                vec![total]
            } else {
                self.cells(total, &cell)
            })
        });
        self.reading(Text::RequestsQueue, value, meter)
    }

    /// Returns all that the full card shows as one sentence.
    pub fn describe(&self) -> String {
        let mut facts = vec![self.summary().text()];
        facts.extend(self.badge().map(|badge| badge.label.get(self.lang).to_owned()));
        for reading in self.all() {
            facts.push(format!("{} {}", reading.name, reading.value.text()));
            facts.extend(reading.notes.first().cloned());
        }
        facts.extend(self.report.map(|report| report.footer.get(self.lang).to_owned()));
        list_facts(self.lang, &self.tier.name, facts)
    }

    /// Returns the number of cores of a replica, if all have the same.
    fn cores_each(&self) -> Label {
        let mut cores = self.now.replicas.iter().map(|replica| replica.load.cores);
        let Some(each) = cores.next().filter(|first| cores.all(|other| other == *first)) else {
            return Label::default();
        };
        let text = if each == 1.0 { Text::TierCoreEach } else { Text::TierCoresEach };
        Label::muted(&self.lang.translate_with(text, &[&format_trimmed(each, 2)]))
    }

    /// Returns the CPU with a note on a faulty replica, or else on the spread of many replicas.
    fn annotated_cpu(&self) -> Reading {
        let mut reading = self.cpu();
        if let Some(fault) = self.report.and_then(|report| report.fault.as_ref()) {
            reading.notes.push(fault.get(self.lang).to_owned());
            reading.is_fault = true;
        } else if self.now.replicas.len() > CELLS_MAX {
            let live = self.now.replicas.iter().filter(|replica| !replica.is_down());
            let shares = live.map(|replica| replica.load.cpu());
            let max = shares.clone().fold(0.0, f64::max);
            let [max, min] = [max, shares.fold(max, f64::min)].map(format_share);
            for text in [Text::TierSpread, Text::TierSpreadShort] {
                reading.notes.push(self.lang.translate_with(text, &[&max, &min]));
            }
        }
        reading
    }

    pub fn threads(&self) -> Reading {
        let total = &self.now.total;
        let is_busy = share_of(total.in_progress(), total.threads) > FULL;
        let value = self.usage(total.in_progress(), total.threads, is_busy);
        let meter = total.threads.map(|_| Meter::Cells(self.thread_cells()));
        let name = if meter.is_some() { Text::TierThreads } else { Text::TierInProgress };
        Reading { notes: self.thread_notes(), ..self.reading(name, value, meter) }
    }

    /// Returns the wordings of what most of the waiting threads wait for.
    fn thread_notes(&self) -> Vec<String> {
        let Load { awaiting_core, awaiting_call, .. } = self.now.total;
        let note = |count: u64, awaited: &str| {
            let text = if count == 1 { Text::TierOneWaitsFor } else { Text::TierManyWaitFor };
            self.lang.translate_with(text, &[&count.to_string(), awaited])
        };
        if awaiting_core > awaiting_call {
            return vec![note(awaiting_core.into(), self.lang.translate(Text::TierAwaitedCore))];
        }
        let topology = &self.system.history().topology;
        let awaited = topology.edges_from(Some(self.index)).filter(|(_, edge)| !edge.is_async);
        match awaited.map(|(index, edge)| (self.system.window.edges[index].open, edge.to)).max() {
            Some((open, callee)) if open > 0 && awaiting_call > 0 => vec![
                note(open.min(awaiting_call.into()), &topology.tiers[callee].name),
                note(awaiting_call.into(), self.lang.translate(Text::TierAwaitedCall)),
            ],
            _ => vec![String::new()],
        }
    }

    fn thread_cells(&self) -> Vec<Cell> {
        let cell = |load: &Load| {
            let limit = load.threads.or(Some(load.in_progress()));
            Cell {
                awaiting_core: share_of(load.awaiting_core, limit),
                awaiting_call: share_of(load.awaiting_call, limit),
                ..Cell::new(share_of(load.working, limit), WORKING)
            }
        };
        self.cells(cell(&self.now.total), &cell)
    }

    fn latency(&self) -> Reading {
        let earlier = self.earlier().and_then(TierWindow::mean_latency).map(format_duration);
        let now = self.now.mean_latency().map(format_duration);
        self.reading(Text::BalanceLatency, self.change(earlier, now, Colour::Text), None)
    }

    fn hit_ratio(&self) -> Reading {
        let is_cause = self.system.diagnosis.cause.as_ref().is_some_and(|cause| {
            cause.tier == Some(self.index)
                && matches!(cause.kind, CauseKind::Flush | CauseKind::ColdCache | CauseKind::Crash)
        });
        let [ink, fill] = if is_cause { [Colour::Bad; 2] } else { [Colour::Text, WORKING] };
        let earlier = self.earlier().and_then(TierWindow::hit_ratio);
        let now = self.now.hit_ratio();
        let is_down = self.now.down_count == self.now.replica_count;
        let cell = Cell { is_down, ..Cell::new(now.unwrap_or(0.0), fill) };
        let meter = match earlier {
            Some(earlier) => Meter::Compared(cell, earlier),
            None => Meter::Cells(vec![cell]),
        };
        let value = self.change(earlier.map(format_share), now.map(format_share), ink);
        self.reading(Text::TierHitRatio, value, Some(meter))
    }

    fn backlog(&self) -> Reading {
        let value = highlighted(&self.now.backlog.to_string(), self.now.backlog > 0);
        self.reading(Text::BacklogTitle, value, None)
    }

    fn oldest(&self) -> Reading {
        let age = (self.now.backlog > 0).then(|| format_duration(self.now.backlog_age));
        self.reading(
            Text::TierOldest,
            highlighted(age.as_deref().unwrap_or(NO_VALUE), age.is_some()),
            None,
        )
    }

    fn metered_backlog(&self) -> Reading {
        let mut reading = self.backlog();
        if self.now.backlog > 0 {
            let age = format_duration(self.now.backlog_age);
            let oldest = self.lang.translate_with(Text::TierAndOldest, &[&age]);
            reading.value = reading.value.and(Label::bold(WAITING, &oldest).optional());
        }
        reading.meter = Some(Meter::Backlog(self.now.backlog, self.thread_cells()));
        reading
    }

    /// Returns the tier as it was before the trouble, if it has a part in it.
    fn earlier(&self) -> Option<&'a TierWindow> {
        self.badge()?;
        self.system.history().windows.get(self.system.diagnosis.baseline?)?.tiers.get(self.index)
    }

    /// Returns a cell for each replica, or only `total` if there are too many.
    fn cells(&self, total: Cell, cell: &dyn Fn(&Load) -> Cell) -> Vec<Cell> {
        if self.now.replicas.len() > CELLS_MAX {
            return vec![total];
        }
        let replicas = self.now.replicas.iter();
        replicas.map(|replica| Cell { is_down: replica.is_down(), ..cell(&replica.load) }).collect()
    }

    /// Returns a label such as "148 of 150".
    fn usage(&self, used: u32, limit: Option<u32>, is_high: bool) -> Label {
        let limit = limit.map(|limit| self.counted(Text::TierOfLimit, limit)).unwrap_or_default();
        highlighted(&used.to_string(), is_high).and(highlighted(&limit, is_high).optional())
    }

    /// Returns a label such as "was 94 % 34 %".
    fn change(&self, earlier: Option<String>, now: Option<String>, colour: Colour) -> Label {
        let earlier = earlier.map(|value| self.lang.translate_with(Text::TierWas, &[&value]));
        let now = Label::bold(colour, now.as_deref().unwrap_or(NO_VALUE));
        Label::muted(&earlier.unwrap_or_default()).optional().and(now)
    }

    fn counted(&self, text: Text, count: u32) -> String {
        self.lang.translate_with(text, &[&count.to_string()])
    }

    fn reading(&self, name: Text, value: Label, meter: Option<Meter>) -> Reading {
        Reading {
            name: self.lang.translate(name),
            value,
            meter,
            notes: Vec::new(),
            is_fault: false,
        }
    }
}

fn highlighted(value: &str, is_high: bool) -> Label {
    Label::bold(if is_high { WAITING } else { Colour::Text }, value)
}

/// Returns the share of `limit` that is `used`, or 0 without a limit.
fn share_of(used: u32, limit: Option<u32>) -> f64 {
    limit.map_or(0.0, |limit| f64::from(used) / f64::from(limit.max(1)))
}
