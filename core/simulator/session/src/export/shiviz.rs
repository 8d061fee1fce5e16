//! The trace as a log for ShiViz. Each event takes two lines: its description, then its host and
//! vector clock.
//!
//! ShiViz reads the first line of an uploaded file as its regular expression, and the second, which
//! is empty here, as the delimiter between executions (<https://bestchai.bitbucket.io/shiviz/>). A
//! host's own component of its clock counts its events from 1. An event's clock is merged with the
//! clock of its cause and, for a delivery, of the send event (Fidge, "Timestamps in message-passing
//! systems that preserve the partial ordering", 1988; Mattern, "Virtual time and global states of
//! distributed systems", 1989).

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use switchyard_base::ids::Seq;
use switchyard_trace::trace::{DecisionCandidate, Event, EventKind, Sink, Site};
use switchyard_world::world::World;

/// The maximum total number of vector clock components, which take 32 MB. Later events are dropped;
/// ShiViz can draw far fewer anyway.
const COMPONENTS_MAX: usize = 8_000_000;

/// The regular expression with which ShiViz parses the log. Its default expression allows an empty
/// event, so it would match one at the end of each clock and mistake the next line,
/// `2ms {"event":…}`, for a host and clock.
const EXPRESSION: &str = r"(?<event>.+)\n(?<host>\S*) (?<clock>{.*})";

/// Property names that every JavaScript object inherits. ShiViz uses host names as object keys, so
/// they must avoid these.
const JS_INHERITED_PROPERTIES: &str = "constructor hasOwnProperty isPrototypeOf propertyIsEnumerable toLocaleString toString valueOf \
    __proto__ __defineGetter__ __defineSetter__ __lookupGetter__ __lookupSetter__";

/// An event sink that collects events with their vector clocks.
#[derive(Default)]
pub struct VectorClockLog {
    /// The host index of each site (client, gateway or node), assigned in the order of the sites'
    /// first events.
    hosts: BTreeMap<Site, usize>,
    /// The clock of each host's latest event.
    latest: Vec<Vec<u32>>,
    entries: Vec<Entry>,
    /// The sequence number of the event in `entries[0]`.
    first: Seq,
    component_count: usize,
    dropped_count: u64,
}

struct Entry {
    host: usize,
    event: String,
    /// The vector clock, indexed by host. Missing trailing components are 0.
    clock: Vec<u32>,
}

impl VectorClockLog {
    /// Returns the number of events that were dropped because the size limit was reached.
    pub fn dropped_count(&self) -> u64 {
        self.dropped_count
    }

    /// Writes the log.
    ///
    /// # Errors
    /// Returns an error if writing to `out` fails.
    pub fn write(&self, world: &World, mut out: impl Write) -> io::Result<()> {
        let names = self.names(world);
        writeln!(out, "{EXPRESSION}\n")?;
        for entry in &self.entries {
            let components = entry.clock.iter().enumerate().filter(|(_, count)| **count > 0);
            let clock: Vec<String> = components
                .map(|(host, count)| format!("{}:{count}", quoted(&names[host])))
                .collect();
            writeln!(out, "{}\n{} {{{}}}", entry.event, names[entry.host], clock.join(","))?;
        }
        out.flush()
    }

    /// Returns a unique name without whitespace for each host.
    fn names(&self, world: &World) -> Vec<String> {
        let mut names = vec![String::new(); self.hosts.len()];
        let mut taken = BTreeSet::new();
        for (site, index) in &self.hosts {
            let name = match *site {
                Site::Client(class) => format!("client:{}", world.class_name(class)),
                Site::Gateway => "gateway".to_owned(),
                Site::Control(id) => id.to_string(),
                Site::Worker(node) => world.node_name(node),
            };
            // JavaScript also treats the byte order mark as whitespace.
            let is_space = |c: char| c.is_whitespace() || c.is_control() || c == '\u{feff}';
            let mut name: String =
                name.chars().map(|c| if is_space(c) { '_' } else { c }).collect();
            while JS_INHERITED_PROPERTIES.split(' ').any(|key| key == name)
                || !taken.insert(name.clone())
            {
                name.push('\'');
            }
            names[*index] = name;
        }
        names
    }

    /// Returns the clock of event `seq`, or an empty clock if the event was not recorded.
    fn clock_of(&self, seq: Seq) -> &[u32] {
        let index = seq.0.checked_sub(self.first.0);
        index.and_then(|index| self.entries.get(index as usize)).map_or(&[], |entry| &entry.clock)
    }
}

