//! Tests that any scenario survives a round trip through YAML, that scenarios and branch trees (a
//! run's alternative timelines) survive one through a shareable link, and that damaged links give
//! clear errors.

#![cfg(not(target_arch = "wasm32"))]

mod containers;

use proptest::collection::{btree_map, vec};
use proptest::option::of;
use proptest::prelude::*;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::ids::Seq;
use switchyard_base::policy::{Family, ParamKind, Policy, Stack, Value};
use switchyard_scenario::{
    All, Arrivals, Binding, Bounds, Client, Compare, ControlReadMode, Detect, DirectedLink,
    Distribution, FaultRates, Faults, GeoLocation, Impair, Input, Io, IoBurst, Keys,
    MembershipMethod, Network, NodeSpec, Policies, Scenario, Slow, Source, Step, Submit, TaskSpec,
};
use switchyard_session::builtin;
use switchyard_session::link::{self, RunLink};
use switchyard_session::session::{BranchTree, IntermediateHash, Session, SharedBranch};

/// Generates durations of up to 30 years. Beyond about 60, seconds as an `f64` no longer resolve
/// microseconds.
fn duration() -> impl Strategy<Value = Duration> {
    prop_oneof![0..10_000_000_u64, 0..=LONGEST_MICROS / 9].prop_map(Duration)
}

fn time() -> impl Strategy<Value = Time> {
    duration().prop_map(|Duration(micros)| Time(micros))
}

fn real() -> impl Strategy<Value = f64> {
    prop_oneof![
        (0..1_000_u32).prop_map(f64::from),
        any::<f64>().prop_filter("finite", |real| real.is_finite())
    ]
}

fn text() -> impl Strategy<Value = String> {
    let tricky = [
        "", "no", "null", "~", "1e5", "0x1f", " padded ", "- dash", "a: b", "a #b", "'", "\"",
        "true", "1:2", "😀", "\u{85}",
    ];
    prop_oneof![
        any::<String>(),
        "[a-z0-9 .:,#'{}]{0,12}",
        proptest::sample::select(tricky.map(str::to_owned).to_vec())
    ]
}

fn distribution() -> impl Strategy<Value = Distribution> {
    prop_oneof![
        duration().prop_map(Distribution::Fixed),
        duration().prop_map(|mean| Distribution::Exponential { mean }),
        (duration(), duration()).prop_map(|(low, high)| Distribution::Uniform { low, high }),
        (duration(), real()).prop_map(|(mean, sigma)| Distribution::Lognormal { mean, sigma }),
        (duration(), real()).prop_map(|(scale, shape)| Distribution::Pareto { scale, shape }),
        (real(), duration(), duration())
            .prop_map(|(p, mean1, mean2)| Distribution::Hyperexponential { p, mean1, mean2 }),
    ]
}

fn arrivals() -> impl Strategy<Value = Arrivals> {
    prop_oneof![
        real().prop_map(|rate| Arrivals::Poisson { rate }),
        duration().prop_map(|every| Arrivals::Deterministic { every }),
        (duration(), duration()).prop_map(|(low, high)| Arrivals::Uniform { low, high }),
        (real(), duration(), duration()).prop_map(|(rate, on, off)| Arrivals::Bursty {
            rate,
            on,
            off
        }),
        (real(), real(), duration()).prop_map(|(rate, swing, period)| Arrivals::Diurnal {
            rate,
            swing,
            period
        }),
    ]
}

fn param_value(kind: ParamKind) -> BoxedStrategy<Value> {
    match kind {
        ParamKind::Duration { min, max, .. } => (min.0..=max.0.min(LONGEST_MICROS / 9))
            .prop_map(|micros| Value::Duration(Duration(micros)))
            .boxed(),
        ParamKind::Integer { min, max, .. } => (min..=max).prop_map(Value::Integer).boxed(),
        ParamKind::Real { min, max, .. } => (min..=max).prop_map(Value::Real).boxed(),
        ParamKind::Flag { .. } => any::<bool>().prop_map(Value::Flag).boxed(),
        ParamKind::Choice { options, .. } => (0..options.len()).prop_map(Value::Choice).boxed(),
        ParamKind::Durations { min, max, .. } => {
            vec((min.0..=max.0.min(LONGEST_MICROS / 9)).prop_map(Duration), 0..4)
                .prop_map(Value::Durations)
                .boxed()
        }
        ParamKind::Integers { min, max, .. } => {
            vec(min..=max, 0..4).prop_map(Value::Integers).boxed()
        }
    }
}

