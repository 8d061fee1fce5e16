//! Tests of the ES module: in a page with a strict Content Security Policy, in Node, and with the
//! TypeScript compiler.

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};
use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};
use switchyard::script::{Role, Script};
use switchyard_api::{builtin, clock::Time, scenario::Scenario, trace::Fingerprint, world::World};
use switchyard_bundle::module::FOLDER as MODULE_FOLDER;
use xtask::{scope::report_if_missing, site, step::find_on_path, tools};

use crate::accessibility::{axe_source, check_accessibility};
use crate::harness::{
    BackgroundProcess, Page, free_port, scratch_dir, with_page_at, with_page_under, workspace_root,
};

/// Scenarios that together cover every part of the simulator.
const RUNS: [&str; 6] =
    ["playground", "leader-crash", "crash-loop", "kube-funnel", "graph-heft", "sessions-maglev"];

const EXAMPLE: &str = "module/examples/page.html";

/// Runs `script` in the example page, with the ES module bound to `module`, and returns its result.
async fn run_with_module(page: &Page, script: &str) -> Result<Value> {
    let script = format!(
        "const done = arguments[0];
         (async () => {{ const module = await import('../switchyard.js'); await module.default(); {script} }})()
           .then((value) => done({{ value }}), (error) => done({{ error: `${{error.name}}: ${{error.message}}` }}));"
    );
    let mut answer = page.client.execute_async(&script, Vec::new()).await?;
    ensure!(answer["error"].is_null(), "{}", answer["error"]);
    Ok(answer["value"].take())
}

#[tokio::test]
async fn options_and_arguments_take_effect_or_throw() -> Result<()> {
    with_page_under("module_arguments", "switchyard/", async |page| {
        page.client.goto(&format!("{}{EXAMPLE}", page.address)).await?;
        for (expression, expected) in [
            ("new Session('convoy-fcfs', { set: { title: 'a #1\\nb' } }).scenario().title", json!("a #1\nb")),
            ("new Session('convoy-fcfs', { until: Infinity }).until === Infinity", json!(true)),
            ("module.scenario('convoy-fcfs', { set: { 'nodes[0]': { cpu: 2 }, 'nodes.0.count': 3 } }).nodes[0].count", json!(3)),
            ("module.run('convoy-fcfs', { set: new Map([['policies.queue', 'sjf']]) }).over", json!("ScenarioError")),
            ("module.run('convoy-fcfs', { set: { 'policies.client': { timeout: 2 }, 'workload.0.timeout': Infinity } }).over", json!("ScenarioError")),
            ("module.run('convoy-fcfs', { set: { 'workload.0.deadline': Infinity } }).over", json!(true)),
            ("module.solve({ kind: 'cpu_sched/cases', cases: [{ policy: 'edf', params: { horizon: 6 }, tasks: [{ period: 3, wcet: 1, deadline: Infinity }] }] })[0].error.path", json!("cases[0].tasks[0].deadline")),
            ("new Session('playground', { seed: NaN }).now", json!("ScenarioError")),
            ("module.run('convoy-fcfs', { maxEvents: Infinity }).over", json!(true)),
            ("ended.task(1) !== undefined && ended.task('1') !== undefined", json!(true)),
            ("ended.task('P2')", json!("TypeError")),
            ("ended.switchTo('x')", json!("TypeError")),
            ("ended.why(-1) === undefined && ended.task(0.5) === undefined", json!(true)),
        ] {
            let code = format!(
                "const {{ Session }} = module; const ended = new Session('convoy-fcfs'); ended.run();
                 try {{ return {expression} }} catch (error) {{ return error.name }}"
            );
            let result = run_with_module(page, &code).await?;
            ensure!(result == expected, "{expression}: {result}");
        }
        Ok(())
    })
    .await
}

/// Both a `Session` and a plain `run` in the page produce the same events as native code.
#[tokio::test]
async fn runs_in_a_page_are_those_of_the_command_line() -> Result<()> {
    with_page_under("module_runs", "switchyard/", async |page| {
        page.client.goto(&format!("{}{EXAMPLE}", page.address)).await?;
        for key in RUNS {
            let mut world = World::new(&builtin::scenario(key).context("the scenario is built in")?)
                .map_err(|problem| anyhow::anyhow!("{key}: {problem:?}"))?;
            // A hash of all events of the run.
            let mut fingerprint = Fingerprint::default();
            world.run(Time::NEVER, &mut fingerprint);
            let native = json!([fingerprint.to_string(), world.next_seq().0, true]);
            let code = format!(
                "const session = new module.Session('{key}'); session.seek(session.until / 3);
                 return [module.run('{key}'), session.run()].map((end) => [end.fingerprint, end.events, end.over && end.met]);"
            );
            let in_page = run_with_module(page, &code).await?;
            ensure!(in_page == json!([native, native]), "{key}: {native} natively, and {in_page} in the page");
        }
        Ok(())
    })
    .await
}