impl Sink for VectorClockLog {
    fn emit(&mut self, event: Event, _candidates: &[DecisionCandidate]) {
        if self.dropped_count > 0 || self.component_count >= COMPONENTS_MAX {
            self.dropped_count += 1;
            return;
        }
        if self.entries.is_empty() {
            self.first = event.seq;
        }

        let count = self.hosts.len();
        let host = *self.hosts.entry(event.site).or_insert(count);
        if host == self.latest.len() {
            self.latest.push(Vec::new());
        }

        let mut clock = std::mem::take(&mut self.latest[host]);
        let message = match event.kind {
            EventKind::MessageDelivered { message, .. } => Some(message),
            _ => None,
        };
        for predecessor in [event.cause, message].into_iter().flatten() {
            merge_clock(&mut clock, self.clock_of(predecessor));
        }
        if clock.len() <= host {
            clock.resize(host + 1, 0);
        }
        clock[host] += 1;

        self.component_count += clock.len();
        self.latest[host].clone_from(&clock);
        let kind = serde_json::to_string(&event.kind).unwrap_or_default();
        self.entries.push(Entry { host, event: format!("{} {kind}", event.at), clock });
    }
}

/// Sets `clock` to the component-wise maximum of `clock` and `other`.
fn merge_clock(clock: &mut Vec<u32>, other: &[u32]) {
    if clock.len() < other.len() {
        clock.resize(other.len(), 0);
    }
    for (component, other) in clock.iter_mut().zip(other) {
        *component = (*component).max(*other);
    }
}

fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;
    use switchyard_base::clock::Time;
    use switchyard_scenario::Scenario;

    type Clock = BTreeMap<String, u32>;

    /// Parses a log into `(event, host, clock)` triples. The command-line tests apply the actual
    /// regular expression, in JavaScript.
    fn read(text: &str) -> Vec<(String, String, Clock)> {
        let lines: Vec<&str> = text.lines().skip(2).collect();
        let entry = |pair: &[&str; 2]| {
            let (host, clock) = pair[1].split_once(' ').unwrap();
            (pair[0].to_owned(), host.to_owned(), serde_json::from_str(clock).unwrap())
        };
        lines.as_chunks().0.iter().map(entry).collect()
    }

    fn log(scenario: &str) -> Vec<(String, String, Clock)> {
        let mut world = World::new(&Scenario::parse(scenario).unwrap()).unwrap();
        let mut clocks = VectorClockLog::default();
        world.run(Time(3_000_000), &mut clocks);
        let mut out = Vec::new();
        clocks.write(&world, &mut out).unwrap();
        assert_eq!(clocks.dropped_count(), 0);
        read(&String::from_utf8(out).unwrap())
    }

    const RAFT_SCENARIO: &str = "
version: 1
until: 10s
control: {raft: {nodes: 3}}
nodes: [{name: 'a b', count: 1}, {name: 'a　b', count: 1}]
workload: [{class: 'two words', arrivals: {poisson: {rate: 3}}, service: {fixed: 300ms}, limit: 5}]
";

    #[test]
    fn every_host_counts_its_own_events_from_one() {
        let log = log(RAFT_SCENARIO);
        let mut counts = BTreeMap::new();
        for (_, host, clock) in &log {
            let count = counts.entry(host.clone()).or_insert(0);
            *count += 1;
            assert_eq!(clock.get(host), Some(&*count), "{host}");
        }
        assert!(counts.keys().all(|host| !host.contains(char::is_whitespace)), "{counts:?}");
        assert!(counts.contains_key("client:two_words"), "{counts:?}");
        assert!(counts.len() >= 6, "{counts:?}");
    }

    #[test]
    fn clock_of_a_delivery_dominates_the_clock_of_its_send() {
        let log = log(RAFT_SCENARIO);
        let mut deliveries = 0;
        for (event, _, clock) in &log {
            let Some((_, kind)) = event.split_once(' ') else { continue };
            let kind: serde_json::Value = serde_json::from_str(kind).unwrap();
            if kind["event"] == "message_delivered" {
                let (.., send_clock) = &log[kind["message"].as_u64().unwrap() as usize];
                assert!(
                    send_clock.iter().all(|(host, count)| clock.get(host) >= Some(count)),
                    "{event}"
                );
                deliveries += 1;
            }
        }
        assert!(deliveries > 20, "{deliveries}");
    }
}
