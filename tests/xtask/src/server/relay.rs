//! A TCP relay in front of a server, whose connections can be cut. The HTTP library leaves a
//! browser's connections open when its server ends, so a request on one would hang, whereas the
//! offline tests need it to fail.

use std::{
    io,
    net::{Ipv4Addr, Shutdown, TcpStream},
    sync::{Arc, Mutex, Weak},
    thread,
};

use anyhow::Result;
use switchyard_serve::listen;

/// The browsers' connections, or `None` once the relay is dropped.
type Connections = Mutex<Option<Vec<Weak<TcpStream>>>>;

/// A TCP relay. Dropping it closes its port and every connection.
pub struct Relay {
    pub port: u16,
    connections: Arc<Connections>,
}

impl Relay {
    /// Starts forwarding connections from `port` to the local `server_port`.
    pub fn start(port: u16, server_port: u16) -> Result<Self> {
        let listener = listen(port)?;
        let connections = Arc::new(Mutex::new(Some(Vec::new())));
        let relay =
            Self { port: listener.local_addr()?.port(), connections: Arc::clone(&connections) };
        thread::spawn(move || {
            for browser in listener.incoming().flatten().map(Arc::new) {
                let Some(open) = &mut *connections.lock().expect("no holder panics") else { break };
                let Ok(server) =
                    TcpStream::connect((Ipv4Addr::LOCALHOST, server_port)).map(Arc::new)
                else {
                    break;
                };
                open.retain(|connection| connection.strong_count() > 0);
                open.push(Arc::downgrade(&browser));
                forward(Arc::clone(&browser), Arc::clone(&server));
                forward(server, browser);
            }
        });
        Ok(relay)
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        let open = self.connections.lock().expect("no holder panics").take();
        for connection in open.iter().flatten().filter_map(Weak::upgrade) {
            let _ = connection.shutdown(Shutdown::Both);
        }
        // Wakes the listening thread, which then ends.
        let _ = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port));
    }
}

/// Copies bytes on a new thread until either side disconnects, which is not an error.
fn forward(from: Arc<TcpStream>, to: Arc<TcpStream>) {
    thread::spawn(move || {
        let _ = to.set_nodelay(true).and_then(|()| io::copy(&mut &*from, &mut &*to));
        let _ = to.shutdown(Shutdown::Both);
    });
}
