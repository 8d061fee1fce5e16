//! Tests of scenario input on the command line: multiple files, abbreviated override paths, and
//! size limits.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use std::fs::{self, File};
use switchyard_support::Edited as _;

fn deployment(name: &str, replicas: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}}}\nspec:\n  replicas: {replicas}\n  \
         template: {{spec: {{containers: [{{image: x}}]}}}}"
    )
}

fn folder_with_manifests(name: &str) -> TestFolder {
    let folder = TestFolder::new(name);
    fs::create_dir_all(folder.0.join("app/jobs")).unwrap();
    folder.write(
        "app/api.yaml",
        &format!("---\n{}\n---\n{}\n", deployment("api", "2"), deployment("cache", "1")),
    );
    let pod = r#"{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "cron"}, "spec": {"containers": [{"image": "x"}]}}"#;
    folder.write("app/jobs/cron.json", pod);
    folder.write("app/mail.yml", &deployment("mail", "4").edited("\n", "\r\n"));
    folder.write("app/empty.yaml", "# later\n");
    folder.write("app/lint.yaml", "rules: {line-length: 120}\n");
    folder.write("app/.hidden.yaml", "{");
    folder.write("compose.yaml", "services:\n  web: {image: x, scale: 2}\n  db: {image: y}\n");
    folder
}

#[test]
fn manifests_are_run_together() {
    let folder = folder_with_manifests("manifests");
    folder.write("more.yaml", &format!("%YAML 1.2\n---\n{}", deployment("api", "5")));
    for (args, ready, expected_warning) in [
        ("app", 8, "app/lint.yaml is not a manifest: it is skipped"),
        ("app/api.yaml app/mail.yml", 7, ""),
        ("app app/mail.yml", 8, ""),
        ("app/jobs", 1, "cron.json from the folder"),
        (
            "app more.yaml",
            11,
            "Deployment api is defined in app/api.yaml and in more.yaml: the later counts",
        ),
    ] {
        let (code, summary, stderr) = folder.run(&format!("run {args}"));
        let is_ready = summary.contains(&format!("{ready} of {ready} containers ready"));
        assert!(code == 0, "{args}: {summary}{stderr}");
        assert!(is_ready, "{args}: {summary}{stderr}");
        assert!(stderr.contains(expected_warning), "{args}: {summary}{stderr}");
    }
}

#[test]
fn compose_files_are_merged_in_their_order() {
    let folder = folder_with_manifests("merged");
    folder.write("large.yaml", "services: {web: {scale: 5}}");
    folder.write("volumes.yaml", "volumes: {data: {}}");
    folder.write("compose.override.yaml", "services: {db: {scale: 7}}");
    for (args, ready) in
        [("compose.yaml large.yaml volumes.yaml", 6), ("large.yaml compose.yaml", 3), (".", 9)]
    {
        let summary = folder.run_ok(&format!("run {args}"));
        assert!(
            summary.contains(&format!("{ready} of {ready} containers ready")),
            "{args}: {summary}"
        );
    }
}

#[test]
fn error_location_is_the_same_for_one_file_and_for_several() {
    let folder = folder_with_manifests("places");
    for text in [
        deployment("bad", "many"),
        format!("{}\n---\n{}", deployment("good", "1"), deployment("bad", "many")),
        deployment("bad", "[1"),
        deployment("bad", "1\n  replicas: 2"),
        deployment("bad", "{{ .Values.count }}"),
    ] {
        folder.write("app/later.yaml", &text);
        let single_file_result = folder.run("run app/later.yaml");
        let (_, _, stderr) = &single_file_result;
        assert!(stderr.starts_with("error: app/later.yaml: line "), "{single_file_result:?}");
        assert_eq!(folder.run("run app"), single_file_result);
    }
    folder.write("bad.yaml", "services:\n  web:\n    scale: many\n");
    folder.assert_fails(
        "run compose.yaml bad.yaml",
        "error: bad.yaml: line 3, column 12, services.web.scale: ",
    );
}

#[test]
fn other_mixtures_are_refused() {
    let folder = folder_with_manifests("mixtures");
    folder.write("own.yaml", "{version: 1, nodes: [{}]}");
    folder.write("jobs.csv", "arrival,length\n0,1\n");
    fs::create_dir(folder.0.join("nothing")).unwrap();
    folder.assert_fails(
        "run app compose.yaml",
        "compose.yaml is a Compose file, and app/api.yaml is a Kubernetes manifest",
    );
    folder.assert_fails(
        "run app own.yaml",
        "own.yaml is a scenario: only Kubernetes manifests, or Compose files, are run",
    );
    folder.assert_fails("run jobs.csv app", "jobs.csv is a table: only");
    folder.assert_fails("run app/api.yaml app/lint.yaml", "app/lint.yaml is not a manifest: only");
    folder.assert_fails("run app gone.yaml", "gone.yaml cannot be opened");
    folder.assert_fails(
        "run nothing",
        "there are no Kubernetes manifests or Compose files in nothing",
    );
}