fn policy<F: Family>() -> impl Strategy<Value = Policy<F>> {
    (0..F::TABLE.len()).prop_flat_map(|index| {
        let entry = &F::TABLE[index];
        let values: Vec<_> = entry.params.iter().map(|param| param_value(param.kind)).collect();
        values.prop_map(move |values| {
            let params = entry.params.iter().zip(values);
            let policy = Policy::new(entry.key).expect("the key comes from the table");
            params.fold(policy, |policy, (param, value)| policy.with(param.key, value))
        })
    })
}

fn node() -> impl Strategy<Value = NodeSpec> {
    let attributes = (containers::labels(), vec(containers::taint(), 0..2), vec(text(), 0..2));
    let attributes = (attributes, of(any::<u32>()), containers::extended_resources());
    let extras = (of(real()), of(text()), attributes);
    (of(text()), any::<u16>(), [real(), real(), real()], real(), any::<u32>(), extras).prop_map(
        |(name, count, [cpu, memory, disk], speed, weight, (price, region, attributes))| {
            let ((labels, taints, images), containers, extended) = attributes;
            NodeSpec {
                name,
                count,
                cpu,
                memory,
                disk,
                speed,
                weight,
                price,
                region,
                labels,
                taints,
                images,
                containers,
                extended,
            }
        },
    )
}

fn task() -> impl Strategy<Value = TaskSpec> {
    let amounts = [of(real()), of(real()), of(real())];
    (of(text()), time(), duration(), of(any::<i32>()), amounts, of(duration()), of(text()))
        .prop_map(|(name, arrival, work, priority, [cpu, memory, disk], deadline, tenant)| {
            TaskSpec {
                class: tenant.clone(),
                region: tenant.clone(),
                after: name.iter().cloned().collect(),
                output: cpu.unwrap_or(0.0).abs(),
                inputs: name.iter().cloned().zip(memory).collect(),
                io_bursts: deadline
                    .iter()
                    .map(|after| IoBurst::new(*after, work, "disk"))
                    .collect(),
                weight: priority.map(i32::unsigned_abs),
                period: deadline,
                io: deadline.map(|length| Io { every: Duration(length.0 / 3), length }),
                key: tenant.clone(),
                estimate: deadline,
                name,
                arrival,
                work,
                priority,
                cpu,
                memory,
                disk,
                deadline,
                tenant,
            }
        })
}

fn source() -> impl Strategy<Value = Source> {
    let random_fields = (of(arrivals()), of(distribution()), of(any::<u64>()), time(), of(time()));
    let keys = of((any::<u32>(), real()).prop_map(|(count, skew)| Keys { count, skew }));
    (text(), vec(task(), 0..3), random_fields, of(real()), keys).prop_map(
        |(class, tasks, random_fields, cpu, keys)| {
            let (arrivals, service, limit, start, end) = random_fields;
            Source {
                class,
                tasks,
                arrivals,
                service: service.map(Into::into),
                limit,
                start,
                end,
                cpu,
                keys,
                ..Source::default()
            }
        },
    )
}

fn step() -> impl Strategy<Value = Step> {
    let input =
        prop_oneof![
            text().prop_map(Input::Crash),
            text().prop_map(Input::Restart),
            (text(), of(real()), of(duration()))
                .prop_map(|(node, factor, delay)| Input::Slow(Slow { node, factor, delay })),
            node().prop_map(Input::AddNode),
            (text(), any::<u32>(), duration()).prop_map(|(class, count, work)| {
                Input::Submit(Submit { class, count, work, ..Submit::default() })
            }),
            policy().prop_map(Input::SetQueue),
            policy().prop_map(Input::SetBalance),
            policy().prop_map(Input::SetPlace),
            policy().prop_map(Input::SetPredict),
            vec(vec(text(), 0..3), 0..3).prop_map(Input::Partition),
            (text(), text()).prop_map(|(from, to)| Input::Cut(DirectedLink { from, to })),
            Just(Input::Heal(All::All)),
            text().prop_map(Input::Timeout),
            text().prop_map(Input::Transfer),
            control_plane_input(),
            containers::input(),
        ];
    (time(), input).prop_map(|(at, input)| Step { at, input })
}

