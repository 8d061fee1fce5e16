//! Removes the temporary file of an output, and kills child processes, when the program is interrupted, terminated or hung up on.

#![allow(unsafe_code)] // the standard library has no signals

mod children;

pub use children::{ProcessGroup, kill_groups, supervise};

use std::ffi::{CString, OsStr, c_char, c_int};
use std::ptr;
use std::sync::atomic::{AtomicPtr, Ordering::SeqCst};

/// Null, or a path that is never freed: a handler may read it at any moment.
static FILE: AtomicPtr<c_char> = AtomicPtr::new(ptr::null_mut());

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
