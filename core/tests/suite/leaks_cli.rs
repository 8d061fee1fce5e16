//! Tests that free text of an imported file reaches no output, database or link.
//!
//! In each file, `MARKER` stands wherever the simulation does not need the text, and `needed` in
//! the names that it shows, which proves that the right outputs are searched.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use super::store_cli::TestFolder;
use std::fs;
use switchyard::link::RunLink;
use switchyard_api::cluster::{self, File, NameHandling};
use switchyard_api::import;

const COMPOSE: &str = r#"# MARKER-comment
x-shared: &shared {labels: [MARKER-key=MARKER-anchor]}
services:
  needed:
    image: needed
    build: {context: ./MARKER-path, args: {KEY: MARKER-argument, OTHER: $MARKER_UNSET}}
    container_name: MARKER-container
    hostname: MARKER-host
    user: MARKER-user
    working_dir: /MARKER-folder
    command: [serve, --password, MARKER-command]
    entrypoint: MARKER-entrypoint
    environment: {TOKEN: MARKER-environment, KEY: "${MARKER_REQUIRED:?MARKER-message}", FILE: $SECRET}
    env_file: MARKER.env
    labels: ["traefik.http.middlewares.auth.basicauth.users=admin:MARKER-label", "file=$SECRET"]
    annotations: {owner: MARKER-annotation}
    extra_hosts: ["MARKER-address:10.0.0.1"]
    volumes: ["/MARKER-volume:/data"]
    networks: [MARKER-network]
    secrets: [MARKER-secret]
    logging: {options: {token: MARKER-logging}}
    healthcheck: {test: check --password MARKER-check, interval: 2s}
    deploy: {labels: {owner: MARKER-deploy}}
  other: {<<: *shared, image: other}
  provided: {provider: {type: MARKER-provider, options: {key: MARKER-option}}}
jobs:
  backup: {image: backup, command: MARKER-job, labels: [a=MARKER-job], triggers: {manual: true}}
networks: {MARKER-network: {}}
secrets: {MARKER-secret: {file: ./MARKER-file}}
configs: {settings: {content: MARKER-config}}
"#;

const MANIFEST: &str = "# MARKER-comment
apiVersion: apps/v1
kind: Deployment
metadata: {name: needed, labels: {team: MARKER-owner}, annotations: {note: MARKER-annotation}}
spec:
  replicas: 2
  selector: {matchLabels: {app: needed}}
  template:
    metadata:
      labels: {app: needed, MARKER-key: MARKER-label}
      annotations: {note: MARKER-template}
    spec:
      serviceAccountName: MARKER-account
      hostname: MARKER-host
      imagePullSecrets: [{name: MARKER-pull}]
      volumes: [{name: data, hostPath: {path: /MARKER-path}}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: needed}}}
      containers:
      - name: main
        image: needed
        command: [MARKER-command]
        args: [MARKER-argument]
        workingDir: /MARKER-folder
        env: [{name: MARKER_NAME, value: MARKER-environment}]
        readinessProbe: {httpGet: {path: /MARKER-probe, port: 80}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: limited, namespace: small}
spec:
  template:
    metadata: {labels: {owner: MARKER-daemon}}
    spec: {containers: [{name: main, image: limited}]}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: small}, spec: {hard: {pods: 1}}}
---
{apiVersion: v1, kind: Secret, metadata: {name: MARKER-secret}, stringData: {key: MARKER-data}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: MARKER-map}, data: {key: MARKER-setting}}
";

/// The objects that make a dump of a cluster out of `MANIFEST`. The number is a marker too.
const CLUSTER: &str = "---
apiVersion: v1
kind: Namespace
metadata: {name: default, labels: {cost: MARKER-namespace}}
---
apiVersion: v1
kind: Node
metadata:
  name: needed-node
  labels: {kubernetes.io/hostname: needed-node, owner: MARKER-node, pin: '7391846'}
  annotations: {note: MARKER-node-annotation}
spec: {providerID: 'aws:///MARKER-provider'}
status:
  allocatable: {cpu: 4, memory: 8Gi}
  addresses: [{type: Hostname, address: MARKER-address}]
  nodeInfo: {machineID: MARKER-machine}
  images: [{names: ['MARKER-registry/unused:1'], sizeBytes: 1000}]
  conditions: [{type: Ready, status: 'True', message: MARKER-condition}]
---
apiVersion: v1
kind: Pod
metadata:
  name: needed-1
  labels: {app: needed, MARKER-key: MARKER-label}
  annotations: {note: MARKER-pod}
  ownerReferences: [{kind: Deployment, name: needed, controller: true, uid: MARKER-uid}]
spec:
  nodeName: needed-node
  containers: [{name: main, image: needed, env: [{name: KEY, value: MARKER-running}]}]
status:
  phase: Running
  message: MARKER-status
  conditions: [{type: Ready, status: 'True', message: MARKER-ready}]
---
apiVersion: v1
kind: Pod
metadata: {name: needed-pending, labels: {owner: MARKER-pending}}
spec: {containers: [{name: main, image: needed, args: [MARKER-large], resources: {requests: {cpu: 9}}}]}
status: {phase: Pending}
";

