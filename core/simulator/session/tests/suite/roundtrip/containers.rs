//! Proptest strategies for arbitrary services and for the scripted inputs that act on them.

use super::{distribution, duration, real, text};
use proptest::collection::{btree_map, vec};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use std::collections::BTreeMap;
use switchyard_scenario::{
    Affinity, All, Amounts, Budget, Condition, EvictionDelay, Expression, Fails, Failure, Health,
    Image, Input, Match, NodeAffinity, NodeAffinityPolicy, NodePreference, NodeTaintsPolicy,
    Operator, PodAffinity, PodPreference, PodTerm, Portion, Restart, RestartPolicy, Rollout,
    ServiceKind, ServiceSpec, Spread, Taint, TaintEffect, Toleration, TolerationOperator,
    Unhealthy, Unsatisfied, UpdateStrategy,
};

pub fn labels() -> impl Strategy<Value = BTreeMap<String, String>> {
    btree_map(text(), text(), 0..3)
}

pub fn extended_resources() -> impl Strategy<Value = BTreeMap<String, u64>> {
    btree_map(text(), any::<u64>(), 0..3)
}

fn effect() -> impl Strategy<Value = TaintEffect> {
    select(vec![TaintEffect::NoSchedule, TaintEffect::PreferNoSchedule, TaintEffect::NoExecute])
}

pub fn taint() -> impl Strategy<Value = Taint> {
    (text(), text(), effect()).prop_map(|(key, value, effect)| Taint { key, value, effect })
}

fn toleration() -> impl Strategy<Value = Toleration> {
    let operator = select(vec![TolerationOperator::Equal, TolerationOperator::Exists]);
    (text(), operator, text(), option::of(effect()))
        .prop_map(|(key, operator, value, effect)| Toleration { key, operator, value, effect })
}

fn label_selector() -> impl Strategy<Value = Match> {
    let all = [
        Operator::In,
        Operator::NotIn,
        Operator::Exists,
        Operator::DoesNotExist,
        Operator::Gt,
        Operator::Lt,
    ];
    let expression = (text(), select(all.to_vec()), vec(text(), 0..3));
    vec(expression.prop_map(|(key, operator, values)| Expression { key, operator, values }), 0..3)
}

fn term() -> BoxedStrategy<PodTerm> {
    let keys = || vec(text(), 0..2);
    let term = (label_selector(), text(), keys(), keys());
    let term = term.prop_map(|(labels, topology, match_label_keys, mismatch_label_keys)| PodTerm {
        labels,
        topology,
        match_label_keys,
        mismatch_label_keys,
    });
    term.boxed()
}

fn pod_affinity() -> impl Strategy<Value = PodAffinity> {
    let preference = (any::<u8>(), term()).prop_map(|(weight, term)| {
        let PodTerm { labels, topology, match_label_keys, mismatch_label_keys } = term;
        PodPreference { weight, labels, topology, match_label_keys, mismatch_label_keys }
    });
    (vec(term(), 0..2), vec(preference, 0..2))
        .prop_map(|(required, preferred)| PodAffinity { required, preferred })
}

fn affinity() -> BoxedStrategy<Affinity> {
    let preference = (any::<u8>(), label_selector())
        .prop_map(|(weight, labels)| NodePreference { weight, labels });
    let node = (vec(label_selector(), 0..2), vec(preference, 0..2));
    let node = node.prop_map(|(required, preferred)| NodeAffinity { required, preferred });
    (node, pod_affinity(), pod_affinity())
        .prop_map(|(node, pod, anti)| Affinity { node, pod, anti })
        .boxed()
}

fn spread() -> BoxedStrategy<Spread> {
    let unsatisfied = select(vec![Unsatisfied::DoNotSchedule, Unsatisfied::ScheduleAnyway]);
    let affinity = select(vec![NodeAffinityPolicy::Honor, NodeAffinityPolicy::Ignore]);
    let taints = select(vec![NodeTaintsPolicy::Honor, NodeTaintsPolicy::Ignore]);
    let nodes = (vec(text(), 0..2), affinity, taints, any::<bool>());
    (
        any::<u16>(),
        text(),
        option::of(label_selector()),
        unsatisfied,
        option::of(any::<u16>()),
        nodes,
    )
        .prop_map(|(max_skew, topology, labels, unsatisfied, min_domains, nodes)| {
            // `optional` lets nodes without the topology label be scored too.
            let (match_label_keys, node_affinity_policy, node_taints_policy, optional) = nodes;
            Spread {
                max_skew,
                topology,
                labels,
                unsatisfied,
                min_domains,
                match_label_keys,
                node_affinity_policy,
                node_taints_policy,
                optional,
            }
        })
        .boxed()
}

fn portion() -> impl Strategy<Value = Portion> {
    prop_oneof![any::<u16>().prop_map(Portion::Count), (0..=100_u32).prop_map(Portion::Percent)]
}

