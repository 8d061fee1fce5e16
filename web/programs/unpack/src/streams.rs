//! A reversible rearrangement of a wasm program, after which LZMA2 compresses it better.
//!
//! Instructions mix opcodes with indices of locals, labels, offsets and constants, and each
//! kind of byte has its own statistics. So the code is cut into blocks, and each block is sorted
//! into one stream for each kind. Blocks let a browser compile a program while it still arrives.
//!
//! A block consists of the lengths of its streams, each in 4 little-endian bytes, and then the
//! streams. Both directions use the same [`Scanner`], which knows a byte's stream from the bytes
//! before it and from the next opcode. Any content is therefore restored exactly, and a misread
//! instruction only costs space.

use std::{io, ops::Range};

/// The largest number of the program's bytes in a block.
const BLOCK_MAX: usize = 1 << 21;
const STREAM_COUNT: usize = Stream::Plain as usize + 1;
const HEADER_LENGTH: usize = 4 * STREAM_COUNT;

#[derive(Clone, Copy)]
enum Stream {
    Opcode,
    /// The locals that are read.
    ReadLocal,
    /// The locals that are written.
    WrittenLocal,
    Label,
    LoadOffset,
    StoreOffset,
    /// The constants of type `i32` that are added to a value. Most are the offsets of fields.
    Addend,
    /// The constants of type `i32` that another comparison or calculation uses at once.
    Operand,
    /// The other constants of type `i32`. Most are addresses and lengths.
    Constant,
    /// The constants of the other types.
    WideConstant,
    /// The bytes outside the code section. A block with such bytes has no others.
    Plain,
}

impl Stream {
    /// Returns the stream of an `i32.const` that the instruction with `next_opcode` follows.
    fn of_constant(next_opcode: Option<u8>) -> Self {
        match next_opcode {
            // `i32.add`.
            Some(0x6a) => Self::Addend,
            // From `i32.eqz` to `i32.rotr`.
            Some(0x45..=0x78) => Self::Operand,
            _ => Self::Constant,
        }
    }
}

/// The part of an instruction that the next byte belongs to.
#[derive(Clone, Copy, Default)]
enum Scanner {
    #[default]
    Opcode,
    /// A type or an index that goes with the opcodes around it, and so shares their stream.
    Suffix,
    /// The alignment of a load or a store, which its offset in this stream follows.
    Alignment(Stream),
    /// A number in LEB128.
    Integer(Stream),
    /// A float with this many bytes left.
    Float(u8),
    /// The number of labels in a `br_table`.
    TableLength,
    /// The labels of a `br_table`, of which this many are left.
    Table(u8),
}

impl Scanner {
    fn stream(self) -> Stream {
        match self {
            Self::Opcode | Self::Suffix | Self::Alignment(_) => Stream::Opcode,
            Self::Integer(stream) => stream,
            Self::Float(_) => Stream::WideConstant,
            Self::TableLength | Self::Table(_) => Stream::Label,
        }
    }

    /// Returns the part that follows `byte`. If that is an `i32.const`, `next_opcode` finds the
    /// opcode after its number, unless the block ends before.
    fn after(self, byte: u8, next_opcode: impl FnOnce() -> Option<u8>) -> Self {
        // The highest bit says that a number in LEB128 goes on.
        let continues = byte >= 0x80;
        match self {
            Self::Opcode => Self::after_opcode(byte, next_opcode),
            Self::Alignment(stream) => Self::Integer(stream),
            Self::Suffix | Self::Integer(_) if continues => self,
            Self::TableLength => Self::Table((byte & 0x7f) + 1),
            Self::Float(left @ 2..) => Self::Float(left - 1),
            Self::Table(left @ 2..) => Self::Table(left - 1),
            _ => Self::Opcode,
        }
    }

