//! The caches of replicas: lookups, filling, coalesced misses and flushing.
//!
//! Under `coalesce`, the first task that misses a key makes the calls. The tasks that miss the same
//! key meanwhile wait, and share its success or failure. If the first task is cancelled, the oldest
//! of the others makes the calls instead.

use super::Requests;
use super::calls::{CallProgress, CallerStep};
use super::lru::Lru;
use crate::world::clients::keys::TaskKey;
use crate::world::clients::source::Tasks;
use crate::world::context::ReadContext;
use crate::world::extensions::Extensions;
use crate::world::network::site::Sites;
use crate::world::setup::Setup;
use crate::world::timeline::Timeline;
use crate::world::workers::server::ServerId;
use crate::world::workers::table::Workers;
use std::collections::BTreeSet;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{ClassId, NodeId, Seq, TaskId};
use switchyard_scenario::CacheSpec;
use switchyard_text::{Message, message};

/// The cache of one class on one replica.
#[derive(Clone)]
struct Cache {
    /// The replica's slot on its worker.
    slot: u16,
    class: ClassId,
    keys: Lru,
    /// The keys that are being fetched under `coalesce`, each with the tasks that missed it.
    misses: BTreeSet<(u64, TaskId)>,
}

/// The caches that have been used, indexed by worker.
#[derive(Clone, Default)]
pub(in crate::world) struct Caches(Vec<Vec<Cache>>);

/// A key in the cache of one replica.
#[derive(Clone, Copy)]
pub(super) struct CacheAddress {
    server: ServerId,
    class: ClassId,
    /// The workload source that has the cache's settings.
    source: u16,
    key: u64,
}

impl CacheAddress {
    /// Returns the address of an arbitrary key in the cache of `class` on `server`.
    pub fn of_cache(server: ServerId, class: ClassId, source: u16) -> Self {
        Self { server, class, source, key: 0 }
    }
}

impl Caches {
    /// Returns the approximate size of a clone in bytes.
    pub fn size_bytes(&self) -> usize {
        const KEY_BYTES: usize = 48;
        self.0.iter().flatten().map(|cache| cache.keys.len() * KEY_BYTES).sum()
    }

    /// Returns the number of keys on `server` in the caches of the selected classes.
    pub fn key_count(&self, server: ServerId, is_selected: impl Fn(ClassId) -> bool) -> usize {
        let caches = self.0.get(server.node.index()).into_iter().flatten();
        let selected = caches.filter(|cache| cache.slot == server.slot && is_selected(cache.class));
        selected.map(|cache| cache.keys.len()).sum()
    }

    /// Empties the caches on `node` whose replica slot and class satisfy `is_selected`.
    pub fn flush(&mut self, node: NodeId, is_selected: &dyn Fn(u16, ClassId) -> bool) {
        for cache in self.0.get_mut(node.index()).into_iter().flatten() {
            if is_selected(cache.slot, cache.class) {
                cache.keys = Lru::default();
            }
        }
    }

    /// Returns the tasks that share one fetch of the key at `address`, oldest first.
    pub(super) fn tasks_missing(&self, address: CacheAddress) -> impl Iterator<Item = TaskId> {
        let on_node = self.0.get(address.server.node.index());
        let cache = on_node.and_then(|caches| caches.iter().find(|cache| cache.is_at(address)));
        let range = (address.key, TaskId(0))..(address.key + 1, TaskId(0));
        cache.map(|cache| cache.misses.range(range)).unwrap_or_default().map(|(_, task)| *task)
    }

    /// Fills the cache at `address` with the numbered keys `ranks`, the most popular first.
    pub(super) fn warm(
        &mut self,
        address: CacheAddress,
        ranks: &[u32],
        spec: &CacheSpec,
        now: Time,
    ) {
        let keys = &mut self.get_or_create(address).keys;
        // An earlier source of the same class may have filled the cache.
        for (index, rank) in ranks.iter().enumerate().skip(keys.len()).rev() {
            // Keys that all expired together would amount to a flush.
            let share = (ranks.len() - index) as f64 / ranks.len() as f64;
            let expires =
                spec.ttl.map_or(Time::NEVER, |ttl| now + Duration((ttl.0 as f64 * share) as u64));
            keys.store(cache_key(TaskId(0), TaskKey::Numbered(*rank)), expires, spec.capacity);
        }
    }

    fn get_or_create(&mut self, address: CacheAddress) -> &mut Cache {
        let ServerId { node, slot } = address.server;
        self.0.resize_with(self.0.len().max(node.index() + 1), Vec::new);
        let caches = &mut self.0[node.index()];
        let index = caches.iter().position(|cache| cache.is_at(address)).unwrap_or(caches.len());
        if index == caches.len() {
            caches.push(Cache {
                slot,
                class: address.class,
                keys: Lru::default(),
                misses: BTreeSet::new(),
            });
        }
        &mut caches[index]
    }
}

impl Cache {
    fn is_at(&self, address: CacheAddress) -> bool {
        self.slot == address.server.slot && self.class == address.class
    }
}

