//! Consistent hashing exercises: the server, bucket or node of each key, and the lookup tables.

use super::super::Problem;
use super::super::answer::Answer;
use super::super::json_input::JsonInput;
use super::{BalancerHarness, read_weights};
use serde_json::Value;
use switchyard_base::ids::NodeId;
use switchyard_base::order::CollectOrdered as _;
use switchyard_policies::balance::NodeState;
use switchyard_policies::internals::{
    POINTS_MAX, POINTS_PER_WEIGHT, RING_HASH_NAMES, RingHash, TableMember, build_maglev_table,
    build_ring, is_prime, jump_bucket, ring_scale, table_members,
};

/// The maximum number of servers, hosts or nodes.
const HOSTS_MAX: usize = 10_000;

/// The maximum number of keys or hashes.
const KEYS_MAX: usize = 1_000_000;

/// The maximum size of a Maglev table, as in Envoy.
const SLOTS_MAX: i64 = 5_000_011;

/// The maximum work for one answer: servers times keys, or hosts times slots.
const STEPS_MAX: u64 = 1_000_000_000;

/// Computes `picks` from `servers`, `weights` (default 1 each) and `keys`.
pub(in super::super) fn ketama(case: &JsonInput) -> Result<Answer, Problem> {
    let servers = read_bounded_texts(case, "servers", 1, HOSTS_MAX)?;
    let weights = read_optional_weights(case, servers.len())?;
    let total: u64 = weights.iter().map(|weight| u64::from(*weight)).sum();
    if total * POINTS_PER_WEIGHT > POINTS_MAX {
        let max = POINTS_MAX / POINTS_PER_WEIGHT;
        return Err(case.problem_at(
            "weights",
            format!("{total} in all: expected at most {max}, {POINTS_PER_WEIGHT} points each"),
        ));
    }
    solve_key_picks(case, "ketama", &servers, &weights)
}

/// Computes `picks` from `servers`, `weights` and `keys`.
pub(in super::super) fn modulo_hash(case: &JsonInput) -> Result<Answer, Problem> {
    let servers = read_bounded_texts(case, "servers", 1, HOSTS_MAX)?;
    case.list("weights")?;
    let weights = read_optional_weights(case, servers.len())?;
    solve_key_picks(case, "modulo_hash", &servers, &weights)
}

/// Returns the index of each key's server.
fn solve_key_picks(
    case: &JsonInput,
    policy: &str,
    servers: &[&str],
    weights: &[u32],
) -> Result<Answer, Problem> {
    let keys = read_bounded_texts(case, "keys", 0, KEYS_MAX)?;
    check_steps(case, "keys", servers.len(), keys.len() as u64)?;
    let nodes = named_nodes(servers, weights);
    let mut harness = BalancerHarness::new(policy);
    let pick = |key: &&str| number_answer(harness.pick_by_key(key, &nodes).index());
    let picks = keys.iter().map(pick).collect();
    Ok(Answer::Record(vec![("picks", Answer::List(picks))]))
}

/// Computes `ring` and `picks` from `hash`, `hosts`, `minimum_ring_size`, `hashes`, and the
/// optional `weights` and `maximum_ring_size`. The outputs pair each ring position and each hash
/// with the index of its host.
pub(in super::super) fn ring_hash(case: &JsonInput) -> Result<Answer, Problem> {
    let hash = case.field("hash", "a text")?;
    let name = hash.as_text()?;
    let index = RING_HASH_NAMES.iter().position(|candidate| *candidate == name);
    let function = RingHash::from_index(
        index.ok_or_else(|| hash.mismatch(&format!("one of {}", RING_HASH_NAMES.join(", "))))?,
    );
    let hosts = read_bounded_texts(case, "hosts", 1, HOSTS_MAX)?;
    let weights = read_optional_weights(case, hosts.len())?;

    let minimum = case.integer("minimum_ring_size", 1, POINTS_MAX as i64)?;
    let maximum = case.optional_field("maximum_ring_size")?;
    let maximum = maximum.map(|input| input.as_integer(minimum, POINTS_MAX as i64)).transpose()?;
    let size = ring_scale(
        weights.iter().copied(),
        minimum as u64,
        maximum.map_or(u64::MAX, |max| max as u64),
    );
    if size > POINTS_MAX as f64 {
        let message = format!(
            "so uneven weights make a ring of {size:.0} points: expected at most {POINTS_MAX}"
        );
        return Err(case.problem_at("weights", message));
    }

    let hashes = read_bounded_list(case, "hashes", 0, KEYS_MAX)?;
    let hosts: Vec<_> = (0..)
        .map(NodeId)
        .zip(hosts)
        .zip(weights)
        .map(|((id, name), weight)| (id, name, weight))
        .collect();
    let ring =
        build_ring(function, &hosts, minimum as u64, maximum.map_or(POINTS_MAX, |max| max as u64));

    let pair = |at: u64, node: NodeId| {
        Answer::List(vec![Answer::Text(at.to_string()), number_answer(node.index())])
    };
    let pick = |input: &JsonInput| {
        let hash = input.as_u64()?;
        Ok(pair(
            hash,
            ring.walk(hash).next().expect("some host has a weight, so the ring has points"),
        ))
    };
    let picks = hashes.iter().map(pick).collect::<Result<_, Problem>>()?;
    let points = ring.points().iter().map(|point| pair(point.at, point.node)).collect();
    Ok(Answer::Record(vec![("ring", Answer::List(points)), ("picks", Answer::List(picks))]))
}