    /// Returns the first immediate of `opcode`, by the binary format of WebAssembly.
    fn after_opcode(opcode: u8, next_opcode: impl FnOnce() -> Option<u8>) -> Self {
        match opcode {
            // `block`, `loop`, `if`, the calls, the globals, and the prefix of bulk instructions.
            0x02..=0x04 | 0x10 | 0x11 | 0x23 | 0x24 | 0xfc => Self::Suffix,
            // `br` and `br_if`.
            0x0c | 0x0d => Self::Integer(Stream::Label),
            0x0e => Self::TableLength,
            // `local.get`, `local.set` and `local.tee`.
            0x20 => Self::Integer(Stream::ReadLocal),
            0x21 | 0x22 => Self::Integer(Stream::WrittenLocal),
            0x28..=0x35 => Self::Alignment(Stream::LoadOffset),
            0x36..=0x3e => Self::Alignment(Stream::StoreOffset),
            // `i32.const`, `i64.const`, `f32.const` and `f64.const`.
            0x41 => Self::Integer(Stream::of_constant(next_opcode())),
            0x42 => Self::Integer(Stream::WideConstant),
            0x43 => Self::Float(4),
            0x44 => Self::Float(8),
            _ => Self::Opcode,
        }
    }
}

/// Returns the blocks of `program`.
pub fn split(program: &[u8]) -> Vec<u8> {
    let code = code_section(program).unwrap_or_default();
    let mut blocks = Vec::new();
    for (range, is_code) in
        [(0..code.start, false), (code.clone(), true), (code.end..program.len(), false)]
    {
        for block in program[range].chunks(BLOCK_MAX) {
            write_block(block, is_code, &mut blocks);
        }
    }
    blocks
}

/// Restores a program from its blocks, which may arrive in pieces of any length.
#[derive(Default)]
pub struct Joiner {
    /// The start of a block that is not complete yet.
    pending: Vec<u8>,
}

impl Joiner {
    /// Returns the content of the blocks that `piece` completes.
    ///
    /// # Errors
    /// Returns an error if a block was not written by [`split`].
    pub fn join(&mut self, piece: &[u8]) -> io::Result<Vec<u8>> {
        self.pending.extend_from_slice(piece);
        let mut content = Vec::new();
        while let Some((header, mut rest)) = self.pending.split_at_checked(HEADER_LENGTH) {
            let mut streams = [&[][..]; STREAM_COUNT];
            for (stream, length) in streams.iter_mut().zip(header.as_chunks().0) {
                let length = u32::from_le_bytes(*length) as usize;
                if length > BLOCK_MAX {
                    return Err(io::ErrorKind::InvalidData.into());
                }
                let Some(parts) = rest.split_at_checked(length) else { return Ok(content) };
                (*stream, rest) = parts;
            }

            read_block(streams, &mut content)?;
            let used = self.pending.len() - rest.len();
            self.pending.drain(..used);
        }
        Ok(content)
    }
}

fn write_block(block: &[u8], is_code: bool, blocks: &mut Vec<u8>) {
    let mut streams: [Vec<u8>; STREAM_COUNT] = Default::default();
    let mut scanner = Scanner::default();
    let mut rest = block;
    while let Some(&byte) = rest.split_off_first() {
        let stream = if is_code { scanner.stream() } else { Stream::Plain };
        streams[stream as usize].push(byte);
        scanner = scanner.after(byte, || byte_after_integer(rest));
    }

    for stream in &streams {
        blocks.extend((stream.len() as u32).to_le_bytes());
    }
    blocks.extend(streams.concat());
}

/// Returns the byte that follows the number in LEB128 with which `bytes` begin.
fn byte_after_integer(bytes: &[u8]) -> Option<u8> {
    let last_digit = bytes.iter().position(|byte| *byte < 0x80)?;
    bytes.get(last_digit + 1).copied()
}

fn read_block(mut streams: [&[u8]; STREAM_COUNT], content: &mut Vec<u8>) -> io::Result<()> {
    content.extend_from_slice(std::mem::take(&mut streams[Stream::Plain as usize]));

    let mut scanner = Scanner::default();
    while let Some(&byte) = streams[scanner.stream() as usize].split_off_first() {
        content.push(byte);
        scanner = scanner.after(byte, || streams[Stream::Opcode as usize].first().copied());
    }
    if streams.iter().any(|stream| !stream.is_empty()) {
        return Err(io::ErrorKind::InvalidData.into());
    }
    Ok(())
}