fn image() -> impl Strategy<Value = Image> {
    (text(), real()).prop_map(|(name, size)| Image { name, size })
}

fn failure_spec() -> impl Strategy<Value = Fails> {
    (distribution(), select(vec![Failure::Exit, Failure::Hang]), option::of(any::<u32>()))
        .prop_map(|(after, failure, times)| Fails { after, how: failure, times })
}

fn amounts() -> impl Strategy<Value = Amounts> {
    ([option::of(real()), option::of(real()), option::of(real())], extended_resources())
        .prop_map(|([cpu, memory, disk], extended)| Amounts { cpu, memory, disk, extended })
}

fn restart() -> BoxedStrategy<Restart> {
    let policy =
        select(vec![RestartPolicy::Always, RestartPolicy::OnFailure, RestartPolicy::Never]);
    (
        option::of(policy),
        option::of(duration()),
        duration(),
        duration(),
        duration(),
        option::of(any::<u32>()),
    )
        .prop_map(|(policy, first, backoff, max, reset, retries)| Restart {
            policy,
            first,
            backoff,
            max,
            reset,
            retries,
        })
        .boxed()
}

fn health() -> BoxedStrategy<Health> {
    let times =
        (duration(), duration(), duration(), option::of(duration()), option::of(duration()));
    let unhealthy = select(vec![Unhealthy::Restart, Unhealthy::Mark]);
    (times, any::<u32>(), any::<u32>(), unhealthy)
        .prop_map(|(times, retries, successes, unhealthy)| {
            let (interval, timeout, start_period, delay, start_interval) = times;
            Health {
                interval,
                timeout,
                retries,
                start_period,
                delay,
                start_interval,
                successes,
                unhealthy,
            }
        })
        .boxed()
}

/// Generates any `ServiceSpec`, valid or not.
pub fn service() -> impl Strategy<Value = ServiceSpec> {
    let conditions = select(vec![Condition::Started, Condition::Healthy, Condition::Completed]);
    let kind = select(vec![ServiceKind::Service, ServiceKind::Job, ServiceKind::Daemon]);
    let names = (text(), kind, image(), btree_map(text(), conditions, 0..3), labels());
    let counts = (
        any::<u16>(),
        option::of(any::<u16>()),
        option::of(duration()),
        any::<bool>(),
        duration(),
        duration(),
    );

    let update = (portion(), portion())
        .prop_map(|(surge, unavailable)| UpdateStrategy { surge, unavailable });
    let budget = (option::of(portion()), option::of(portion()));
    let budget = budget.prop_map(|(min_available, max_unavailable)| Budget {
        min_available,
        max_unavailable,
        labels: None,
    });
    let checks =
        [option::of(health()), option::of(health()), option::of(health()), option::of(health())];
    let delay = prop_oneof![Just(EvictionDelay::Never), duration().prop_map(EvictionDelay::After)];
    let scheduling = (delay, any::<bool>(), vec(text(), 0..2), option::of(any::<u32>()));
    let lifecycle = (
        checks,
        option::of(failure_spec()),
        restart(),
        update,
        option::of(budget),
        any::<i32>(),
        scheduling,
    );

    let placement =
        (amounts(), amounts(), labels(), affinity(), vec(toleration(), 0..2), vec(spread(), 0..2))
            .boxed();
    let lifecycle = lifecycle.boxed();

    (names, counts, lifecycle, placement).prop_map(|(names, counts, lifecycle, placement)| {
        let (name, kind, image, depends_on, labels) = names;
        let (replicas, parallelism, work, ordered, start, stop) = counts;
        let (
            [health, startup, liveness, readiness],
            fails,
            restart,
            update,
            budget,
            priority,
            scheduling,
        ) = lifecycle;
        // `placed_on` names the nodes on which the containers run at the start.
        let (eviction_delay, preempts, placed_on, backoff_limit) = scheduling;
        let (requests, limits, node_selector, affinity, tolerations, spread) = placement;
        ServiceSpec {
            name,
            kind,
            image,
            replicas,
            parallelism,
            work,
            ordered,
            requests,
            limits,
            depends_on,
            start,
            stop,
            health,
            startup,
            liveness,
            readiness,
            backoff_limit,
            preempts,
            eviction_delay,
            placed_on,
            fails,
            restart,
            update,
            budget,
            labels,
            node_selector,
            affinity,
            tolerations,
            spread,
            priority,
        }
    })
}

pub fn input() -> impl Strategy<Value = Input> {
    prop_oneof![
        (text(), image(), option::of(failure_spec()))
            .prop_map(|(service, image, fails)| Input::Update(Rollout { service, image, fails })),
        (text(), any::<u16>()).prop_map(|(service, replicas)| Input::Scale { service, replicas }),
        text().prop_map(Input::Drain),
        text().prop_map(Input::Uncordon),
        // Stop and start all services.
        Just(Input::Down(All::All)),
        Just(Input::Up(All::All)),
    ]
}
