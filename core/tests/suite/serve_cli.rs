//! Tests of `switchyard serve` over HTTP. It serves the static site, and optionally a file or a
//! store (a folder of recorded test runs).

#![cfg(all(unix, feature = "cli"))]

use serde_json::{Value, json};
use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use switchyard_history::Holds;
use switchyard_history::workload::{Edn, results_edn};

const PROGRAM: &str = env!("CARGO_BIN_EXE_switchyard");

/// Creates a fresh folder with a minimal site and the given `files`. Each file contains its own
/// path.
fn folder_with_site(test: &str, files: &[&str]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("serve").join(test);
    let _ = fs::remove_dir_all(&folder);
    for name in files.iter().chain(&["site/play/index.html"]) {
        fs::create_dir_all(folder.join(name).parent().unwrap()).unwrap();
        fs::write(folder.join(name), name).unwrap();
    }
    folder
}

fn command(program: impl AsRef<Path>, folder: &Path, args: &[&str]) -> Command {
    let mut command = Command::new(program.as_ref());
    command
        .current_dir(folder)
        .env_remove("SWITCHYARD_SITE_DIR")
        .args(["serve", "--no-open"])
        .args(args);
    command
}

/// Asserts that `command` fails without starting to serve, and returns its standard error.
fn expect_startup_error(mut command: Command) -> String {
    let child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut served = ServerProcess { child, host: String::new(), page: String::new() };
    assert_eq!(served.first_line(), "");
    assert_eq!(served.child.wait().unwrap().code(), Some(1));
    std::io::read_to_string(served.child.stderr.take().unwrap()).unwrap()
}

struct ServerProcess {
    child: Child,
    host: String,
    /// The part of the printed URL after the host and its slash.
    page: String,
}

impl ServerProcess {
    fn start(folder: &Path, args: &[&str]) -> Self {
        Self::from_command(command(PROGRAM, folder, &[&["--site", "site"], args].concat()))
    }

    fn from_command(mut command: Command) -> Self {
        let child = command
            .args(["--port", "0"])
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let mut served = Self { child, host: String::new(), page: String::new() };
        let line = served.first_line();
        let (host, page) =
            line.trim().strip_prefix("http://").expect("an address").split_once('/').unwrap();
        served.host = host.to_owned();
        served.page = page.to_owned();
        served
    }

    fn first_line(&mut self) -> String {
        BufReader::new(self.child.stdout.take().unwrap())
            .lines()
            .next()
            .map(Result::unwrap)
            .unwrap_or_default()
    }

    /// Sends `request` with the given `Host` header, and returns the response's status, headers and
    /// body.
    fn request(&self, request: &str, host: &str) -> (u16, String, String) {
        let mut stream = TcpStream::connect(&self.host).unwrap();
        stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
        stream
            .write_all(
                format!("{request} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n")
                    .as_bytes(),
            )
            .unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        let (head, body) = response.split_once("\r\n\r\n").unwrap();
        // The status code follows `HTTP/1.1 `.
        (head[9..12].parse().unwrap(), head.to_owned(), body.to_owned())
    }

