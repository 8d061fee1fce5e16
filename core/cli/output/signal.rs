//! Signal handling: removes the temporary output file and kills child processes on `SIGINT`,
//! `SIGTERM`, `SIGHUP` or `SIGQUIT`.

#![allow(unsafe_code)] // the standard library has no signals

mod children;

pub use children::{ProcessGroup, kill_all_children, kill_children_on_exit};

use std::ffi::{CString, OsStr, c_char, c_int};
use std::ptr;
use std::sync::atomic::{AtomicPtr, Ordering::SeqCst};

/// The path of the file to remove on a signal, or null. The string is never freed, because a
/// handler may read it at any time.
static FILE_TO_REMOVE: AtomicPtr<c_char> = AtomicPtr::new(ptr::null_mut());

/// Registers `file` for removal on a signal, replacing any file registered earlier.
pub fn remove_on_signal(file: &OsStr) {
    let Ok(file) = CString::new(file.as_encoded_bytes()) else { return };
    FILE_TO_REMOVE.store(file.into_raw(), SeqCst);
    handle_signals();
}

/// Installs the signal handlers. A signal that is ignored, as under `nohup`, stays ignored.
fn handle_signals() {
    for signal in [libc::SIGINT, libc::SIGTERM, libc::SIGHUP, libc::SIGQUIT] {
        // SAFETY: an all-zero `sigaction` is valid, and with a null new action the first call only
        // reads. `on_signal` calls only async-signal-safe functions.
        unsafe {
            let mut old: libc::sigaction = std::mem::zeroed();
            if libc::sigaction(signal, ptr::null(), &raw mut old) == 0
                && old.sa_sigaction == libc::SIG_DFL
            {
                libc::signal(signal, on_signal as extern "C" fn(c_int) as libc::sighandler_t);
            }
        }
    }
}

/// Cleans up and then terminates the process with the same signal, so that an enclosing shell loop
/// stops too.
extern "C" fn on_signal(signal: c_int) {
    kill_all_children();
    let file = FILE_TO_REMOVE.load(SeqCst);
    // SAFETY: a path in `FILE_TO_REMOVE` is never freed, and `sigemptyset` initialises the set.
    unsafe {
        if !file.is_null() {
            libc::unlink(file);
        }
        let mut blocked = std::mem::zeroed();
        libc::sigemptyset(&raw mut blocked);
        libc::pthread_sigmask(libc::SIG_SETMASK, &raw const blocked, ptr::null_mut());
        libc::signal(signal, libc::SIG_DFL);
        libc::raise(signal);
        // Exit explicitly, because a container's PID 1 survives signals for which it has no
        // handler. Shells report death by a signal as 128 plus its number.
        libc::_exit(128 + signal);
    }
}