/// The keys of tiers and calls survive a link, an object and YAML.
#[tokio::test]
async fn tiers_in_a_page_have_the_metrics_of_native_code() -> Result<()> {
    let text = include_str!("../../core/tests/tier-keys.yaml");
    let mut world = World::new(&Scenario::parse(text)?)?;
    let mut fingerprint = Fingerprint::default();
    world.run(Time::NEVER, &mut fingerprint);
    let hits = world.layers()[1].cache.context("the second class is a cache")?.hits;
    let native = json!([fingerprint.to_string(), hits, world.progress().degraded]);
    with_page_under("module_tiers", "switchyard/", async |page| {
        page.client.goto(&format!("{}{EXAMPLE}", page.address)).await?;
        let code = format!(
            "const session = new module.Session({});
             return [session.link(), session.scenario(), session.yaml()]
               .map((source) => module.run(source))
               .map((end) => [end.fingerprint, end.layers[1].cache.hits, end.progress.degraded]);",
            json!(text)
        );
        let in_page = run_with_module(page, &code).await?;
        ensure!(in_page == json!([native, native, native]), "{native} natively, not {in_page}");
        Ok(())
    })
    .await
}

/// In a page the Rhai interpreter is a separate wasm module, which is fetched when the first script
/// needs it.
#[tokio::test]
#[ignore = "with --all"]
async fn scripts_in_a_page_run_and_stop_as_on_the_command_line() -> Result<()> {
    switchyard_script::install();
    with_page_under("module_scripts", "switchyard/", async |page| {
        page.client.goto(&format!("{}{EXAMPLE}", page.address)).await?;
        // An example script for a queue discipline.
        let shuffle = Role::Queue
            .examples()
            .find(|example| example.key == "shuffle")
            .context("`shuffle` is an example script")?;

        for source in [
            shuffle.source,
            "fn key(task, now) { key(task, now) }",
            "fn key(task, now) { loop {} }",
        ] {
            let scenario = builtin::scenario("convoy-fcfs")
                .context("the scenario is built in")?
                .with_script(Role::Queue, Script::new(source));
            let mut world = World::new(&scenario)?;
            let mut fingerprint = Fingerprint::default();
            world.run(Time::NEVER, &mut fingerprint);
            let script_error = world.script_fault().map(ToString::to_string);

            let code = format!(
                "const text = {}, session = new module.Session(text); let thrown = null;
                 for (const at of [100, 1, 100]) session.seek(at);
                 try {{ module.run(text); }} catch (error) {{ thrown = error.reason; }}
                 return [session.fingerprint, session.scriptError ?? null, thrown];",
                json!(scenario.to_yaml())
            );
            let native = json!([fingerprint.to_string(), script_error, script_error]);
            let in_page = run_with_module(page, &code).await?;
            ensure!(native == in_page, "{native} natively, and {in_page} in the page");
        }
        Ok(())
    })
    .await
}