    /// Returns the body served at `path`, or `None` for a 404.
    fn get(&self, path: &str) -> Option<String> {
        let (status, _, body) = self.request(&format!("GET {path}"), &self.host);
        assert!([200, 404].contains(&status), "{path}: {status}");
        (status == 200).then_some(body)
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[test]
fn the_site_is_served_as_a_static_host_does_it() {
    let served = ServerProcess::start(&folder_with_site("site", &["site/a b.wasm"]), &[]);
    let _idle: Vec<_> = (0..40).map(|_| TcpStream::connect(&served.host).unwrap()).collect();
    assert_eq!(served.get("/play/?exercise=x").unwrap(), "site/play/index.html");
    let (status, head, body) = served.request("HEAD /a%20b.wasm", "localhost:9");
    assert_eq!(status, 200);
    assert_eq!(&*body, "");
    assert!(head.contains("application/wasm"));
    assert!(head.contains("Content-Length: 13"));
    assert!(head.contains("Origin: *"));
    assert!(served.request("GET //play?x", "localhost").1.contains("Location: /play/?x"));
    assert!(served.get("/sw.js").unwrap().contains("unregister"));
    assert_eq!(served.request("PUT /play/", "localhost").0, 405);
}

#[test]
fn text_is_compressed_for_a_client_that_accepts_it() {
    let served = ServerProcess::start(&folder_with_site("gzip", &["site/a.webp"]), &[]);
    let is_compressed = |path: &str, host_and_headers: &str| {
        let (_, head, _) = served.request(&format!("HEAD {path}"), host_and_headers);
        head.contains("Content-Encoding: gzip")
    };
    let accepting = "localhost\r\nAccept-Encoding: br, gzip";
    assert!(is_compressed("/play/", accepting));
    assert!(!is_compressed("/play/", "localhost"));
    assert!(!is_compressed("/a.webp", accepting));
}

#[test]
fn nothing_else_of_the_disk_is_served() {
    let folder = folder_with_site("disk", &["secret", "mine.yaml", "site/plain"]);
    for (name, to) in [("out", "../secret"), ("up", ".."), ("plain.gz", "../secret")] {
        symlink(to, folder.join("site").join(name)).unwrap();
    }
    let served = ServerProcess::start(&folder, &["mine.yaml"]);
    let absolute = format!("/{}/secret", folder.display());
    let paths = [
        "/../secret",
        "/%2e%2e%2fsecret",
        "/..\\secret",
        "/out",
        "/up/secret",
        "/secret",
        "/open/1",
        &absolute,
    ];
    assert_eq!(paths.map(|path| served.get(path)), [const { None }; 8]);
    assert_eq!(served.get("/plain").unwrap(), "site/plain");
}

#[test]
fn a_foreign_page_can_read_no_file_that_is_opened() {
    let served = ServerProcess::start(&folder_with_site("foreign", &["mine.yaml"]), &["mine.yaml"]);
    for request in ["GET /open/0", "GET /open.json"] {
        assert_eq!(served.request(request, "example.org").0, 403);
        let (status, head, _) = served.request(request, &served.host);
        assert!(status == 200, "{head}");
        assert!(!head.contains("Access-Control"), "{head}");
    }
}

#[test]
fn a_name_or_a_link_is_opened_by_its_address() {
    let folder = folder_with_site("names", &["leader-crash/notes"]);
    let experiment = switchyard::lab::builtins().next().unwrap().name;
    let cases = [
        ("leader-crash", "play/#leader-crash"),
        (experiment, &format!("lab/#{experiment}")),
        ("https://example.org/x/play/?exercise=turns#v1.3.abc", "play/?exercise=turns#v1.3.abc"),
        ("https://example.org/x/lab/?view=messages#lock", "lab/?view=messages#lock"),
    ];
    for (source, page) in cases {
        assert_eq!(ServerProcess::start(&folder, &[source]).page, page);
    }
}

#[test]
fn a_database_comes_with_its_log_and_the_latest_run_follows_its_link() {
    let folder = folder_with_site(
        "files",
        &["a.db", "a.db-wal", "store/echo/1/recording.json", "store/echo/2/recording.json"],
    );
    let served = ServerProcess::start(&folder, &["a.db"]);
    assert!(served.get(&format!("/{}", served.page)).unwrap().contains("open.js"));
    let bodies = ["/open.json", "/open/0", "/open/1"].map(|path| served.get(path).unwrap());
    assert_eq!(bodies, [r#"["a.db","a.db-wal"]"#, "a.db", "a.db-wal"]);

    let latest = folder.join("store/latest");
    symlink("echo/1", &latest).unwrap();
    let served = ServerProcess::start(&folder, &["store/latest"]);
    assert_eq!(served.get("/open/0").unwrap(), "store/echo/1/recording.json");
    fs::remove_file(&latest).and_then(|()| symlink("echo/2", &latest)).unwrap();
    assert_eq!(served.get("/open/0").unwrap(), "store/echo/2/recording.json");
}

#[test]
fn a_store_lists_its_finished_runs_with_their_verdicts_from_the_newest() {
    let runs = ["kafka/1", "echo/2", "echo/2-2", "echo/2-10", "g-set/3"];
    let recordings = runs.map(|run| format!("store/{run}/recording.json"));
    let logs = [
        "store/kafka/1/node-logs/n10.log",
        "store/kafka/1/node-logs/n2.log",
        "store/echo/4/node-logs/n0.log",
    ];
    let folder = folder_with_site(
        "store",
        &[&recordings.each_ref().map(String::as_str)[..], &logs].concat(),
    );
    symlink("g-set/3", folder.join("store/latest")).unwrap();
    let served = ServerProcess::start(&folder, &["store"]);

    // Each run's verdict under Maelstrom's rules, and under the strict ones.
    let verdicts =
        [(Holds::Yes, Holds::Yes), (Holds::Yes, Holds::No), (Holds::Unknown, Holds::Unknown)];
    for (run, (valid, strict)) in runs.iter().zip(verdicts) {
        let edn = |holds| {
            if holds == Holds::Unknown {
                Edn::keyword("unknown")
            } else {
                (holds == Holds::Yes).into()
            }
        };
        let part = Edn::map([("valid?", false.into()), ("lost", Edn::list(0..50_u32))]);
        let results =
            Edn::map([("workload", part), ("strict-valid?", edn(strict)), ("valid?", edn(valid))]);
        fs::write(folder.join("store").join(run).join("results.edn"), results_edn(&results))
            .unwrap();
    }

    assert!(served.get(&format!("/{}", served.page)).unwrap().contains("store.js"));
    let table: Value = serde_json::from_str(&served.get("/store.json").unwrap()).unwrap();
    let row = |run: &Value| json!([run["workload"], run["name"], run["valid"], run["strict"]]);
    let expected = [
        json!(["g-set", "3", null, null]),
        json!(["echo", "2-10", null, null]),
        json!(["echo", "2-2", "unknown", "unknown"]),
        json!(["echo", "2", "true", "false"]),
        json!(["kafka", "1", "true", "true"]),
    ];
    assert_eq!(table["runs"].as_array().unwrap().iter().map(row).collect::<Vec<_>>(), expected);
    assert_eq!(table["runs"][4]["files"], json!(["results.edn"]));
    assert_eq!(table["runs"][4]["logs"], json!(["n2.log", "n10.log"]));

    assert!(served.get("/store/echo/2/open.html").unwrap().contains("\"/open.js\""));
    assert!(served.get("/open.js").unwrap().contains("handover.js"));
    assert_eq!(served.get("/store/echo/2/open/0").unwrap(), "store/echo/2/recording.json");
}

#[test]
fn a_store_sends_only_the_files_of_its_runs_and_none_that_a_browser_runs() {
    let run = ["recording.json", "messages.svg", "node-logs/n0.html", "notes"]
        .map(|name| format!("store/echo/1/{name}"));
    let others =
        ["secret", "store/echo/notes", "store/echo/2/recording.json", "other/1/recording.json"];
    let folder =
        folder_with_site("untrusted", &[&run.each_ref().map(String::as_str)[..], &others].concat());
    let links = [
        ("echo/1/jepsen.log", "secret"),
        ("echo/1/node-logs/n1.log", "secret"),
        ("echo/2/node-logs", ""),
        ("echo/3", "other/1"),
        ("kafka", "other"),
    ];
    for (name, to) in links {
        symlink(folder.join(to), folder.join("store").join(name)).unwrap();
    }
    let served = ServerProcess::start(&folder, &["store"]);

    let paths = [
        "1/notes",
        "1/jepsen.log",
        "1/node-logs/n1.log",
        "2/node-logs/secret",
        "3/open/0",
        "notes",
        "1/../notes",
    ];
    assert_eq!(paths.map(|path| served.get(&format!("/store/echo/{path}"))), [const { None }; 7]);
    assert_eq!(served.get("/store/kafka/1/open/0"), None);

    for (file, media_type) in
        [("messages.svg", "image/svg+xml"), ("node-logs/n0.html", "text/plain")]
    {
        let (_, head, body) = served.request(&format!("GET /store/echo/1/{file}"), &served.host);
        assert_eq!(body, format!("store/echo/1/{file}"));
        assert!(head.contains(media_type), "{head}");
        assert!(head.contains("sandbox"), "{head}");
        assert!(!head.contains("Access-Control"), "{head}");
    }
}

#[test]
fn the_site_is_found_where_the_archive_and_the_wheel_have_it() {
    let folder = folder_with_site(
        "beside",
        &["env/bin/python", "env/share/switchyard/site/play/index.html", "alone/README"],
    );
    for path in ["switchyard", "env/bin/switchyard", "alone/switchyard"] {
        fs::hard_link(PROGRAM, folder.join(path)).unwrap();
    }
    symlink("../env/bin/switchyard", folder.join("alone/linked")).unwrap();
    let call = |program: &str| command(folder.join(program), &folder.join("alone"), &[]);
    assert_eq!(
        ServerProcess::from_command(call("switchyard")).get("/play/").unwrap(),
        "site/play/index.html"
    );
    assert_eq!(
        ServerProcess::from_command(call("alone/linked")).get("/play/").unwrap(),
        "env/share/switchyard/site/play/index.html"
    );
    assert!(
        expect_startup_error(call("alone/switchyard")).contains("`cargo xtask build` writes it")
    );
    let mut with_site_variable = call("alone/switchyard");
    with_site_variable.env("SWITCHYARD_SITE_DIR", "../site");
    assert_eq!(
        ServerProcess::from_command(with_site_variable).get("/play/").unwrap(),
        "site/play/index.html"
    );
}

#[test]
fn serve_errors_name_their_cause() {
    let folder = folder_with_site("refused", &["empty/notes"]);
    let served = ServerProcess::start(&folder, &[]);
    let cases: [(&[&str], &str); 4] = [
        (&["--site", "empty"], "empty is not the site"),
        (&["--site", "site", "empty"], "empty is neither a file nor a store"),
        (&["--site", "site", "leader-crsh"], "leader-crash"),
        (&["--site", "site", "--port", served.host.split_once(':').unwrap().1], "is busy"),
    ];
    for (args, expected) in cases {
        let stderr = expect_startup_error(command(PROGRAM, &folder, args));
        assert!(stderr.contains(expected), "{stderr}");
    }
}
