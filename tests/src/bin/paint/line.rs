//! A slow line before a server. The browser's own throttling would leave its service worker out.

use anyhow::Result;
use std::io::{self, Read as _, Write as _};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

/// So much of one answer is sent before another has its turn.
const PACKET: usize = 4_096;

/// What all connections share.
#[derive(Clone, Copy)]
pub struct Line {
    pub megabits: f64,
    /// Passes once for each request, as on a connection that is kept open.
    pub round_trip: Duration,
}

impl Line {
    /// Listens until the program ends, and returns the address.
    pub fn before(self, server: SocketAddr) -> Result<String> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = format!("http://{}/", listener.local_addr()?);
        let free = Arc::new(Mutex::new(Instant::now()));
        thread::spawn(move || {
            for browser in listener.incoming().flatten() {
                let free = Arc::clone(&free);
                thread::spawn(move || self.carry(browser, server, &free));
            }
        });
        Ok(address)
    }

    /// `free` is when the line will have sent all that it has taken.
    fn carry(self, mut browser: TcpStream, server: SocketAddr, free: &Mutex<Instant>) -> io::Result<()> {
        let mut packet = [0; PACKET];
        let mut server = TcpStream::connect(server)?;
        let asking = browser.try_clone()?;
        let asked = server.try_clone()?;
        browser.set_nodelay(true)?;
        thread::spawn(move || self.carry_requests(asking, asked));
        let mut sent = Instant::now();
        while let length @ 1.. = server.read(&mut packet)? {
            let mut free = free.lock().expect("no holder panics");
            // From when the last packet was due, so that late wake-ups do not add up.
            sent = sent.max(*free) + Duration::from_secs_f64(8e-6 * length as f64 / self.megabits);
            *free = sent;
            drop(free);
            thread::sleep(sent.saturating_duration_since(Instant::now()));
            browser.write_all(&packet[..length])?;
        }
        browser.shutdown(Shutdown::Both)
    }

    fn carry_requests(self, mut browser: TcpStream, mut server: TcpStream) -> io::Result<()> {
        let mut packet = [0; PACKET];
        while let Ok(length @ 1..) = browser.read(&mut packet) {
            thread::sleep(self.round_trip);
            server.write_all(&packet[..length])?;
        }
        server.shutdown(Shutdown::Both)
    }
}