/// Returns the position of the code section, or `None` if `program` has no complete one.
fn code_section(program: &[u8]) -> Option<Range<usize>> {
    const PREAMBLE_LENGTH: usize = 8;
    const CODE_SECTION_ID: u8 = 10;

    let mut position = PREAMBLE_LENGTH;
    loop {
        // A section begins with its ID and its length in LEB128, which has at most 5 bytes.
        let (id, rest) = program.get(position..)?.split_first()?;
        let digits = &rest[..=rest.iter().take(5).position(|byte| *byte < 0x80)?];
        let length = digits.iter().rfold(0, |high, digit| high << 7 | usize::from(digit & 0x7f));

        let start = position + 1 + digits.len();
        position = start.checked_add(length).filter(|end| *end <= program.len())?;
        if *id == CODE_SECTION_ID {
            return Some(start..position);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a program with an empty type section, `code`, and a data section of one byte.
    fn program(code: &[u8]) -> Vec<u8> {
        let length = [0, 7, 14, 21].map(|shift| (code.len() >> shift) as u8 | 0x80);
        [b"\0asm\x01\0\0\0\x01\0\x0a", &length[..], &[0], code, &[11, 1, 0]].concat()
    }

    #[test]
    fn immediates_go_to_the_streams_of_their_kinds() {
        // `local.get 7`, `i32.load offset=300`, `call 9` and `br_if 1`.
        let code = [0x20, 7, 0x28, 2, 0xac, 2, 0x10, 9, 0x0d, 1];
        let lengths = [6_u32, 1, 0, 1, 2, 0, 0, 0, 0, 0, 0].map(u32::to_le_bytes).concat();
        let block = [&lengths[..], &[0x20, 0x28, 2, 0x10, 9, 0x0d, 7, 1, 0xac, 2]].concat();
        assert!(split(&program(&code)).windows(block.len()).any(|window| window == block));
    }

    #[test]
    fn constants_go_to_the_streams_of_their_uses() {
        // `i32.const 1`, `i32.const 2`, `i32.and`, `i32.const 300` and `i32.add`.
        let code = [0x41, 1, 0x41, 2, 0x71, 0x41, 0xac, 2, 0x6a];
        let lengths = [5_u32, 0, 0, 0, 0, 0, 2, 1, 1, 0, 0].map(u32::to_le_bytes).concat();
        let block = [&lengths[..], &[0x41, 0x41, 0x71, 0x41, 0x6a, 0xac, 2, 2, 1]].concat();
        assert!(split(&program(&code)).windows(block.len()).any(|window| window == block));
    }

    #[test]
    fn code_that_ends_within_an_instruction_is_restored() -> io::Result<()> {
        let code = [0x41, 0xac, 2, 0x6a, 0x36, 2, 0xac, 2];
        for length in 0..code.len() {
            let content = program(&code[..length]);
            assert_eq!(Joiner::default().join(&split(&content))?, content);
        }
        Ok(())
    }

    #[test]
    fn any_code_is_restored_from_pieces_of_any_length() -> io::Result<()> {
        let noise: Vec<u8> = (0..BLOCK_MAX as u64 + 999)
            .map(|number| (number.wrapping_mul(number).wrapping_mul(0x9e37_79b9) >> 24) as u8)
            .collect();
        for content in [program(&noise), program(&noise)[..1_000].to_vec(), Vec::new()] {
            for length in [7, 100_000, usize::MAX] {
                let mut joiner = Joiner::default();
                let mut restored = Vec::new();
                for piece in split(&content).chunks(length) {
                    restored.extend(joiner.join(piece)?);
                }
                assert!(restored == content, "{} bytes in pieces of {length}", content.len());
            }
        }
        Ok(())
    }

    #[test]
    fn a_block_whose_streams_disagree_is_refused() {
        // The only opcode is a `nop`, which leaves the local unread.
        let lengths = [1_u32, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0].map(u32::to_le_bytes).concat();
        assert!(Joiner::default().join(&[&lengths[..], &[0x01, 0]].concat()).is_err());
        assert!(Joiner::default().join(&[0xff; HEADER_LENGTH]).is_err());
    }
}
