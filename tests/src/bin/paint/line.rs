//! A TCP proxy that simulates a slow network link. The browser's own throttling would not apply to
//! its service worker. Like that throttling, the proxy leaves out packet headers, slow start and the
//! handshakes of TCP and TLS.

use anyhow::Result;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

/// The maximum number of bytes of one response that are sent before another connection gets a turn.
const PACKET_BYTES: usize = 4_096;
/// The longest pause that the link makes up for. A longer one is idle time, whose bandwidth is lost.
const CATCH_UP_MAX: Duration = Duration::from_millis(2);

/// A network link whose bandwidth all connections share.
#[derive(Clone, Copy)]
pub struct SlowLink {
    pub megabits_per_second: f64,
    /// The delay added once per request, as on a keep-alive connection.
    pub round_trip: Duration,
}

impl SlowLink {
    /// Starts a proxy for `server` that runs until the program ends, and returns its URL.
    pub fn start_proxy(self, server: SocketAddr) -> Result<String> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = format!("http://{}/", listener.local_addr()?);
        let free_at = Arc::new(Mutex::new(Instant::now()));
        thread::spawn(move || {
            for browser in listener.incoming().flatten() {
                let free_at = Arc::clone(&free_at);
                thread::spawn(move || self.forward(browser, server, &free_at));
            }
        });
        Ok(address)
    }

    /// Forwards one connection. `free_at` is the time when the link will have sent all queued data.
    fn forward(
        self,
        mut browser: TcpStream,
        server: SocketAddr,
        free_at: &Mutex<Instant>,
    ) -> io::Result<()> {
        let mut packet = [0; PACKET_BYTES];
        let mut server = TcpStream::connect(server)?;
        let from_browser = browser.try_clone()?;
        let to_server = server.try_clone()?;
        browser.set_nodelay(true)?;
        thread::spawn(move || self.forward_requests(from_browser, to_server));
        while let length @ 1.. = server.read(&mut packet)? {
            let mut free_at = free_at.lock().expect("no thread panics while it holds the lock");
            // Count from the previous packet's due time, so that late wake-ups do not add up. A
            // byte is 8e-6 megabits.
            let due_at = (*free_at).max(Instant::now() - CATCH_UP_MAX)
                + Duration::from_secs_f64(8e-6 * length as f64 / self.megabits_per_second);
            *free_at = due_at;
            drop(free_at);
            thread::sleep(due_at.saturating_duration_since(Instant::now()));
            browser.write_all(&packet[..length])?;
        }
        browser.shutdown(Shutdown::Both)
    }

    fn forward_requests(self, mut browser: TcpStream, mut server: TcpStream) -> io::Result<()> {
        let mut packet = [0; PACKET_BYTES];
        while let Ok(length @ 1..) = browser.read(&mut packet) {
            thread::sleep(self.round_trip);
            server.write_all(&packet[..length])?;
        }
        server.shutdown(Shutdown::Both)
    }
}
