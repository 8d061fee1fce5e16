//! A node's process: a process group of its own, with 3 pipes that never block the host and whose buffers have bounds.

#![allow(unsafe_code)] // the standard library has no `poll`, and no signals

use super::log::NodeLog;
use crate::cli::output::signal::{ProcessGroup, supervise};
use std::collections::VecDeque;
use std::io::{self, Read, Write as _};
use std::os::fd::AsRawFd;
use std::os::unix::process::CommandExt as _;
use std::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command, Stdio};
use std::time::Duration;

/// The longest line that a node may print, and the most that it may leave unread.
const LINE_MAX: usize = 4_000_000;
const UNREAD_MAX: usize = 32_000_000;
/// The most bytes that are read from a pipe at a time: all that it holds, on Linux.
const CHUNK: usize = 65_536;

pub struct Process {
    child: Child,
    group: ProcessGroup,
    stdin: ChildStdin,
    /// None after its end.
    stdout: Option<ChildStdout>,
    stderr: Option<ChildStderr>,
    unwritten: VecDeque<u8>,
    /// The beginning of the line that it is printing.
    partial: Vec<u8>,
    /// What it has printed, and nobody has taken yet.
    pub lines: VecDeque<String>,
}

impl Process {
    pub fn start(mut command: Command) -> io::Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).process_group(0);
        // This ends the node even when the host is killed without a chance to do so.
        #[cfg(target_os = "linux")]
        // SAFETY: `prctl` is a plain system call, and so may be called between `fork` and `exec`.
        unsafe {
            command.pre_exec(|| {
                libc::prctl(libc::PR_SET_PDEATHSIG, libc::SIGKILL as libc::c_ulong);
                Ok(())
            });
        }
        supervise();
        let mut child = command.spawn()?;
        let group = ProcessGroup::of(child.id());
        let stdin = child.stdin.take().expect("it is piped");
        let stdout = child.stdout.take();
        let stderr = child.stderr.take();
        let (unwritten, partial, lines) = Default::default();
        let process = Self { child, group, stdin, stdout, stderr, unwritten, partial, lines };
        for descriptor in process.descriptors() {
            // SAFETY: the descriptor is open, and this call takes no pointer.
            unsafe { libc::fcntl(descriptor, libc::F_SETFL, libc::O_NONBLOCK) };
        }
        Ok(process)
    }

    fn descriptors(&self) -> [i32; 3] {
        let stdout = self.stdout.as_ref();
        let stderr = self.stderr.as_ref();
        [self.stdin.as_raw_fd(), stdout.map_or(-1, AsRawFd::as_raw_fd), stderr.map_or(-1, AsRawFd::as_raw_fd)]
    }

    /// Queues the parts of a line, and writes as much as the pipe takes.
    pub fn write(&mut self, parts: &[&str]) -> Result<(), String> {
        parts.iter().chain(&["\n"]).for_each(|part| self.unwritten.extend(part.as_bytes()));
        self.flush();
        if self.unwritten.len() > UNREAD_MAX {
            Err(format!("has left more than {} MB of its input unread", UNREAD_MAX / 1_000_000))
        } else {
            Ok(())
        }
    }

    fn flush(&mut self) {
        while !self.unwritten.is_empty() {
            match self.stdin.write(self.unwritten.as_slices().0) {
                Ok(length) => drop(self.unwritten.drain(..length)),
                // The end of its output tells that a node is gone, and comes after its last lines.
                Err(error) if error.kind() == io::ErrorKind::BrokenPipe => self.unwritten.clear(),
                Err(_) => return,
            }
        }
    }

    /// Moves what the pipes that [`poll`] found ready hold or take.
    pub fn exchange(&mut self, [stdin, stdout, stderr]: [bool; 3], log: &mut NodeLog) -> Result<(), String> {
        if stdin {
            self.flush();
        }
        if stderr {
            read(&mut self.stderr, |bytes| log.write(bytes));
        }
        if stdout {
            read(&mut self.stdout, |bytes| {
                for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
                    self.partial.extend(piece);
                    if self.partial.pop_if(|last| *last == b'\n').is_some() {
                        self.lines.push_back(String::from_utf8_lossy(&self.partial).into_owned());
                        self.partial.clear();
                    }
                }
            });
        }
        if self.partial.len() > LINE_MAX {
            Err(format!("printed more than {} MB without ending the line", LINE_MAX / 1_000_000))
        } else {
            Ok(())
        }
    }

    /// What it has printed since its last line.
    pub fn unfinished_line(&self) -> Option<String> {
        (!self.partial.is_empty()).then(|| String::from_utf8_lossy(&self.partial).into_owned())
    }

    /// True when its output has ended, and all its lines are taken.
    pub fn is_output_drained(&self) -> bool {
        self.stdout.is_none() && self.lines.is_empty()
    }

    /// How it has ended, in words; none while it runs.
    pub fn exit_status(&mut self) -> Option<String> {
        let status = self.child.try_wait().ok()??;
        Some(status.code().map_or(format!("was ended by {status}"), |code| format!("exited with status {code}")))
    }

    /// Why its output has ended. A process closes that a moment before it can be waited for.
    pub fn wait_for_exit(&mut self) -> String {
        for _ in 0..2_000 {
            if let Some(exit) = self.exit_status() {
                return exit;
            }
            std::thread::sleep(Duration::from_millis(1));
        }
        "closed its standard output".to_owned()
    }

    pub fn id(&self) -> u32 {
        self.child.id()
    }

    pub fn signal(&self, signal: libc::c_int) {
        self.group.signal(signal);
    }

    /// Kills it, and takes the rest of its log.
    pub fn stop(mut self, log: &mut NodeLog) {
        self.signal(libc::SIGKILL);
        read(&mut self.stderr, |bytes| log.write(bytes));
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // It may have left its group. Neither call fails but for a process that is gone already.
        let _ = (self.child.kill(), self.child.wait());
    }
}