/// The name and text of a job log of each program. Users and the names of jobs are needed.
const LOGS: [(&str, &str); 6] = [
    (
        "sacct.txt",
        "# MARKER-comment
JobID|JobName|User|Account|Comment|WorkDir|SubmitLine|NodeList|Submit|Start|Elapsed|AllocCPUS
1|needed|ann|MARKER-account|MARKER-note|/MARKER-path|sbatch MARKER|MARKER-node|2026-03-02T09:00:00|2026-03-02T09:00:00|00:00:05|2
1.0|MARKER-step||MARKER-account||||MARKER-node|2026-03-02T09:00:00|2026-03-02T09:00:00|00:00:05|2
",
    ),
    (
        "needed-parallel.txt",
        "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand
1\tMARKER-host\t1772359200.100\t2.500\t0\t0\t0\t0\tcurl -u MARKER-command
--data MARKER-second-line
",
    ),
    (
        "nextflow.txt",
        "task_id\thash\tname\tsubmit\tduration\trealtime\tworkdir\tcontainer\tscript
1\tMARKER-hash\tneeded\t2026-03-02 09:00:00.000\t9s\t5s\t/MARKER-path\tMARKER-image\tMARKER-script
",
    ),
    (
        "needed.jtl",
        "timeStamp,elapsed,label,responseCode,responseMessage,threadName,URL
1700000000000,120,MARKER-label,200,MARKER-message,MARKER-thread,https://example.org/?MARKER
",
    ),
    (
        "export.csv",
        "# MARKER-comment\njob,submitted,runtime,command\nneeded,2026-03-02 09:00:00,5,MARKER-command\n",
    ),
    (
        "needed.swf",
        "; Computer: MARKER-computer\n; Installation: MARKER-site\n; Information: MARKER-address
; Note: MARKER-note\n1 0 0 10 4 -1 -1 4 20 -1 1 1 1 -1 1 -1 -1 -1
",
    ),
];

const RUN_FORMATS: [&str; 10] = [
    "text",
    "json",
    "ndjson",
    "csv",
    "gantt-csv",
    "funnels",
    "shiviz",
    "metrics",
    "openmetrics",
    "otlp",
];

#[track_caller]
fn assert_no_marker(source: &str, text: &str) {
    let text = text.to_lowercase();
    let leaks: Vec<_> = text
        .split(|ch: char| !ch.is_ascii_alphanumeric() && ch != '-' && ch != '_')
        .filter(|word| word.contains("marker") || *word == "7391846")
        .collect();
    assert!(leaks.is_empty(), "{source}: {leaks:?}");
}

/// Runs a command that gives an answer, and checks its output and its notes.
#[track_caller]
fn check_command(folder: &TestFolder, args: &str) -> String {
    let (code, output, notes) = folder.run(args);
    assert!([0, 3].contains(&code), "{args}: {notes}");
    assert_no_marker(args, &output);
    assert_no_marker(args, &notes);
    output
}

/// Checks all that is made of the scenario in the file `name`.
#[track_caller]
fn check_scenario(folder: &TestFolder, name: &str) {
    assert!(check_command(folder, &format!("import {name}")).contains("needed"), "{name}");
    for format in RUN_FORMATS {
        check_command(folder, &format!("run {name} --until 10s --format {format}"));
    }

    check_command(folder, &format!("run {name} --until 10s --store {name}.db"));
    let database = fs::read(folder.0.join(format!("{name}.db"))).unwrap();
    let database = String::from_utf8_lossy(&database);
    assert!(database.contains("needed"), "{name}");
    assert_no_marker("the database", &database);

    let loader = |path: &str| fs::read(folder.0.join(path)).ok();
    let imported =
        import::open_with_loader(None, name, folder.read(name).as_bytes(), &loader).unwrap();
    let link = RunLink::from_scenario(imported.scenario).encode();
    let linked = RunLink::decode(&link).unwrap().to_scenario().to_yaml();
    assert!(linked.contains("needed"), "{name}");
    assert_no_marker("the link", &linked);
}

#[test]
fn free_text_of_a_compose_file_stays_out() {
    let folder = TestFolder::new("leaks-compose");
    folder.write("compose.yaml", COMPOSE);
    folder.write(".env", "SECRET=MARKER-variable");
    check_scenario(&folder, "compose.yaml");
}

#[test]
fn free_text_of_a_manifest_stays_out() {
    let folder = TestFolder::new("leaks-manifest");
    folder.write("app.yaml", MANIFEST);
    check_scenario(&folder, "app.yaml");
}

#[test]
fn free_text_of_a_dump_stays_out_of_its_scenario() {
    let folder = TestFolder::new("leaks-dump");
    folder.write("dump.yaml", &[MANIFEST, CLUSTER].concat());
    check_scenario(&folder, "dump.yaml");
}

#[test]
fn free_text_of_a_dump_stays_out_of_answers() {
    let folder = TestFolder::new("leaks-answers");
    folder.write("dump.yaml", &[MANIFEST, CLUSTER].concat());
    for question in [
        "",
        " why",
        " why needed",
        " drain needed-node",
        " lose needed-node",
        " upgrade needed-node",
        " scale needed 3",
        " fits needed",
        " repack",
    ] {
        for format in ["text", "json"] {
            check_command(&folder, &format!("cluster dump.yaml --format {format}{question}"));
        }
    }
    assert!(!check_command(&folder, "cluster dump.yaml anonymize").contains("needed"));
}

#[test]
fn free_text_of_a_dump_stays_out_of_a_link_with_names() {
    let dump = File { name: "dump.yaml".to_owned(), bytes: [MANIFEST, CLUSTER].concat().into() };
    let list = cluster::export_for_sharing(&[dump], NameHandling::Kept).unwrap();
    let linked = cluster::from_link(&cluster::to_link(&list).unwrap()).unwrap();
    let linked = String::from_utf8(linked.bytes).unwrap();
    assert!(linked.contains(r#""app":"needed""#), "{linked}");
    assert_no_marker("the link", &linked);
}

#[test]
fn free_text_of_a_job_log_stays_out() {
    let folder = TestFolder::new("leaks-logs");
    for (name, text) in LOGS {
        folder.write(name, text);
        check_scenario(&folder, name);
    }
}