fn control_plane_input() -> impl Strategy<Value = Input> {
    let mode = prop_oneof![Just(MembershipMethod::Joint), Just(MembershipMethod::Single)];
    let read = prop_oneof![
        Just(ControlReadMode::Stale),
        Just(ControlReadMode::ReadIndex),
        Just(ControlReadMode::Lease)
    ];
    prop_oneof![
        text().prop_map(Input::Isolate),
        (text(), text(), real(), real(), duration()).prop_map(
            |(from, to, loss, duplicate, delay)| Input::Impair(Impair {
                from,
                to,
                loss,
                duplicate,
                delay
            })
        ),
        (text(), real()).prop_map(|(node, rate)| Input::Drift { node, rate }),
        (text(), duration()).prop_map(|(node, sync)| Input::SlowDisk { node, sync }),
        (text(), any::<u32>()).prop_map(|(node, writes)| Input::LyingDisk { node, writes }),
        (text(), any::<u32>()).prop_map(|(node, offset_from_last_entry)| Input::CorruptDisk {
            node,
            back: offset_from_last_entry
        }),
        text().prop_map(Input::CorruptResults),
        text().prop_map(Input::FillDisk),
        text().prop_map(Input::FreeDisk),
        text().prop_map(Input::Snapshot),
        text().prop_map(Input::Read),
        text().prop_map(Input::AddLearner),
        text().prop_map(Input::Promote),
        text().prop_map(Input::RemoveMember),
        (text(), read).prop_map(|(node, mode)| Input::ReadAs { node, mode }),
        (vec(text(), 0..3), mode).prop_map(|(voters, mode)| Input::SetReplicas { voters, mode }),
        proptest::sample::select(vec![
            Input::SplitVote(All::All),
            Input::AlignTimers(All::All),
            Input::SpreadTimers(All::All)
        ]),
        (0..1_000_000_u64).prop_map(Input::Drop),
        (0..1_000_000_u64).prop_map(Input::Hold),
        (0..1_000_000_u64).prop_map(Input::Deliver),
    ]
}

fn policies() -> impl Strategy<Value = Policies> {
    let detect =
        of((duration(), duration()).prop_map(|(heartbeat, timeout)| Detect { heartbeat, timeout }));
    let client = of((of(duration()), of(duration()), any::<[bool; 2]>()).prop_map(
        |(timeout, deadline, [propagate, cancel])| Client { timeout, deadline, propagate, cancel },
    ));
    let resilience = (
        of(policy()),
        client,
        of(policy()),
        of(policy()),
        vec(policy(), 0..3),
        vec(policy(), 0..3),
        vec(policy(), 0..3),
    )
        .boxed();

    (any::<bool>(), policy(), policy(), policy(), policy(), detect, of(any::<u32>()), resilience)
        .prop_map(|(late, queue, balance, placement, predict, detect, queue_limit, resilience)| {
            let (detector, client, retry, standby, guard, admit, heal) = resilience;
            let detector = if detect.is_none() { detector } else { None };
            let guard = Stack(guard);
            let admit = Stack(admit);
            let heal = Stack(heal);
            let binding = if late { Binding::Late } else { Binding::Early };
            Policies {
                binding,
                queue,
                balance,
                place: placement,
                predict,
                detect,
                detector,
                queue_limit,
                client,
                retry,
                guard,
                admit,
                heal,
                standby,
                autoscaler: None,
            }
        })
}

