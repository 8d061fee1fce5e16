//! LZMA2 compression for the site's large wasm programs. The result is over a quarter smaller than
//! with gzip, the only format that every static host and browser supports.
//!
//! The bundler calls [`pack`]. In wasm this crate is the decoder of `static/loader/download.js`,
//! and imports nothing.

mod streams;

use std::io::{self, Write as _};

use lzma_rust2::{Action, Lzma2Options, Lzma2Stream, Lzma2Writer};

/// The dictionary size in bytes. It exceeds every program's size, so a match can reach back to the
/// start.
const DICTIONARY: u32 = 8 << 20;

/// Rearranges the wasm program `content`, and compresses it into a raw LZMA2 stream.
///
/// # Errors
/// Returns an error if the encoder rejects its options.
pub fn pack(content: &[u8]) -> io::Result<Vec<u8>> {
    let mut options = Lzma2Options::with_preset(6);
    options.lzma_options.dict_size = DICTIONARY;
    // Use no position bits, because wasm code is not aligned.
    options.lzma_options.pb = 0;
    // Search for the longest matches that the format can express.
    options.lzma_options.nice_len = 273;
    let mut writer = Lzma2Writer::new(Vec::new(), options);
    writer.write_all(&streams::split(content))?;
    writer.finish()
}

/// The decoder of one stream.
pub struct Unpacker {
    lzma: Lzma2Stream,
    joiner: streams::Joiner,
}

impl Default for Unpacker {
    fn default() -> Self {
        Self { lzma: Lzma2Stream::new(DICTIONARY), joiner: streams::Joiner::default() }
    }
}

impl Unpacker {
    /// Decompresses the next `piece` of the stream, and returns the bytes that it yields.
    ///
    /// # Errors
    /// Returns an error if the stream was not written by [`pack`].
    pub fn unpack(&mut self, mut piece: &[u8]) -> io::Result<Vec<u8>> {
        let mut blocks = Vec::new();
        let mut buffer = vec![0; 1 << 16];
        loop {
            let step = self.lzma.process(piece, &mut buffer, Action::Run)?;
            if step.bytes_consumed + step.bytes_produced == 0 {
                return self.joiner.join(&blocks);
            }
            piece = &piece[step.bytes_consumed..];
            blocks.extend_from_slice(&buffer[..step.bytes_produced]);
        }
    }
}

/// The loader writes a piece at the address that `reserve` returns, calls `unpack`, and reads the
/// result at `buffer`.
#[cfg(target_arch = "wasm32")]
#[expect(unsafe_code, reason = "an export needs an unmangled name")]
mod exports {
    use std::cell::RefCell;

    thread_local! {
        static STATE: RefCell<(super::Unpacker, Vec<u8>)> = RefCell::default();
    }

    #[unsafe(no_mangle)]
    extern "C" fn reserve(length: usize) -> *mut u8 {
        STATE.with_borrow_mut(|(_, buffer)| {
            buffer.resize(length, 0);
            buffer.as_mut_ptr()
        })
    }

    /// Decompresses the buffer and returns the result's length, or -1 if the stream is damaged.
    #[unsafe(no_mangle)]
    extern "C" fn unpack() -> isize {
        STATE.with_borrow_mut(|(unpacker, buffer)| {
            unpacker.unpack(buffer).map_or(-1, |content| {
                *buffer = content;
                buffer.len().cast_signed()
            })
        })
    }

    #[unsafe(no_mangle)]
    extern "C" fn buffer() -> *const u8 {
        STATE.with_borrow(|(_, buffer)| buffer.as_ptr())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stream_round_trips_in_pieces_of_any_length() -> io::Result<()> {
        let content: Vec<u8> =
            (0..60_000_u32).flat_map(|number| (number * (number % 7)).to_le_bytes()).collect();
        let packed = pack(&content)?;
        assert!(packed.len() < content.len() / 2);
        for length in [1, 1_000, packed.len()] {
            let mut unpacker = Unpacker::default();
            let pieces = packed
                .chunks(length)
                .map(|piece| unpacker.unpack(piece))
                .collect::<io::Result<Vec<_>>>()?;
            assert!(pieces.concat() == content, "pieces of {length} bytes");
        }
        Ok(())
    }

    #[test]
    fn html_page_is_rejected_as_invalid_stream() {
        assert!(Unpacker::default().unpack(b"<!doctype html>").is_err());
    }
}