#[test]
fn policies_have_short_paths() {
    let folder = TestFolder::new("short");
    folder.write("jobs.csv", "arrival,length\n0,9\n0,1\n");
    for set in ["queue=sjf", "queue.round_robin.quantum=2s", "queue_limit=1", "balance=random"] {
        let [short, long] = ["", "policies."]
            .map(|start| folder.run_ok(&format!("run jobs.csv --set {start}{set}")));
        assert_eq!(short, long);
    }
}

#[test]
fn a_log_without_start_times_runs_on_the_size_that_is_given() {
    let folder = TestFolder::new("sized");
    folder.write("jobs.txt", "JobID|Elapsed|NCPUS|ReqMem\n1|00:00:10|4|2G\n2|00:00:10|4|2G\n");
    folder.write("jobs.swf", &"1 0 -1 10 4 -1 1024 4 -1 -1 1 1 1 -1 1 -1 -1 -1\n".repeat(2));
    for file in ["jobs.txt", "jobs.swf"] {
        folder.assert_fails(&format!("run {file}"), "--set nodes.0.cpu=64");
        for (processors, makespan) in [(4, 20.0), (8, 10.0)] {
            let json = folder.run_ok(&format!("run {file} --set nodes.0.cpu={processors} --json"));
            let report: serde_json::Value = serde_json::from_str(&json).unwrap();
            assert_eq!(report["metrics"]["makespan"], makespan, "{file}");
        }
    }

    let plan = "{version: 1, scenario: jobs.txt, seeds: 1, vary: {nodes.0.cpu: [4, 8]}}";
    folder.write("plan.yaml", plan);
    folder.run_ok("sweep plan.yaml");
}

#[test]
fn a_log_beyond_a_limit_is_refused_until_the_flag_raises_it() {
    let folder = TestFolder::new("long");
    let job = "1 0 0 10 1 -1 -1 1 10 -1 1 1 1 -1 1 -1 -1 -1\n";
    folder.write("jobs.swf", &job.repeat(20_001));
    folder.write("rows.csv", &format!("arrival,length\r{}", "0,1\r".repeat(20_001)));
    folder.write("comments.swf", &(format!("; {}\n", "x".repeat(997)).repeat(2_501) + job));
    folder.write("line.csv", &format!("arrival,length\n0,1{}", " ".repeat(50_001)));
    folder.write(
        "tasks.yaml",
        &format!(
            "version: 1\nnodes: [{{}}]\nworkload:\n- tasks:\n{}",
            "  - work: 1\n".repeat(20_010)
        ),
    );

    for (file, excess) in [
        ("jobs.swf", "more than 20000 lines"),
        ("rows.csv", "more than 20000 lines"),
        ("comments.swf", "more than 2.5MB"),
        ("line.csv", "a line of more than 0.05MB"),
        ("tasks.yaml", "more than 20000 tasks"),
    ] {
        let expected = format!(
            "error: {file}: it has {excess}: raise the limit with --max-memory, such as --max-memory 20MB\n"
        );
        folder.assert_fails(&format!("run {file} --max-memory 10MB"), &expected);
        folder.run_ok(&format!("run {file} --max-memory 0.1G"));
    }

    folder.assert_fails("import swf jobs.swf --max-memory 10MB", "more than 20000 lines");
    assert_eq!(folder.exit_code("run jobs.swf --max-memory 8"), 2);
}

#[test]
fn tasks_that_pile_up_end_at_the_memory_limit() {
    let folder = TestFolder::new("pile");
    let load = "workload: [{arrivals: {poisson: {rate: 1e5}}, service: {fixed: 1s}}]";
    folder.write("flood.yaml", &format!("{{version: 1, nodes: [{{}}], until: 1h, {load}}}"));
    let growing = "until: 1h, script: [{at: 3000s, add_node: {}}]";
    folder.write("pile.yaml", &folder.read("flood.yaml").edited("until: 1h", growing));
    folder.write("floods.yaml", "{version: 1, scenario: flood.yaml, seeds: 2}");
    folder.write("plan.yaml", "{version: 1, scenario: pile.yaml, seeds: 2}");
    folder.write("calm.yaml", &folder.read("flood.yaml").edited("fixed: 1s", "fixed: 1us"));

    let backlog_error = "more than 10000 tasks wait";
    let memory_error = "more memory than the limit of 10MB";
    let upfront_error =
        "workload.0: about 360000000 tasks arrive, 100000 times as fast as they can end";
    // `race` compares policies, `sweep` runs a plan of trials, and `hunt` searches seeds.
    for (args, expected) in [
        ("run flood.yaml", upfront_error),
        ("race flood.yaml --policy queue=fcfs,sjf", upfront_error),
        ("sweep floods.yaml --threads 1", upfront_error),
        ("race flood.yaml --until 500ms --policy queue_limit=1,2", memory_error), // Sheds load, so it is not rejected up front.
        ("run pile.yaml", backlog_error),
        ("sweep plan.yaml --threads 1", backlog_error),
        ("run calm.yaml --format csv -o out.csv", memory_error),
        ("race pile.yaml --policy queue=fcfs,sjf", memory_error),
        ("hunt pile.yaml --threads 1", memory_error),
    ] {
        folder.assert_fails(&format!("{args} --max-memory 10MB"), expected);
    }
    assert!(
        fs::read_dir(&folder.0).unwrap().all(|file| !file
            .unwrap()
            .file_name()
            .to_string_lossy()
            .starts_with("out"))
    );

    folder.run_ok("run flood.yaml --until 150ms --max-memory 20MB");
}