/// Computes `table`, the host index for each of `M` slots, from `weights` and either `hosts` or
/// `offset_skip`.
pub(in super::super) fn maglev(case: &JsonInput) -> Result<Answer, Problem> {
    let slots = case.integer("M", 2, SLOTS_MAX)? as u64;
    if !is_prime(slots) {
        return Err(case
            .field("M", "a prime")?
            .mismatch("a prime, so that each host's permutation reaches every slot"));
    }
    let members = match case.optional_field("offset_skip")? {
        Some(rows) => read_offsets_and_skips(case, &rows, slots)?,
        None => {
            let hosts = read_bounded_texts(case, "hosts", 1, HOSTS_MAX)?;
            let weights = read_optional_weights(case, hosts.len())?;
            table_members(&hosts.into_iter().zip(weights).collect::<Vec<_>>(), slots)
        }
    };
    check_steps(case, "M", members.len(), slots)?;
    let table = build_maglev_table(&members, slots).into_iter().map(number_answer).collect();
    Ok(Answer::Record(vec![("table", Answer::List(table))]))
}

fn read_offsets_and_skips(
    case: &JsonInput,
    rows: &JsonInput,
    slots: u64,
) -> Result<Vec<TableMember>, Problem> {
    let rows = check_length(case, "offset_skip", rows.items()?, 1, HOSTS_MAX)?;
    let weights = read_optional_weights(case, rows.len())?;
    let row = |(host, row): (usize, &JsonInput)| {
        let parts = row.items()?;
        let [offset, skip] = &parts[..] else { return Err(row.mismatch("[offset, skip]")) };
        let last = slots as i64 - 1;
        let offset = offset.as_integer(0, last)? as u64;
        let skip = skip.as_integer(1, last)? as u64;
        Ok(TableMember { host, weight: weights[host], offset, skip })
    };
    let members = rows.iter().enumerate().map(row).collect::<Result<Vec<_>, _>>()?;
    Ok(members.into_iter().filter(|member| member.weight > 0).collect())
}

/// Computes `bucket` from `key` and `buckets`.
pub(in super::super) fn jump_hash(case: &JsonInput) -> Result<Answer, Problem> {
    let key = case.field("key", "a whole number of 64 bits, as a text or a number")?.as_u64()?;
    let buckets = case.integer("buckets", 1, i64::from(i32::MAX))? as u32;
    Ok(Answer::Record(vec![("bucket", number_answer(jump_bucket(key, buckets) as usize))]))
}

/// Computes `picks`, the name of each key's node, from `nodes` and `keys`.
pub(in super::super) fn rendezvous(case: &JsonInput) -> Result<Answer, Problem> {
    let names = read_bounded_texts(case, "nodes", 1, HOSTS_MAX)?;
    let keys = read_bounded_texts(case, "keys", 0, KEYS_MAX)?;
    // Hashing one node with one key counts as ten steps.
    check_steps(case, "keys", names.len() * 10, keys.len() as u64)?;
    let nodes = named_nodes(&names, &vec![1; names.len()]);
    let mut harness = BalancerHarness::new("rendezvous");
    let pick = |key: &&str| {
        ((*key).to_owned(), Value::from(names[harness.pick_by_key(key, &nodes).index()]))
    };
    let picks = keys.iter().map(pick).collect_ordered();
    Ok(Answer::Record(vec![("picks", Answer::Verbatim(Value::Object(picks)))]))
}

fn number_answer(number: usize) -> Answer {
    Answer::Number(number as f64)
}

/// Builds nodes with these names and weights. Nodes of weight 0 are not eligible.
fn named_nodes(names: &[&str], weights: &[u32]) -> Vec<NodeState> {
    let mut nodes = BalancerHarness::idle_nodes(weights);
    for (node, name) in nodes.iter_mut().zip(names) {
        node.name = (*name).into();
        node.eligible = node.weight > 0;
    }
    nodes
}

/// Reads `count` weights, which default to 1 if the field is absent.
fn read_optional_weights(case: &JsonInput, count: usize) -> Result<Vec<u32>, Problem> {
    let Some(input) = case.optional_field("weights")? else { return Ok(vec![1; count]) };
    let weights = input.items()?;
    if weights.len() == count {
        read_weights(case, &weights)
    } else {
        Err(input.problem(format!("{} weights for {count}: expected one for each", weights.len())))
    }
}

fn read_bounded_list<'a>(
    case: &JsonInput<'a>,
    key: &str,
    min: usize,
    max: usize,
) -> Result<Vec<JsonInput<'a>>, Problem> {
    check_length(case, key, case.list(key)?, min, max)
}

fn check_length<'a>(
    case: &JsonInput,
    key: &str,
    items: Vec<JsonInput<'a>>,
    min: usize,
    max: usize,
) -> Result<Vec<JsonInput<'a>>, Problem> {
    if (min..=max).contains(&items.len()) {
        Ok(items)
    } else {
        Err(case.problem_at(key, format!("expected {min} to {max} of them, not {}", items.len())))
    }
}

fn read_bounded_texts<'a>(
    case: &JsonInput<'a>,
    key: &str,
    min: usize,
    max: usize,
) -> Result<Vec<&'a str>, Problem> {
    read_bounded_list(case, key, min, max)?.iter().map(JsonInput::as_text).collect()
}

/// Checks that `hosts * times` does not exceed `STEPS_MAX`.
fn check_steps(case: &JsonInput, key: &str, hosts: usize, times: u64) -> Result<(), Problem> {
    if hosts as u64 * times <= STEPS_MAX {
        Ok(())
    } else {
        Err(case.problem_at(key, format!("{times} are too many for so many hosts")))
    }
}