/// Generates any `Scenario`, valid or not, since only serialisation is under test.
fn scenario() -> impl Strategy<Value = Scenario> {
    let regions = (btree_map(text(), btree_map(text(), duration(), 1..3), 0..3), vec(text(), 0..3));
    let location =
        (real(), real()).prop_map(|(latitude, longitude)| GeoLocation { latitude, longitude });
    let network = (of(distribution()), real(), regions, btree_map(text(), location, 0..3));
    let network = network.prop_map(|(latency, loss, (regions, control), locations)| Network {
        bandwidth: latency.as_ref().map(|_| loss.abs()),
        latency,
        loss,
        region: None,
        control,
        regions,
        places: locations,
    });

    let bounds = (of(real()), of(real())).prop_map(|(min, max)| Bounds { min, max });
    let head = (text(), text(), any::<u64>(), of(time()));
    let faults =
        of((real(), real(), time(), duration()).prop_map(|(crash, cut, until, length)| Faults {
            random: FaultRates { crash, cut, ..FaultRates::default() },
            until,
            length,
        }));
    let body = (
        (of(policy()), btree_map(text(), vec(any::<u64>(), 0..3), 0..3), vec(node(), 0..3)),
        vec(source(), 0..3),
        policies(),
        network,
        (vec(step(), 0..3), faults, vec(containers::service(), 0..3)),
    );
    let compare = of((vec(policy(), 0..3), duration(), duration())
        .prop_map(|(with, probe, timeout)| Compare { with, probe, timeout }));

    (head, body, btree_map(text(), bounds, 0..3), vec(text(), 0..3), compare).prop_map(
        |(head, body, expect, notes, compare)| {
            let (title, summary, seed, until) = head;
            let ((control, logs, nodes), workload, policies, network, (script, faults, services)) =
                body;
            Scenario {
                version: 1,
                title,
                summary,
                seed,
                until,
                control,
                compare,
                logs,
                nodes,
                workload,
                policies,
                network,
                script,
                faults,
                expect,
                // Lanes are the configurations that run side by side; any texts will do.
                lanes: notes.clone(),
                notes,
                services,
                ..Scenario::default()
            }
        },
    )
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, ..ProptestConfig::default() })]

    #[test]
    fn any_scenario_reads_back(scenario in scenario()) {
        let yaml = scenario.to_yaml();
        match Scenario::parse_unchecked(&yaml) {
            Ok(read) => prop_assert_eq!(&read, &scenario, "{}", yaml),
            Err(error) => prop_assert!(false, "{}\n{}", error, yaml),
        }
    }
}

fn inputs() -> Vec<Step> {
    vec![Step { at: Time(5_000_000), input: Input::Crash("w2".to_owned()) }]
}

#[test]
fn links_open_what_was_shared() {
    for (key, _) in builtin::SCENARIOS {
        let shared = builtin::scenario(key).unwrap();
        let link = link::encode(&shared, &[], Time(7), Some(9));
        assert!(link.len() < 140, "a built-in scenario goes by its key: {link}");
        let mut changed = shared.clone();
        changed.seed += 1;
        changed.title = "Mine, \"quoted\"\n😀".to_owned();
        for (scenario, inputs) in [(&shared, vec![]), (&changed, vec![])] {
            let link = link::encode(scenario, &inputs, Time(7), Some(u64::MAX));
            let address = format!("https://example.org/switchyard/#{link}");
            assert!(link::is_link(&link));
            assert!(link::is_link(&address));
            let opened = RunLink::decode(&address).unwrap();
            assert_eq!(&opened.scenario, scenario);
            assert_eq!(opened.inputs(), &inputs[..]);
            assert_eq!(opened.at, Time(7));
            assert_eq!(opened.fingerprint, Some(u64::MAX));
            assert_eq!(opened.lanes, vec![]);
            let lanes = vec![scenario.policies.clone(), Policies::default()];
            let link = RunLink { lanes, ..RunLink::from_scenario(scenario.clone()) };
            assert_eq!(RunLink::decode(&link.encode()), Ok(link));
        }
    }
}

#[test]
fn damaged_link_gives_a_specific_error() {
    let scenario = Scenario { seed: 99, ..builtin::scenario("playground").unwrap() };
    let link = link::encode(&scenario, &inputs(), Time(0), None);
    let length = link.rsplit('.').next().unwrap().len();
    let error = |text: &str| RunLink::decode(text).unwrap_err().to_string();

    let half = &link[..link.len() - length / 2];
    let expected =
        format!("the link ends after {} of {length} characters: it was cut", length - length / 2);
    assert_eq!(error(half), expected);

    assert_eq!(error("#"), "there is no run in this link: expected #v3. and what follows");
    assert_eq!(error("#v4.3.abc"), "the link is of format \"v4\", and this program reads v1 to v3");
    assert_eq!(error("#v1.3"), "the link ends after 4 characters, before its content");
    assert_eq!(
        error("#v1.4.AAAA"),
        "characters of the link were changed: its checksum does not match"
    );
    assert_eq!(error("#v1.4.AÄÄA"), "the link contains invalid characters");

    let unknown_node = link::encode(
        &scenario,
        &[Step { at: Time(1), input: Input::Crash("w99".to_owned()) }],
        Time(0),
        None,
    );
    let expected = format!(
        "the link's content is wrong: script.{}.crash: at 1us there is no node",
        scenario.script.len()
    );
    assert!(error(&unknown_node).starts_with(&expected), "{}", error(&unknown_node));
}

