//! Child processes, none of which may outlive the program.
//!
//! Each leads a process group, which is killed as a whole. On Linux the program also becomes the parent of every orphan below it,
//! and so finds the daemons that have left their groups.

use std::ffi::{CStr, CString, c_int};
use std::ptr;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicI32, Ordering::SeqCst};

/// The process groups; 0 marks a free place. 2 runs of 100 nodes need 200 places.
static GROUPS: [AtomicI32; 4_096] = [const { AtomicI32::new(0) }; _];
/// The file that lists the program's children, and those that it has not started, such as the `tee` of a shell's `>(tee log)`.
static ADOPTION: OnceLock<(CString, Vec<i32>)> = OnceLock::new();
/// How often the list of orphans is read, at most. Killing one makes orphans of its children.
const ROUNDS_MAX: usize = 100;

/// A process group, which is killed when this is dropped or the program ends.
pub struct ProcessGroup {
    id: i32,
    /// None when the table is full: then only dropping kills it.
    slot: Option<&'static AtomicI32>,
}

impl ProcessGroup {
    /// The group that a child process leads.
    pub fn of(leader: u32) -> Self {
        let id = leader.cast_signed();
        Self { id, slot: GROUPS.iter().find(|place| place.compare_exchange(0, id, SeqCst, SeqCst).is_ok()) }
    }

    pub fn signal(&self, signal: c_int) {
        // SAFETY: the call takes no pointer.
        unsafe { libc::killpg(self.id, signal) };
    }
}

impl Drop for ProcessGroup {
    fn drop(&mut self) {
        kill(-self.id);
        self.slot.inspect(|place| place.store(0, SeqCst));
    }
}

/// To be called before a process is started. All that are left are then killed at the program's exit, or at a signal.
pub fn supervise() {
    extern "C" fn on_exit() {
        kill_groups();
    }
    ADOPTION.get_or_init(|| {
        super::handle_signals();
        // SAFETY: `prctl` takes no pointer, and `on_exit` needs nothing that an exit has freed.
        unsafe {
            #[cfg(target_os = "linux")]
            libc::prctl(libc::PR_SET_CHILD_SUBREAPER, 1 as libc::c_ulong);
            libc::atexit(on_exit);
        }
        let list = CString::new(format!("/proc/self/task/{}/children", std::process::id())).expect("it has no NUL");
        let foreign = read_pids(&list, &mut [0; _]).collect();
        (list, foreign)
    });
}

/// Kills all groups, and then the orphans. Async-signal-safe.
pub fn kill_groups() {
    GROUPS.iter().map(|place| place.load(SeqCst)).filter(|id| *id > 0).for_each(|id| kill(-id));
    let Some((list, foreign)) = ADOPTION.get() else { return };
    for _ in 0..ROUNDS_MAX {
        let mut buffer = [0; _];
        let mut orphans = read_pids(list, &mut buffer).filter(|id| !foreign.contains(id)).peekable();
        if orphans.peek().is_none() {
            return;
        }
        orphans.for_each(kill);
    }
}

/// Kills a process, or the group of a negative id, and waits until the children among them are gone.
fn kill(id: i32) {
    // SAFETY: `waitpid` takes a null pointer for a status that is not wanted.
    unsafe { while libc::kill(id, libc::SIGKILL) == 0 && libc::waitpid(id, ptr::null_mut(), 0) > 0 && id < 0 {} }
}

/// The ids at the beginning of a file, without an allocation. Each is followed by a space, unless the buffer has cut it short.
fn read_pids<'b>(file: &CStr, buffer: &'b mut [u8; 4_096]) -> impl Iterator<Item = i32> + use<'b> {
    // SAFETY: the path ends in NUL, and the length is the buffer's. If `open` fails, so do the other calls.
    let length = unsafe {
        let descriptor = libc::open(file.as_ptr(), libc::O_RDONLY | libc::O_CLOEXEC);
        let length = libc::read(descriptor, buffer.as_mut_ptr().cast(), buffer.len());
        libc::close(descriptor);
        length.max(0).cast_unsigned()
    };
    let words = str::from_utf8(&buffer[..length]).unwrap_or_default().split_inclusive(' ');
    words.filter_map(|word| word.strip_suffix(' ')?.parse().ok()).filter(|id| *id > 0)
}
