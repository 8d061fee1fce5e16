//! Serves the latest metrics over HTTP, and paces the simulation by the wall clock.
//!
//! The server answers one request per connection, and serves the same text to anyone who can reach
//! the address.

use super::{Options, SCRAPE_INTERVAL};
use crate::output;
use crate::wall_clock::Stopwatch;
use anyhow::{Context as _, Result};
use std::io::{self, BufRead as _, BufReader, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;
use switchyard_api::clock::Time;

/// The real time between two samples, in microseconds.
const SAMPLE_INTERVAL_MICROS: f64 = 50_000.0;
/// The number of connections served concurrently.
const SERVER_THREADS: usize = 4;
/// The maximum time that a connection may be idle.
const READ_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum length of a request.
const REQUEST_BYTES_MAX: u64 = 16_384;

pub struct MetricsServer {
    latest: Arc<Mutex<String>>,
    clock: Stopwatch,
    /// Simulated seconds per real second.
    speed: f64,
    /// The time to keep serving after the run ends, so that the final values can be scraped.
    linger: Duration,
    sample_count: u64,
}

impl MetricsServer {
    pub fn serve(address: SocketAddr, options: &Options, initial_text: String) -> Result<Self> {
        let listener = TcpListener::bind(address)
            .with_context(|| format!("--metrics: {address} cannot be used"))?;
        let latest = Arc::new(Mutex::new(initial_text));
        for _ in 0..SERVER_THREADS {
            let listener = listener.try_clone()?;
            let latest = Arc::clone(&latest);
            thread::Builder::new().spawn(move || {
                for stream in listener.incoming().flatten() {
                    // Ignore errors, because the scraper reports failed scrapes itself.
                    let _ = answer(&stream, &latest);
                }
            })?;
        }
        let address = listener.local_addr()?;
        output::eprint_line(format_args!("serving http://{address}/metrics"));
        output::eprint_line(format_args!(
            "for prometheus.yml: scrape_configs: [{{job_name: switchyard, scrape_interval: {SCRAPE_INTERVAL}, \
             static_configs: [{{targets: ['{address}']}}]}}]"
        ));
        let linger = Duration::from_micros(options.linger.0);
        Ok(Self {
            latest,
            clock: Stopwatch::start(),
            speed: options.speed,
            linger,
            sample_count: 0,
        })
    }

    pub fn next_sample_time(&self) -> Time {
        Time((self.sample_count as f64 * SAMPLE_INTERVAL_MICROS * self.speed) as u64)
    }

    /// Sleeps until real time, scaled by the speed, reaches the simulated time `at`.
    pub fn wait_for(&self, at: Time) {
        thread::sleep(
            Duration::from_secs_f64(at.as_secs_f64() / self.speed)
                .saturating_sub(self.clock.elapsed()),
        );
    }

    pub fn publish(&mut self, text: String) {
        *self.latest.lock().unwrap_or_else(PoisonError::into_inner) = text;
        self.sample_count += 1;
    }

    pub fn linger(&self) {
        thread::sleep(self.linger);
    }
}

fn answer(mut stream: &TcpStream, latest: &Mutex<String>) -> io::Result<()> {
    stream.set_read_timeout(Some(READ_TIMEOUT))?;
    stream.set_write_timeout(Some(READ_TIMEOUT))?;
    let mut lines = BufReader::new(stream.take(REQUEST_BYTES_MAX)).lines();
    let request = lines.next().transpose()?.unwrap_or_default();
    // A connection that is closed with headers unread is reset, and the answer may be lost.
    while lines.next().transpose()?.is_some_and(|header| !header.is_empty()) {}
    let (status, body) = match request.split([' ', '?']).take(2).collect::<Vec<_>>()[..] {
        ["GET", "/metrics"] => {
            ("200 OK", latest.lock().unwrap_or_else(PoisonError::into_inner).clone())
        }
        _ => ("404 Not Found", "There is only GET /metrics.\n".to_owned()),
    };
    let headers = "Content-Type: text/plain; version=0.0.4; charset=utf-8\r\nConnection: close";
    stream.write_all(
        format!("HTTP/1.1 {status}\r\n{headers}\r\nContent-Length: {}\r\n\r\n{body}", body.len())
            .as_bytes(),
    )
}