#[test]
fn a_link_that_unpacks_to_gigabytes_is_refused() {
    let bomb = miniz_oxide::deflate::compress_to_vec_zlib(&vec![b' '; 50_000_000], 6);
    let text = base64::Engine::encode(&base64::engine::general_purpose::URL_SAFE_NO_PAD, bomb);
    let link = format!("#v1.{}.{text}", text.len());
    assert_eq!(
        RunLink::decode(&link).unwrap_err().to_string(),
        "the link unpacks to more than 10 MB"
    );
}

/// Encodes `json` as a link in format 1, as earlier releases did.
fn encode_format_1(json: &serde_json::Value) -> String {
    let packed = miniz_oxide::deflate::compress_to_vec_zlib(json.to_string().as_bytes(), 9);
    let text = base64::Engine::encode(&base64::engine::general_purpose::URL_SAFE_NO_PAD, packed);
    format!("v1.{}.{text}", text.len())
}

fn branches() -> impl Strategy<Value = BranchTree> {
    let branch_fields = (of("[^\\x00]{0,60}"), 0..usize::MAX, time(), time(), vec(time(), 0..3));
    (vec(branch_fields, 1..6), 0..usize::MAX, of(1..usize::MAX)).prop_map(
        |(all_fields, current, compared)| {
            let count = all_fields.len();
            let branch = |(index, (name, parent, from, known_until, times)): (
                usize,
                (_, usize, Time, Time, Vec<Time>),
            )| {
                let crash = |at| Step { at, input: Input::Crash("w2".to_owned()) };
                let parent = (index > 0).then(|| (parent % index.max(1), from));
                SharedBranch {
                    name,
                    parent,
                    known_until,
                    inputs: times.into_iter().map(crash).collect(),
                }
            };

            let current = current % count;
            let compared = compared
                .map(|compared| (current + compared % count) % count)
                .filter(|compared| *compared != current);
            BranchTree {
                branches: all_fields.into_iter().enumerate().map(branch).collect(),
                current,
                compared,
            }
        },
    )
}

proptest! {
    #[test]
    fn any_tree_of_branches_reads_back(
        tree in branches(),
        at in time(),
        fingerprint in of(any::<u64>()),
        marks in vec((any::<u64>(), any::<u32>()), 0..8),
        view in btree_map("[a-z]{1,8}", "[^\\x00]{0,12}", 0..4),
    ) {
        let marks = marks.into_iter().map(|(seq, hash)| IntermediateHash { seq: Seq(seq), hash }).collect();
        let scenario = builtin::scenario("playground").unwrap();
        let link = RunLink { tree, at, fingerprint, marks, view, ..RunLink::from_scenario(scenario) };
        prop_assert_eq!(RunLink::decode(&link.encode()), Ok(link));
    }

    #[test]
    fn a_link_of_format_1_is_that_of_the_current_format_with_one_branch(at in time(), times in vec(time(), 0..4), hash in of(any::<u64>())) {
        let scenario = builtin::scenario("playground").unwrap();
        let inputs: Vec<_> = times.into_iter().map(|at| Step { at, input: Input::Crash("w1".to_owned()) }).collect();
        let mut json = serde_json::json!({ "engine": env!("CARGO_PKG_VERSION"), "builtin": "playground", "at": at });
        if !inputs.is_empty() {
            json["inputs"] = serde_json::to_value(&inputs).unwrap();
        }
        if let Some(hash) = hash {
            json["fingerprint"] = format!("{hash:016x}").into();
        }
        let old = RunLink::decode(&encode_format_1(&json)).unwrap();
        prop_assert_eq!(&old, &RunLink::decode(&link::encode(&scenario, &inputs, at, hash)).unwrap());
        prop_assert_eq!(old.inputs(), inputs);
    }
}