impl Requests {
    /// Removes `task` from those that share a fetch, and returns the oldest one that is left.
    pub(super) fn leave_fetch(&mut self, address: CacheAddress, task: TaskId) -> Option<TaskId> {
        let was_sharing = self.caches.get_or_create(address).misses.remove(&(address.key, task));
        if was_sharing { self.caches.tasks_missing(address).next() } else { None }
    }

    /// Looks up the key of `task` in the cache of `server`. Returns whether it is a hit.
    #[inline(never)]
    pub(super) fn look_up_key(
        &mut self,
        server: ServerId,
        task: TaskId,
        is_read_through: bool,
        tasks: &Tasks,
        setup: &Setup,
        now: Time,
    ) -> bool {
        let Some((attempt, record)) = self.attempts.get_mut(task).zip(tasks.get(task)) else {
            return false;
        };

        let source = attempt.client.source;
        let key = cache_key(task, record.attributes.key);
        let address = CacheAddress { server, class: attempt.class, source, key };
        let is_hit = self.caches.get_or_create(address).keys.read(key, now);
        self.groups[usize::from(source)].stats.record_lookup(is_hit, now, setup);
        attempt.answer.missed = (!is_hit).then_some(address);

        let spec = setup.sources[usize::from(source)].cache.as_ref();
        if !is_hit && is_read_through && spec.is_some_and(|spec| spec.coalesce) {
            attempt.calls.is_coalesced = self.caches.tasks_missing(address).next().is_some();
            self.caches.get_or_create(address).misses.insert((key, task));
        }
        is_hit
    }

    /// Stores the key that `task` missed if its `calls` have brought the value, and passes their
    /// outcome to the tasks that share them.
    #[inline(never)]
    pub(super) fn end_read_through(
        &mut self,
        task: TaskId,
        calls: &CallProgress,
        cause: Option<Seq>,
        workers: &Workers,
        setup: &Setup,
        timeline: &mut Timeline,
    ) {
        let Some(attempt) = self.attempts.get_mut(task) else { return };
        let Some(address) = attempt.answer.missed else { return };
        // The answer stays a miss for `on_miss` only if a further cache has missed too.
        if !calls.lacks_value() || calls.has_failed {
            attempt.answer.missed = None;
        }
        let missed = attempt.answer.missed;
        let has_failed = attempt.failure.is_some();
        let is_degraded = attempt.answer.is_degraded;

        let mut previous = task;
        while let Some(waiting) = self.leave_fetch(address, previous) {
            self.attempts.modify(waiting, |attempt| {
                attempt.answer.missed = missed;
                attempt.calls.misses.clone_from(&calls.misses);
                attempt.answer.is_degraded = is_degraded;
                attempt.calls.has_failed = has_failed;
                attempt.calls.is_coalesced = false;
                attempt.calls.next = u16::MAX;
            });
            self.defer_step(address.server, CallerStep::Continue(waiting), cause, timeline);
            previous = waiting;
        }

        if !has_failed && !is_degraded && missed.is_none() {
            self.store_key(address, workers, setup, timeline.now);
        }
    }

    /// Stores a key, unless the worker of its cache is down.
    #[inline(never)]
    pub(super) fn store_key(
        &mut self,
        address: CacheAddress,
        workers: &Workers,
        setup: &Setup,
        now: Time,
    ) {
        if let Some(spec) = &setup.sources[usize::from(address.source)].cache
            && workers[address.server.node].is_reachable()
        {
            let expires = spec.ttl.map_or(Time::NEVER, |ttl| now + ttl);
            let cache = self.caches.get_or_create(address);
            cache.keys.store(address.key, expires, spec.capacity);
        }
    }
}

/// Returns a number that is equal for tasks with the same key.
fn cache_key(task: TaskId, key: TaskKey) -> u64 {
    let (kind, number) = match key {
        TaskKey::Numbered(number) => (0, number),
        TaskKey::Named(index) => (1, index),
        TaskKey::Unique => (2, task.0),
    };
    kind << 32 | u64::from(number)
}

impl Sites<'_> {
    /// Returns the workers whose caches `flush: name` empties, and the class if `name` is one.
    pub fn flush_targets(&self, name: &str) -> Result<(Vec<NodeId>, Option<ClassId>), Message> {
        let class = self.setup.class_by_name(name);
        let mut caches = self.setup.sources.iter().filter(|source| source.cache.is_some());
        if caches.clone().any(|source| Some(source.class) == class) {
            return Ok((self.workers.ids().collect(), class));
        }

        let names = self.selected_workers(name).chain([name.to_owned()]);
        let nodes: Vec<_> =
            names.filter_map(|name| self.workers.node_by_name(&name).ok()).collect();
        if nodes.is_empty() || caches.next().is_none() {
            return Err(message!("there is no cache {name:?}", "没有缓存“{name}”"));
        }
        Ok((nodes, None))
    }
}

impl Extensions {
    pub fn flush_caches(&mut self, name: &str, cx: &ReadContext<'_>) {
        let (nodes, flushed_class) = cx.sites().flush_targets(name).unwrap_or_default();
        for node in nodes {
            let caches = &mut self.expect_requests_mut().caches;
            caches.flush(node, &|_, class| flushed_class.is_none_or(|flushed| flushed == class));
        }
    }
}
