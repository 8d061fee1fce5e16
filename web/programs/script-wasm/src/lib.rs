//! The interpreter of scripted policies as a wasm program of its own. It imports nothing, so a
//! script can reach nothing.
//!
//! `switchyard-script-loader` writes a request at the address that `reserve` returns, calls `serve`,
//! and reads the reply at `reply`.

#![cfg(target_arch = "wasm32")]
#![expect(unsafe_code, reason = "an export needs an unmangled name")]

use std::cell::RefCell;

thread_local! {
    static MESSAGE: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Allocates a request buffer of `length` bytes, and returns its address.
#[unsafe(no_mangle)]
pub extern "C" fn reserve(length: usize) -> *mut u8 {
    MESSAGE.with_borrow_mut(|message| {
        message.resize(length, 0);
        message.as_mut_ptr()
    })
}

/// Answers the request, and returns the length of the reply.
#[unsafe(no_mangle)]
pub extern "C" fn serve() -> usize {
    MESSAGE.with_borrow_mut(|message| {
        let reply = postcard::from_bytes(message).ok().map(switchyard_script::serve_remote);
        *message = reply.and_then(|reply| postcard::to_vec(&reply).ok()).unwrap_or_default();
        message.len()
    })
}

/// Returns the address of the reply.
#[unsafe(no_mangle)]
pub extern "C" fn reply() -> *const u8 {
    MESSAGE.with_borrow(|message| message.as_ptr())
}