#[test]
fn invalid_branch_trees_are_refused() {
    let decode_error = |modify: &dyn Fn(&mut RunLink)| {
        let mut link = RunLink::from_scenario(builtin::scenario("playground").unwrap());
        let child_of =
            |parent| SharedBranch { parent: Some((parent, Time(5))), ..SharedBranch::default() };
        link.tree.branches.extend([child_of(0), child_of(1)]);
        modify(&mut link);
        RunLink::decode(&link.encode())
            .unwrap_err()
            .to_string()
            .replace("the link's content is wrong: ", "")
    };

    let parent = "parent: every branch but the first must fork from an earlier one";
    assert_eq!(
        decode_error(&|link| link.tree.branches[0].parent = Some((0, Time(1)))),
        format!("branches.0.{parent}")
    );
    assert_eq!(
        decode_error(&|link| link.tree.branches[1].parent = None),
        format!("branches.1.{parent}")
    );
    assert_eq!(
        decode_error(&|link| link.tree.branches[2].parent = Some((2, Time(1)))),
        format!("branches.2.{parent}")
    );

    let index_error = "branch, beside: two of 3 branches were expected, counted from 0";
    assert_eq!(decode_error(&|link| link.tree.current = 3), index_error);
    // `beside` is the index of the branch that the current one is compared with.
    assert_eq!(decode_error(&|link| link.tree.compared = Some(0)), index_error);

    let many =
        |link: &mut RunLink| link.tree.branches.extend(vec![link.tree.branches[1].clone(); 20]);
    assert_eq!(decode_error(&many), "branches: there are 23, and at most 16");
    let long = |link: &mut RunLink| link.tree.branches[1].name = Some("x".repeat(61));
    assert_eq!(decode_error(&long), "branches.1.name: a branch's name has at most 60 characters");
    let long_view =
        |link: &mut RunLink| drop(link.view.insert("tab".to_owned(), "x".repeat(4_097)));
    assert_eq!(decode_error(&long_view), "view: there are at most 32 words of 4096 bytes");
}

#[test]
fn shared_session_has_the_same_branches_and_continues_identically() {
    let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
    session.seek(Time(4_000_000));
    session.apply_input(Input::Crash("w1".to_owned())).unwrap();
    session.seek(Time(9_000_000));
    session.seek(Time(3_000_000));
    session.apply_input(Input::Crash("w2".to_owned())).unwrap();
    session.rename_branch(session.branch(), "the other one").unwrap();
    session.seek(Time(7_000_000));
    session.compare(Some(session.branches()[0].id));
    let link = RunLink::from_session(&session);
    let (mut opened, divergence) = RunLink::decode(&link.encode()).unwrap().open().unwrap();
    assert_eq!(divergence, None);
    assert_eq!(opened.tree(), session.tree());
    assert_eq!(opened.view(), session.view());
    assert_eq!(opened.branch_point(), session.branch_point());
    assert_eq!(RunLink::from_session(&opened), link);
    for session in [&mut session, &mut opened] {
        session.switch_branch(session.branches()[0].id);
        session.seek(Time(12_000_000));
    }
    assert_eq!(opened.fingerprint(), session.fingerprint());
}

#[test]
fn link_that_takes_too_many_steps_to_open_is_refused() {
    let endless = "version: 1\nnodes: [{}]\nworkload: [{arrivals: {poisson: {rate: 100000}}, service: {fixed: 1us}, limit: 4000000000}]";
    let link =
        RunLink { at: Time::NEVER, ..RunLink::from_scenario(Scenario::parse(endless).unwrap()) };
    let problem = link.open().err().unwrap();
    assert!(problem.to_string().contains("takes more than 5 million steps to reach"), "{problem}");
}

#[test]
fn a_document_with_a_comment_is_no_link() {
    for text in [
        "v2.3.abc",
        " #v2.3.abc\n",
        "#v9.cut",
        "https://a.org/",
        "a.org/#v1.3.abc",
        "[InternetShortcut]\nURL=https://a.org/#v2.3.abc",
    ] {
        assert!(link::is_link(text), "{text}");
    }
    for text in [
        "# A shop\nversion: 1",
        "#shop\nversion: 1",
        "#v2.1.0\nversion: 1",
        "# https://a.org/#v2.3.abc\nversion: 1",
        "version: 1\n# from https://a.org/#v2.3.abc",
        "version: 1\nnodes: [{}]\nsummary: as https://a.org/#v2.3.abc",
        "{\"version\": 1, \"summary\": \"https://a.org/#v2.3.abc\"}",
        "convoy-fcfs",
    ] {
        assert!(!link::is_link(text), "{text}");
    }
}
