//! Removes the temporary file of an output, and kills child processes, when the program is interrupted, terminated or hung up on.

#![allow(unsafe_code)] // the standard library has no signals

use std::ffi::{CString, OsStr, c_char, c_int};
use std::ptr;
use std::sync::atomic::{AtomicI32, AtomicPtr, Ordering::SeqCst};

/// Null, or a path that is never freed: a handler may read it at any moment.
static FILE: AtomicPtr<c_char> = AtomicPtr::new(ptr::null_mut());

/// The process groups that must not outlive the program; 0 marks a free place. 2 runs of 100 nodes need 200 places.
static GROUPS: [AtomicI32; 4_096] = [const { AtomicI32::new(0) }; _];

/// A process group, which is killed when this is dropped or the program ends.
pub struct Group {
    id: i32,
    /// None when the table is full: then only dropping kills it.
    place: Option<&'static AtomicI32>,
}

impl Group {
    /// The group that a child process leads.
    pub fn of(leader: u32) -> Self {
        handle_signals();
        let id = leader.cast_signed();
        Self { id, place: GROUPS.iter().find(|place| place.compare_exchange(0, id, SeqCst, SeqCst).is_ok()) }
    }

    pub fn signal(&self, signal: c_int) {
        // SAFETY: the call takes no pointer.
        unsafe { libc::killpg(self.id, signal) };
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        self.signal(libc::SIGKILL);
        self.place.inspect(|place| place.store(0, SeqCst));
    }
}

/// Async-signal-safe.
pub fn kill_groups() {
    for id in GROUPS.iter().map(|place| place.load(SeqCst)).filter(|id| *id > 0) {
        // SAFETY: the call takes no pointer.
        unsafe { libc::kill(-id, libc::SIGKILL) };
    }
}

/// It takes the place of the file that was named before.
pub fn remove_on_signal(file: &OsStr) {
    let Ok(file) = CString::new(file.as_encoded_bytes()) else { return };
    FILE.store(file.into_raw(), SeqCst);
    handle_signals();
}

/// A signal that is ignored, as under `nohup`, stays so.
fn handle_signals() {
    for signal in [libc::SIGINT, libc::SIGTERM, libc::SIGHUP, libc::SIGQUIT] {
        // SAFETY: a `sigaction` of zeros is valid, and without a new action the first call only reads. `end` calls nothing but
        // async-signal-safe functions.
        unsafe {
            let mut old: libc::sigaction = std::mem::zeroed();
            if libc::sigaction(signal, ptr::null(), &raw mut old) == 0 && old.sa_sigaction == libc::SIG_DFL {
                libc::signal(signal, end as extern "C" fn(c_int) as libc::sighandler_t);
            }
        }
    }
}

/// Ends the program by the same signal, so that a shell's loop ends too.
extern "C" fn end(signal: c_int) {
    kill_groups();
    let file = FILE.load(SeqCst);
    // SAFETY: a path in `FILE` is never freed, and `sigemptyset` initialises the set.
    unsafe {
        if !file.is_null() {
            libc::unlink(file);
        }
        let mut blocked = std::mem::zeroed();
        libc::sigemptyset(&raw mut blocked);
        libc::pthread_sigmask(libc::SIG_SETMASK, &raw const blocked, ptr::null_mut());
        libc::signal(signal, libc::SIG_DFL);
        libc::raise(signal);
        // The first process of a container outlives a signal for which it has no handler.
        libc::_exit(128 + signal);
    }
}
