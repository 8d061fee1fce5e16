//! Tests of the input `set_load`, and of the queueing time by which two runs are compared.

use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::{Input, LoadChange, Scenario, from_text};
use switchyard_session::link::RunLink;
use switchyard_session::session::Session;
use switchyard_trace::trace::EventKind;

fn scenario(workload: &str, script: &str) -> Result<Scenario, String> {
    let text = format!(
        "{{version: 1, until: 400s, nodes: [{{count: 4}}], workload: [{workload}], script: [{script}]}}"
    );
    Scenario::parse(&text).map_err(|error| error.to_string())
}

fn source(arrivals: &str) -> String {
    format!("{{class: web, arrivals: {arrivals}, service: {{exponential: {{mean: 10ms}}}}}}")
}

/// Returns the time in seconds, the class and the work of every task of a whole run.
fn arrivals(scenario: Scenario) -> Vec<(f64, u16, Duration)> {
    let mut session = Session::new(scenario).unwrap();
    session.seek(Time::NEVER);
    assert_eq!(session.trace().first_seq().0, 0, "the trace has lost events");

    let mut tasks = Vec::new();
    for event in session.trace().iter() {
        if let EventKind::TaskArrived { class, work, .. } = event.kind {
            tasks.push((event.at.as_secs_f64(), class.0, work));
        }
    }
    tasks
}

fn count(tasks: &[(f64, u16, Duration)], from: f64, to: f64) -> f64 {
    tasks.iter().filter(|(at, ..)| (from..to).contains(at)).count() as f64
}

#[test]
fn every_arrival_process_scales_its_rate_and_keeps_the_sizes_of_its_tasks() {
    let processes = [
        "{poisson: {rate: 10}}",
        "{deterministic: {every: 100ms}}",
        "{uniform: {low: 50ms, high: 150ms}}",
        "{bursty: {rate: 20, on: 200ms, off: 200ms}}",
        "{diurnal: {rate: 10, swing: 0.9, period: 50s}}",
        "{table: [{at: 0s, rate: 10}]}",
    ];
    let script = "{at: 100s, set_load: {percent: 300}}, {at: 200s, set_load: {percent: 50}}, \
                  {at: 300s, set_load: {percent: 100}}";
    for process in processes {
        let plain = arrivals(scenario(&source(process), "").unwrap());
        let scaled = arrivals(scenario(&source(process), script).unwrap());
        for (from, expected) in [(0.0, 1_000.0), (100.0, 3_000.0), (200.0, 500.0), (300.0, 1_000.0)]
        {
            let ratio = count(&scaled, from, from + 100.0) / expected;
            assert!((0.82..1.18).contains(&ratio), "{process} from {from} s: {ratio}");
        }
        assert!(plain.iter().zip(&scaled).all(|(left, right)| left.2 == right.2), "{process}");
    }
}

#[test]
fn the_gap_that_has_begun_is_scaled_too() {
    let script = "{at: 15s, set_load: {percent: 500}}";
    let tasks = arrivals(scenario(&source("{deterministic: {every: 10s}}"), script).unwrap());
    let times: Vec<_> = tasks.iter().take(4).map(|(at, ..)| *at).collect();
    assert_eq!(times, [10.0, 16.0, 18.0, 20.0]);
}

#[test]
fn a_higher_load_keeps_the_start_the_end_the_limit_and_the_pauses_of_a_source() {
    let script = "{at: 1s, set_load: {percent: 1000}}, {at: 90s, set_load: {percent: 2000}}";
    let bounded = |keys: &str| {
        let source =
            format!("{{arrivals: {{poisson: {{rate: 1}}}}, service: {{fixed: 1ms}}, {keys}}}");
        arrivals(scenario(&source, script).unwrap())
    };
    let tasks = bounded("start: 50s, end: 60s");
    assert_eq!(count(&tasks, 50.0, 60.1), tasks.len() as f64);
    assert!((70..130).contains(&tasks.len()), "{}", tasks.len());
    assert_eq!(bounded("limit: 30").len(), 30);

    let table = "{table: [{at: 0s, rate: 0}, {at: 20s, rate: 1}, {at: 30s, rate: 0}]}";
    let tasks = arrivals(scenario(&source(table), script).unwrap());
    assert_eq!(count(&tasks, 20.0, 30.0), tasks.len() as f64);
    assert!((70..130).contains(&tasks.len()), "{}", tasks.len());
}