/// Pairs of a description and a script that must return `true`.
const CLAIMS: [(&str, &str); 12] = [
    ("a cache can be flushed by hand", "const s = new Session('cache-flush'); s.seek(1); s.act({ flush: 'cache' });
      return s.inputs()[0].flush === 'cache'"),
    ("the critical path spans the latency", "const { spans, critical_path: path, latency } = module.requestSpans('connection-pool', 'p99');
      return Math.abs(path.at(-1).end - path[0].start - latency) < 1e-9 && path.some(({ span }) => spans[span].kind === 'connection')"),
    ("later keys go in and come out", "const s = new Session({ version: 1, context_switch: 1, nodes: [{}], workload: [{ tasks: [{ work: 2, io_bursts: [{ after: 1, length: 5 }] }, { work: 1 }] }] });
      return [s.link(), s.scenario(), s.yaml()].every((source) => module.run(source).metrics.makespan === 8)"),
    ("steps lead to and fro", "const s = new Session('convoy-fcfs'); s.seek(5); const print = s.fingerprint; const went = s.step();
      const back = s.stepBack(); return went.length > 0 && went[0].at > 5 && JSON.stringify(went) === JSON.stringify(back) && s.fingerprint === print"),
    ("a moment is the same however it was reached", "const s = new Session('leader-crash'); s.seek('7s'); const print = s.fingerprint; s.run();
      return s.isOver && s.now === 30 && s.seek(7) && s.fingerprint === print && s.now === 7 && s.knownUntil === 30"),
    ("acting in the past opens a branch", "const s = new Session('leader-crash'); s.run(); s.seek(5); const came = s.act('crash: leader');
      const there = s.branches().map((branch) => branch.parent); return came[0].kind.event === 'replica_crashed' && came[0].at === 5.000001
      && s.branch === 1 && JSON.stringify(there) === '[null,0]' && s.switchTo(0) && s.now === 5.000001 && !s.switchTo(7)"),
    ("what was done is in the scenario and in the link", "const s = new Session('leader-crash', { seed: 9 }); s.seek(2); s.act({ crash: 'w1' }); s.seek(4);
      const print = s.fingerprint; const link = new Session(s.link()); const again = new Session(s.scenario()); again.seek(4); const text = new Session(s.yaml()); text.seek(4);
      return s.inputs()[0].crash === 'w1' && [link, again, text].every((run) => run.fingerprint === print && run.now === 4) && link.departure === undefined"),
    ("a run that is too long stops", "const s = new Session('playground'); const end = s.run({ maxEvents: 1000 }); const bare = module.run('playground', { maxEvents: 1000 });
      return !end.over && !end.met && end.events >= 1000 && end.events < 1100 && !bare.over && !bare.met && bare.events >= 1000 && bare.events < 1100 && !s.seek(200, { maxEvents: 10 })"),
    ("events have what was compared, and why", "const s = new Session('three-nodes-fcfs'); s.run(); const chosen = s.trace().find((event) => event.candidates);
      const chain = s.why(chosen.seq); return chosen.candidates.some((one) => one.verdict === 'chosen') && chain.links[0].seq === chosen.seq && chain.origin === 'workload'
      && s.trace(s.events - 2).length === 2 && s.why(1e9) === undefined"),
    ("a view has times in seconds, and never is never", "const v = new Session({ version: 1, nodes: [{}], workload: [{ tasks: [{ work: '2.5s' }] }] }); v.seek(1); const { until, workers } = v.view();
      return until === Infinity && v.until === Infinity && workers[0].running[0].work === 2.5"),
    ("there is a catalogue", "return module.scenarios().length > 100 && module.policies().queue[0].key === 'fcfs' && /^\\d+\\.\\d+\\.\\d+$/.test(module.version())
      && module.scenario('convoy-sjf').policies.queue === 'sjf'"),
    ("exercises are answered case by case", "const [cycle, wrong] = module.solve({ kind: 'balance/smooth_weighted_round_robin', cases: [{ weights: [5, 1, 1] }, { weights: 7 }] });
      return cycle.sequence_one_cycle === 'aabacaa' && wrong.error.path === 'cases[1].weights'"),
];

/// Calls that must throw, each with the start of the expected error.
const THROWING_CALLS: [(&str, &str); 9] = [
    (
        "new Session('version: 1\\nnodes: [{cpu: -2}]')",
        "ScenarioError nodes.0.cpu 2 15 -2 is out of range: expected 0.001 to 4000000",
    ),
    (
        "new Session({ version: 1, nodes: [{ cpu: -2 }] })",
        "ScenarioError nodes.0.cpu 0 0 -2 is out of range: expected 0.001 to 4000000",
    ),
    (
        "new Session('leader-crsh')",
        "ScenarioError  0 0 there is no built-in scenario \"leader-crsh\" (did you mean \"leader-crash\"?)",
    ),
    (
        "module.run('bursts', { sed: 4 })",
        "ScenarioError  0 0 there is no field \"sed\": expected one of seed, until, set, maxEvents (did you mean \"seed\"?)",
    ),
    (
        "module.run('bursts', { set: { 'nodes.0.speed': 'fast' } })",
        "ScenarioError nodes.0.speed 0 0 the text \"fast\" where a number was expected",
    ),
    (
        "new Session('v2.10.abc')",
        "LinkError undefined undefined undefined undefined the link ends after 3 of 10 characters: it was cut",
    ),
    (
        "new Session('bursts').act('crash: w9')",
        "RejectedError undefined undefined undefined undefined there is no node \"w9\"",
    ),
    (
        "new Session('bursts').seek('soon')",
        "TypeError undefined undefined undefined undefined \"soon\" is not a time",
    ),
    (
        "module.solve(undefined)",
        "TypeError undefined undefined undefined undefined an exercise was expected: { kind, cases }",
    ),
];

#[tokio::test]
#[ignore = "with --all"]
async fn session_seeks_and_branches_and_throws_descriptive_errors() -> Result<()> {
    with_page_under("module_session", "switchyard/", async |page| {
        page.client.goto(&format!("{}{EXAMPLE}", page.address)).await?;
        for (claim, code) in CLAIMS {
            let result = run_with_module(page, &format!("const {{ Session }} = module; {code}")).await?;
            ensure!(result == json!(true), "not so: {claim}: {result}");
        }
        for (call, expected) in THROWING_CALLS {
            let code = format!(
                "const {{ Session }} = module; try {{ {call}; return 'nothing' }} catch (error) {{
                 const {{ name, path, line, column, reason, message }} = error;
                 if (!(error instanceof Error) || reason && !message.endsWith(reason)) return String(error);
                 return [name, path, line, column, reason].map(String).join(' ') + (reason ? '' : ' ' + message) }}"
            );
            let result = run_with_module(page, &code).await?;
            ensure!(result.as_str().is_some_and(|message| message.starts_with(expected)), "{call}: {result}");
        }
        // After a panic the module throws `BrokenError` and refuses to run anything.
        let code = "const names = []; for (const call of [() => module.breakOnPurpose(), () => module.version(), () => module.run('bursts')]) {
            try { call(); names.push('fine') } catch (error) { names.push(error.name); names.seed ??= [error.seed, error.calls.at(-1), error.message] } }
            return [names, names.seed]";
        let result = run_with_module(page, code).await?;
        ensure!(result[0] == json!(["BrokenError", "fine", "BrokenError"]), "{result}");
        ensure!(result[1][0].is_number() && result[1][1] == json!("breakOnPurpose"), "{result}");
        ensure!(result[1][2].as_str().is_some_and(|message| message.contains("this was on purpose")), "{result}");
        Ok(())
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn example_page_crashes_the_leader_and_logs_the_election() -> Result<()> {
    with_page_under("module_example", "switchyard/", async |page| {
        page.client.goto(&format!("{}{EXAMPLE}", page.address)).await?;
        wait_for_leader_text(page, "leads term 1.").await?;
        let axe = axe_source()?;
        if let Some(axe) = &axe {
            check_accessibility(page, axe, "the example").await?;
        }
        press(page, "crash").await?;
        wait_for_leader_text(page, "leads term 2.").await?;
        let log: Vec<String> = page
            .evaluate(
                "return [...document.querySelectorAll('li')].map((line) => line.textContent)",
                vec![],
            )
            .await?;
        let granted = log.iter().filter(|line| line.contains(" votes for ")).count();
        ensure!(
            granted >= 6 && log.last().is_some_and(|line| line.contains(" of 5 votes")),
            "{log:?}"
        );
        press(page, "crash").await?;
        press(page, "crash").await?;
        wait_for_leader_text(page, "No leader").await?;
        press(page, "restart").await?;
        wait_for_leader_text(page, "leads term").await
    })
    .await
}

async fn wait_for_leader_text(page: &Page, expected: &str) -> Result<()> {
    let has_text = async || {
        let text: String =
            page.evaluate("return document.querySelector('#leader').textContent", vec![]).await?;
        Ok(text.contains(expected).then_some(()))
    };
    page.wait_for(expected, has_text).await
}

async fn press(page: &Page, id: &str) -> Result<()> {
    page.evaluate(&format!("document.querySelector('#{id}').click()"), vec![]).await
}

/// Returns the folder of the built module.
fn module_folder() -> Result<PathBuf> {
    let folder = site::dist_dir(&workspace_root()?).join(MODULE_FOLDER);
    ensure!(
        folder.join("node.js").is_file(),
        "there is no module to test: `cargo xtask build` makes it"
    );
    Ok(folder)
}

/// Copies `files` of the module to a scratch folder and returns it, so that tests do not modify the
/// site.
fn copy_module_files(name: &str, files: &[&str]) -> Result<PathBuf> {
    let copy = scratch_dir()?.join(name);
    fs::create_dir_all(copy.join("examples"))?;
    for file in files {
        fs::copy(module_folder()?.join(file), copy.join(file))?;
    }
    Ok(copy)
}

/// Runs Node in `folder` and returns its output, or `None` if Node is not installed.
fn run_node(folder: &Path, arguments: &[&str]) -> Result<Option<String>> {
    let Some(node) = report_if_missing("Node", find_on_path("node")) else { return Ok(None) };
    let output = Command::new(node).args(arguments).current_dir(folder).output()?;
    let [stdout, stderr] =
        [output.stdout, output.stderr].map(|text| String::from_utf8_lossy(&text).into_owned());
    ensure!(output.status.success(), "node {}: {stdout}{stderr}", arguments.join(" "));
    Ok(Some(stdout))
}

/// Kleinrock, Queueing Systems I, section 5.7: the mean wait in an M/M/1 FCFS queue is ρ/(1 − ρ)
/// times the mean service time.
#[test]
fn the_example_for_node_sweeps_the_load_under_two_disciplines() -> Result<()> {
    let Some(stdout) = run_node(&module_folder()?, &["examples/node.mjs"])? else { return Ok(()) };
    let rows: Vec<Vec<f64>> = stdout
        .lines()
        .skip(1)
        .map(|line| line.split_whitespace().filter_map(|word| word.parse().ok()).collect())
        .collect();
    ensure!(rows.len() == 5 && rows.iter().all(|row| row.len() == 3), "{stdout}");
    for row in &rows {
        let [load, fcfs, sjf] = row[..] else { unreachable!("each row has three cells") };
        let theory = load / (1.0 - load);
        ensure!(
            (fcfs - theory).abs() < 0.12 * theory && sjf < 0.8 * fcfs,
            "{load}: {fcfs}, {sjf} and {theory} in theory"
        );
    }
    Ok(())
}

/// Node produces the golden fingerprint whether the module finds its wasm file itself or is passed
/// the bytes.
#[test]
#[ignore = "with --all"]
fn node_runs_the_same_with_and_without_its_own_entry() -> Result<()> {
    let expected = fs::read_to_string(workspace_root()?.join("tests/golden/fingerprints.txt"))?;
    let expected = expected
        .lines()
        .find_map(|line| line.strip_prefix("leader-crash "))
        .context("the scenario has a golden fingerprint")?;
    let run = "const { fingerprint, events } = run('leader-crash'); console.log(`${fingerprint} of ${events} events`);";
    let copy = copy_module_files(
        "module-node",
        &["package.json", "node.js", "switchyard.js", "switchyard_bg.wasm"],
    )?;
    for entry in [
        "import init, { run } from 'switchyard'; await init();",
        "import { initSync, run } from './switchyard.js'; import { readFileSync } from 'node:fs'; initSync({ module: readFileSync('switchyard_bg.wasm') });",
    ] {
        fs::write(copy.join("check.mjs"), format!("{entry}\n{run}"))?;
        let Some(stdout) = run_node(&copy, &["check.mjs"])? else { return Ok(()) };
        ensure!(stdout.trim() == expected, "{stdout} instead of {expected}");
    }
    Ok(())
}

/// Installs the packed module into a new project and loads its page from Vite's dev server.
#[tokio::test]
#[ignore = "with --all"]
async fn a_bundlers_dev_server_finds_the_packed_module() -> Result<()> {
    let Some((vite, npm)) = report_if_missing(
        "Vite",
        tools::node_module_path("vite/bin/vite.js")?.zip(find_on_path("npm")),
    ) else {
        return Ok(());
    };
    let project = scratch_dir()?.join("vite");
    if project.is_dir() {
        fs::remove_dir_all(&project)?;
    }
    fs::create_dir_all(&project)?;
    let npm = |arguments: &[&str]| -> Result<()> {
        let output = Command::new(&npm).args(arguments).current_dir(&project).output()?;
        ensure!(
            output.status.success(),
            "npm {}: {}",
            arguments.join(" "),
            String::from_utf8_lossy(&output.stderr)
        );
        Ok(())
    };
    fs::write(project.join("package.json"), "{ \"private\": true, \"type\": \"module\" }")?;
    npm(&["pack", "--silent", &module_folder()?.to_string_lossy()])?;
    let packed =
        fs::read_dir(&project)?.filter_map(|file| file.ok()?.file_name().into_string().ok());
    let packed =
        packed.into_iter().find(|name| name.ends_with(".tgz")).context("npm packs a tarball")?;
    npm(&["install", "--offline", "--no-audit", "--no-fund", &format!("./{packed}")])?;
    let page = "<!doctype html><title>vite</title><link rel=\"icon\" href=\"data:,\"><script type=\"module\" src=\"/main.js\"></script>";
    fs::write(project.join("index.html"), page)?;
    let script = "import init, { run } from 'switchyard'; await init(); document.title = run('leader-crash').fingerprint;";
    fs::write(project.join("main.js"), script)?;

    let port = free_port()?;
    let serve = [
        vite.to_string_lossy().into_owned(),
        "--host=127.0.0.1".to_owned(),
        "--strictPort".to_owned(),
        format!("--port={port}"),
    ];
    let _server = BackgroundProcess::start(Command::new("node").args(serve).current_dir(&project))?;
    with_page_at("module_vite", format!("http://127.0.0.1:{port}/"), async |page| {
        page.wait_for("the dev server", async || Ok(page.client.goto(&page.address).await.ok()))
            .await?;
        let title = async || Ok(page.client.title().await.ok().filter(|title| title.len() == 16));
        let title = page.wait_for("the run", title).await?;
        let expected = fs::read_to_string(workspace_root()?.join("tests/golden/fingerprints.txt"))?;
        ensure!(expected.contains(&format!("leader-crash {title} ")), "{title}");
        // Discard the console errors from before the server started and from its own reloads.
        page.console_problems().await.map(drop)
    })
    .await
}

#[test]
#[ignore = "with --all"]
fn types_fit_the_example_and_everything_that_built_in_scenarios_show() -> Result<()> {
    let Some(compiler) =
        report_if_missing("TypeScript", tools::node_module_path(tools::TYPESCRIPT)?)
    else {
        return Ok(());
    };

    let shapes = workspace_root()?.join("tests/e2e/module/shapes.mjs");
    let entry = module_folder()?.join("node.js");
    let Some(source) =
        run_node(&module_folder()?, &[&shapes.to_string_lossy(), &entry.to_string_lossy()])?
    else {
        return Ok(());
    };
    ensure!(
        source.lines().count() > 900,
        "of so many built-in scenarios more was to be seen: {}",
        source.lines().count()
    );

    let copy = copy_module_files(
        "module-types",
        &["package.json", "switchyard.d.ts", "switchyard.js", "examples/typed.ts"],
    )?;
    fs::write(copy.join("examples/shapes.ts"), source)?;

    let strict = [
        "--strict",
        "--noEmit",
        "--target",
        "es2022",
        "--module",
        "nodenext",
        "examples/typed.ts",
        "examples/shapes.ts",
    ];
    let compiler = compiler.to_string_lossy();
    run_node(&copy, &[&[&*compiler], &strict[..]].concat())?;
    Ok(())
}

/// Changes to the module's API must be reviewed. `BLESS=1` rewrites `tests/golden/module.d.ts`.
#[test]
fn module_api_matches_the_golden_declarations() -> Result<()> {
    let declared = fs::read_to_string(module_folder()?.join("switchyard.d.ts"))?;
    let types = fs::read_to_string(workspace_root()?.join("web/programs/module/types.d.ts"))?;
    // Ignore indentation, which wasm-bindgen changes.
    let [lines, types] =
        [&declared, &types].map(|text| text.lines().map(str::trim).collect::<Vec<_>>());
    let types_start = lines.windows(types.len()).position(|window| window == types);
    let types_start =
        types_start.context("the types are not those of web/programs/module/types.d.ts")?;
    let is_outside_types =
        |number: &usize| !(types_start..types_start + types.len()).contains(number);
    let calls: String = declared
        .lines()
        .enumerate()
        .filter(|(number, _)| is_outside_types(number))
        .map(|(_, line)| format!("{line}\n"))
        .collect();
    ensure!(!calls.contains(": any"), "something is of no type");
    let golden = workspace_root()?.join("tests/golden/module.d.ts");
    if std::env::var_os("BLESS").is_some() {
        fs::write(&golden, &calls)?;
    }
    let expected = fs::read_to_string(&golden)?;
    let differs = calls.lines().zip(expected.lines()).find(|(calls, expected)| calls != expected);
    ensure!(calls == expected, "another declaration than in {}: {differs:?}", golden.display());
    Ok(())
}