/// Reads once, and closes a pipe that has ended.
fn read(pipe: &mut Option<impl Read>, take: impl FnOnce(&[u8])) {
    thread_local!(static BUFFER: std::cell::RefCell<Vec<u8>> = vec![0; CHUNK].into());
    BUFFER.with_borrow_mut(|buffer| match pipe.as_mut().map(|pipe| pipe.read(buffer)) {
        Some(Ok(length @ 1..)) => take(&buffer[..length]),
        Some(Err(error)) if matches!(error.kind(), io::ErrorKind::WouldBlock | io::ErrorKind::Interrupted) => {}
        _ => *pipe = None,
    });
}

/// Waits until a pipe of one of the processes is ready, and says for each which of its 3 are.
pub fn poll<'p>(processes: impl Iterator<Item = &'p Process>, timeout: Duration) -> Vec<[bool; 3]> {
    let watched = processes.flat_map(|process| {
        let [stdin, stdout, stderr] = process.descriptors();
        let stdin = if process.unwritten.is_empty() { -1 } else { stdin };
        [(stdin, libc::POLLOUT), (stdout, libc::POLLIN), (stderr, libc::POLLIN)]
    });
    let mut watched: Vec<_> = watched.map(|(fd, events)| libc::pollfd { fd, events, revents: 0 }).collect();
    // `poll` counts whole milliseconds.
    let milliseconds = timeout.as_millis().min(1_000) as i32;
    if milliseconds == 0 && !timeout.is_zero() {
        std::thread::sleep(timeout.min(Duration::from_micros(100)));
    }
    // SAFETY: the pointer and the length are those of one vector. After an error no pipe is marked, and the caller asks again.
    unsafe { libc::poll(watched.as_mut_ptr(), watched.len() as libc::nfds_t, milliseconds) };
    watched.chunks(3).map(|three| [0, 1, 2].map(|pipe| three[pipe].revents != 0)).collect()
}
