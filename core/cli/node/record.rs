//! The framing of the log. A record is one line: a checksum in 8 hexadecimal digits, a space, and
//! JSON.
//!
//! The checksum is the CRC-32 of this record's JSON and that of all records before it, so it also
//! detects a record that is missing or out of order. A last line without a line break is a torn
//! write, unless it is a whole record with another byte in place of the line break. All other
//! damage is corruption.

use anyhow::{Result, ensure};
use crc::{CRC_32_ISO_HDLC, Crc, Digest};

static CRC: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);
/// The length of the checksum and the space after it.
const PREFIX_BYTES: usize = 9;

/// An encoder or decoder for the records of one file, which must be processed in order.
pub struct RecordCodec(Digest<'static, u32>);

impl RecordCodec {
    pub fn new() -> Self {
        Self(CRC.digest())
    }

    pub fn encode(&mut self, json: &[u8]) -> Vec<u8> {
        [self.next_prefix(json).as_bytes(), json, b"\n"].concat()
    }

    /// Returns the JSON of a line, or `None` if the line is torn. The line includes its line break.
    pub fn decode<'a>(&mut self, line: &'a [u8]) -> Result<Option<&'a [u8]>> {
        let Some((last, content)) = line.split_last() else { return Ok(None) };
        let (prefix, json) = content.split_at(PREFIX_BYTES.min(content.len()));
        // Reject empty JSON, for which the checksum of the previous record would match again.
        let is_intact = !json.is_empty() && prefix == self.next_prefix(json).as_bytes();
        if *last != b'\n' {
            // A record of full length may have been acknowledged, so it must not be dropped as
            // torn.
            ensure!(!is_intact, "the line break is damaged");
            return Ok(None);
        }
        ensure!(is_intact, "the checksum does not match");
        Ok(Some(json))
    }

    fn next_prefix(&mut self, json: &[u8]) -> String {
        self.0.update(json);
        format!("{:08x} ", self.0.clone().finalize())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines() -> [Vec<u8>; 3] {
        let mut codec = RecordCodec::new();
        ["{}", "[1]", "[2,3]"].map(|json| codec.encode(json.as_bytes()))
    }

    fn count_records(bytes: &[u8]) -> Result<usize> {
        let mut codec = RecordCodec::new();
        bytes
            .split_inclusive(|byte| *byte == b'\n')
            .map(|line| Ok(usize::from(codec.decode(line)?.is_some())))
            .sum()
    }

    #[test]
    fn a_file_that_is_cut_at_any_byte_keeps_its_complete_records() {
        let bytes = lines().concat();
        for length in 0..=bytes.len() {
            let complete = bytes[..length].iter().filter(|byte| **byte == b'\n').count();
            assert_eq!(count_records(&bytes[..length]).unwrap(), complete, "length {length}");
        }
    }

    #[test]
    fn every_change_of_one_byte_is_detected() {
        let bytes = lines().concat();
        for index in 0..bytes.len() {
            for mask in 1..=u8::MAX {
                let mut damaged = bytes.clone();
                damaged[index] ^= mask;
                assert!(count_records(&damaged).is_err(), "byte {index}, mask {mask}");
            }
        }
    }

    #[test]
    fn a_torn_record_may_repeat_the_previous_checksum() {
        let [first, ..] = lines();
        assert_eq!(count_records(&[&first[..], &first[..=PREFIX_BYTES]].concat()).unwrap(), 1);
    }

    #[test]
    fn a_missing_record_is_detected() {
        let [first, _, third] = lines();
        assert!(count_records(&[first, third].concat()).is_err());
    }
}
