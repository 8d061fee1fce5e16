//! SQLite's record format: a header with the serial type of each value, followed by the values.

use super::CorruptFile;
use std::cmp::Ordering;

/// The maximum number of columns, which is SQLite's default limit.
const COLUMNS_MAX: usize = 2_000;
/// The lengths of integers with the serial types 1 to 6.
const INTEGER_WIDTHS: [usize; 6] = [1, 2, 3, 4, 6, 8];

/// A value of a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Value<'a> {
    /// SQL `NULL`.
    Null,
    /// An integer. SQLite also uses this form for whole numbers in a `REAL` column.
    Integer(i64),
    /// A float.
    Real(f64),
    /// A text in UTF-8.
    Text(&'a str),
    /// Binary data.
    Blob(&'a [u8]),
}

impl Value<'_> {
    /// Compares two values as keys, using the `BINARY` collation.
    pub(super) fn compare_keys(&self, other: &Self) -> Ordering {
        let rank = |value: &Self| match *value {
            Self::Null => (0, 0.0),
            Self::Integer(number) => (1, number as f64),
            Self::Real(number) => (1, number),
            Self::Text(_) => (2, 0.0),
            Self::Blob(_) => (3, 0.0),
        };
        match (self, other) {
            (Self::Integer(left), Self::Integer(right)) => left.cmp(right),
            (Self::Text(left), Self::Text(right)) => left.cmp(right),
            (Self::Blob(left), Self::Blob(right)) => left.cmp(right),
            _ => rank(self).partial_cmp(&rank(other)).unwrap_or(Ordering::Equal),
        }
    }
}

/// The text encoding of a database.
#[derive(Clone, Copy)]
pub enum Encoding {
    Utf8,
    /// UTF-16, with the function that reads a code unit in the file's byte order.
    Utf16(fn([u8; 2]) -> u16),
}

/// Decodes `record` into its values. `texts` must be empty, and receives the strings converted from
/// UTF-16.
pub fn decode<'a>(
    record: &'a [u8],
    encoding: Encoding,
    texts: &'a mut Vec<(usize, String)>,
) -> Result<Vec<Value<'a>>, CorruptFile> {
    let mut rest = record;
    let header = read_length(&mut rest)?;
    let mut types = record.get(record.len() - rest.len()..header).ok_or(CorruptFile)?;
    let mut body = &record[header..];

    let mut values = Vec::new();
    while !types.is_empty() {
        // Serial types from 12 on encode a length: even ones of a blob, odd ones of a text.
        let serial = read_length(&mut types)?;
        let mut take = |count: usize| body.split_off(..count).ok_or(CorruptFile);
        values.push(match serial {
            _ if values.len() == COLUMNS_MAX => return Err(CorruptFile),
            0 => Value::Null,
            1..=6 => Value::Integer(decode_signed(take(INTEGER_WIDTHS[serial - 1])?)),
            7 => Value::Real(f64::from_bits(decode_signed(take(8)?).cast_unsigned())),
            8 => Value::Integer(0),
            9 => Value::Integer(1),
            10 | 11 => return Err(CorruptFile),
            _ => match (take((serial - 12) / 2)?, serial % 2) {
                (bytes, 1) if let Encoding::Utf16(unit) = encoding => {
                    let chars = char::decode_utf16(bytes.as_chunks().0.iter().copied().map(unit));
                    texts.push((
                        values.len(),
                        chars.map(|ch| ch.unwrap_or(char::REPLACEMENT_CHARACTER)).collect(),
                    ));
                    Value::Null
                }
                (bytes, 1) if let Ok(text) = str::from_utf8(bytes) => Value::Text(text),
                (bytes, _) => Value::Blob(bytes),
            },
        });
    }

    // The converted strings can be borrowed only once `texts` has stopped growing.
    for (column, text) in texts {
        values[*column] = Value::Text(text);
    }
    Ok(values)
}

pub fn encode(values: &[Value]) -> Vec<u8> {
    let mut types = Vec::new();
    let mut body = Vec::new();
    for value in values {
        let mut put = |bytes: &[u8], serial: usize| {
            body.extend_from_slice(bytes);
            serial
        };
        let serial = match *value {
            Value::Null => 0,
            Value::Integer(number @ (0 | 1)) => 8 + number as usize,
            Value::Integer(number) => {
                let bytes = number.to_be_bytes();
                let width_index = INTEGER_WIDTHS
                    .iter()
                    .position(|width| decode_signed(&bytes[8 - width..]) == number)
                    .unwrap_or(5);
                put(&bytes[8 - INTEGER_WIDTHS[width_index]..], width_index + 1)
            }
            // SQLite stores NaN as NULL.
            Value::Real(number) if number.is_nan() => 0,
            Value::Real(number) => put(&number.to_be_bytes(), 7),
            Value::Text(text) => put(text.as_bytes(), 13 + 2 * text.len()),
            Value::Blob(bytes) => put(bytes, 12 + 2 * bytes.len()),
        };
        put_varint(&mut types, serial);
    }

    // The header's length includes the varint that encodes it.
    let varint_len =
        (1..).find(|varint_len| (types.len() + varint_len) >> (7 * varint_len) == 0).unwrap_or(1);
    let mut record = Vec::with_capacity(varint_len + types.len() + body.len());
    put_varint(&mut record, types.len() + varint_len);
    record.extend(types);
    record.extend(body);
    record
}

/// Takes a varint off the front: up to eight bytes of seven bits, and a ninth of eight.
pub fn read_varint(bytes: &mut &[u8]) -> Result<u64, CorruptFile> {
    let mut number = 0;
    for _ in 0..8 {
        let byte = *bytes.split_off_first().ok_or(CorruptFile)?;
        number = number << 7 | u64::from(byte & 0x7f);
        if byte < 0x80 {
            return Ok(number);
        }
    }
    Ok(number << 8 | u64::from(*bytes.split_off_first().ok_or(CorruptFile)?))
}

/// Reads a varint as a `usize`.
pub fn read_length(bytes: &mut &[u8]) -> Result<usize, CorruptFile> {
    read_varint(bytes)?.try_into().map_err(|_| CorruptFile)
}

/// Appends `number` as a varint. In-memory lengths and counts are below 2^56, so the ninth byte is
/// never needed.
pub fn put_varint(bytes: &mut Vec<u8>, number: usize) {
    let groups = (usize::BITS - number.leading_zeros()).div_ceil(7);
    bytes.extend((1..groups).rev().map(|group| (number >> (7 * group)) as u8 | 0x80));
    bytes.push(number as u8 & 0x7f);
}

/// Decodes a big-endian two's complement integer.
fn decode_signed(bytes: &[u8]) -> i64 {
    let sign = if bytes.first().is_some_and(|first| *first >= 0x80) { -1 } else { 0 };
    bytes.iter().fold(sign, |number, byte| number << 8 | i64::from(*byte))
}