#[test]
fn a_stored_scenario_of_any_length_runs_again() {
    let folder = TestFolder::new("again");
    let name = "n".repeat(3_500);
    let rows: String = (0..3_000).map(|task| format!("{name}{task},{task},2\n")).collect();
    folder.write("long.csv", &format!("name,arrival,length\n{rows}"));
    folder.write("quoted.yaml", "{version: 1, nodes: [{}], notes: ['id, arrival, length, class']}");
    for (run, file) in [(1, "long.csv"), (2, "quoted.yaml")] {
        folder.run_ok(&format!("run {file} --store runs.db"));
        let scenario = folder.run_ok(&format!("show runs.db {run} --format scenario"));
        assert_eq!(scenario.len() > switchyard_api::scenario::TEXT_LIMIT, run == 1);
        folder.write("shown", &scenario);
        let rerun = folder
            .command("run -")
            .stdin(File::open(folder.0.join("shown")).unwrap())
            .output()
            .unwrap();
        // The fingerprint is a hash of all events of the run.
        let fingerprint = folder
            .query_rows("runs.db", &format!("SELECT fingerprint FROM runs WHERE run = {run}"));
        assert!(String::from_utf8_lossy(&rerun.stdout).contains(&fingerprint), "{rerun:?}");
    }
}

#[test]
fn a_folder_does_not_hide_the_built_in_scenario_of_its_name() {
    let folder = TestFolder::new("namesake");
    fs::create_dir_all(folder.0.join("convoy-fcfs")).unwrap();
    folder.write("convoy-fcfs/api.yaml", &deployment("api", "2"));
    assert!(folder.run_ok("run convoy-fcfs").starts_with("Convoy effect"));
    assert!(folder.run_ok("run ./convoy-fcfs").contains("2 of 2 containers ready"));
}

const QUESTION: &str = "Three jobs share a processor. All times are in ms:\n\
    Job Arrival Burst Priority\nA 0 6 1\nB 1 3 2\nC 2 1 3\n";

#[test]
fn a_question_without_jobs_is_not_taken_for_json() {
    let folder = TestFolder::new("question-without-jobs");
    folder.write("q.txt", "Schedule the jobs of the figure by FCFS.");
    let (code, _, stderr) = folder.run("solve q.txt");
    assert!(code == 1 && stderr.contains("expected a table of"), "{stderr}");
}

#[test]
fn every_command_applies_the_rules_of_a_question_unless_a_flag_replaces_them() {
    let folder = TestFolder::new("question-rules");
    folder.write("q.txt", &format!("{QUESTION}Use round robin with a quantum of 4."));
    for (args, expected) in [
        // A runs until 4, B until 7, C until 8, and A until 10.
        ("run q.txt --json", "0.00733333"),
        ("run q.txt --set queue=round_robin --json", "0.00733333"),
        ("race q.txt --policy queue=fcfs,round_robin --json", "0.00733333"),
        ("solve q.txt", "\"turnaround\":7.33333"),
        ("solve q.txt --quantum 2", "\"turnaround\":6.66666"),
        ("run q.txt --set queue.round_robin.quantum=2ms --json", "0.00666666"),
        ("run q.txt --brief", "The mean turnaround is "),
    ] {
        let (code, stdout, stderr) = folder.run(args);
        assert_eq!(code, 0, "{args}: {stderr}");
        assert!(stdout.contains(expected), "{args}: {stdout}");
    }
    let (_, _, stderr) = folder.run("run q.txt");
    assert!(stderr.contains("the question states: Round robin (RR); quantum 4"), "{stderr}");
}

#[test]
fn an_open_rule_is_an_error_that_names_its_flag() {
    let folder = TestFolder::new("question-open");
    folder.write("q.txt", &format!("{QUESTION}Use preemptive priority scheduling."));
    for (command, flag) in [
        ("run", "--set queue.priority.larger_first=true"),
        ("solve", "--larger-first"),
        ("homework --sheets 1", "--larger-first"),
    ] {
        let (code, _, stderr) = folder.run(&format!("{command} q.txt"));
        assert_eq!(code, 1, "{command}");
        assert!(stderr.contains(flag), "{command}: {stderr}");
        let (code, _, stderr) = folder.run(&format!("{command} q.txt {flag}"));
        assert_eq!(code, 0, "{command}: {stderr}");
    }
}

#[test]
fn a_table_with_one_cell_in_each_line_keeps_its_jobs() {
    let folder = TestFolder::new("question-cells");
    folder.write("q.txt", "Job\nBurst Time\nPriority\nA\n9\n3\nB\n2\n1\nC\n4\n4\n");
    let (_, stdout, _) = folder.run("run q.txt");
    assert!(stdout.contains("completed 3 of 3 tasks"), "{stdout}");
}