#[test]
fn a_bursty_source_that_was_nearly_silent_resumes_within_a_pause() {
    let bursty = source("{bursty: {rate: 8, on: 5s, off: 15s}}");
    let script = "{at: 0s, set_load: {percent: 1}}, {at: 100s, set_load: {percent: 100}}";
    let mut total_delay = 0.0;
    for seed in 0..40 {
        let mut scenario = scenario(&bursty, script).unwrap();
        scenario.seed = seed;
        let first = arrivals(scenario).into_iter().find(|(at, ..)| *at >= 100.0).unwrap();
        total_delay += first.0 - 100.0;
    }
    // The arrival that was drawn at the low rate would come after 50 s on average.
    assert!((8.0..20.0).contains(&(total_delay / 40.0)), "{total_delay}");
}

#[test]
fn a_class_can_be_scaled_alone() {
    let every_second = "{deterministic: {every: 1s}}";
    let workload =
        format!("{}, {}", source(every_second), source(every_second).replace("web", "a/b%"));
    let tasks =
        arrivals(scenario(&workload, "{at: 0s, set_load: {percent: 200, class: a/b%}}").unwrap());
    let of_class = |class| tasks.iter().filter(|(_, other, _)| *other == class).count();
    assert_eq!([of_class(0), of_class(1)], [400, 800]);
}

#[test]
fn a_load_that_cannot_take_effect_is_refused_with_its_location() {
    let web = source("{poisson: {rate: 1}}");
    for (workload, change, expected) in [
        (&*web, "{percent: 0}", "script.0.set_load.percent"),
        (&*web, "{percent: 10001}", "expected 1 to 10000"),
        (&*web, "{percent: 1.5}", "percent"),
        (&*web, "{percent: 50, class: wbe}", "script.0.set_load.class"),
        ("{tasks: [{work: 1s}]}", "{percent: 50}", "no source has arrivals"),
    ] {
        let error = scenario(workload, &format!("{{at: 1s, set_load: {change}}}")).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }

    let mut session = Session::new(scenario(&web, "").unwrap()).unwrap();
    assert!(session.apply_input(Input::SetLoad(LoadChange { percent: 0, class: None })).is_err());
    let error = from_text::<Input>("set_load: {percnt: 5}").unwrap_err().to_string();
    assert!(error.contains("percnt"), "{error}");
}

#[test]
fn a_change_of_the_load_survives_a_file_and_a_link() {
    let mut session = Session::new(scenario(&source("{poisson: {rate: 5}}"), "").unwrap()).unwrap();
    session.seek(Time(3_000_000));
    session.apply_input(from_text::<Input>("set_load: {percent: 250}").unwrap()).unwrap();
    session.seek(Time(20_000_000));
    assert_eq!(session.world().load_percent(0), Some(250));

    let file = session.to_scenario().to_yaml();
    assert!(file.contains("set_load") && !file.contains("cancel"), "{file}");
    let mut from_file = Session::new(Scenario::parse(&file).unwrap()).unwrap();
    from_file.seek(session.now());
    assert!(from_file.fingerprint() == session.fingerprint());

    let link = RunLink::decode(&RunLink::from_session(&session).encode()).unwrap();
    assert!(link.open().unwrap().0.fingerprint() == session.fingerprint());
}

#[test]
fn queueing_time_counts_open_tasks_and_not_the_way_from_another_region() {
    // The tasks reach the one worker at 1 s, and start at 1, 5 and 9 s.
    let text = "{version: 1, nodes: [{region: yard}], network: {region: yard, regions: {far: {yard: 1s}}}, \
                workload: [{region: far, tasks: [{work: 4s}, {work: 4s}, {work: 4s}]}]}";
    let mut session = Session::new(Scenario::parse(text).unwrap()).unwrap();
    for (millis, total, longest) in
        [(500, 0.0, 0), (3_000, 4.0, 2), (7_000, 10.0, 6), (12_000, 12.0, 0)]
    {
        session.seek(Time(millis * 1_000));
        let world = session.world();
        assert!((world.total_queueing_seconds() - total).abs() < 1e-9, "at {millis} ms");
        assert_eq!(world.longest_queueing_time(), Duration::from_secs(longest), "at {millis} ms");
    }

    let (width, means) = session.world().queueing_series();
    let mean_at = |seconds: f64| means[(seconds / width.as_secs_f64()) as usize];
    assert_eq!([0.5, 3.0, 7.0, 11.0].map(mean_at), [0.0, 2.0, 1.0, 0.0]);
}
