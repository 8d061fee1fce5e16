//! Detection and decoding of text encodings.
//!
//! UTF-8 is used unchanged. UTF-16 is recognised by its byte order mark, or by the zero byte of
//! each ASCII character. Other input is read as Windows-1252, a superset of Latin-1, if its
//! non-ASCII bytes are mostly isolated. If they mostly come in pairs, it is in another encoding,
//! such as GBK, and is rejected because its names would be garbled. Lines end in `\n` or `\r\n`;
//! the lone `\r` of old systems becomes `\n`. The tables of a general encoding library would be
//! larger than all the importers.

use std::borrow::Cow;

/// Decodes `bytes` and removes any byte order mark. Returns `None` if the encoding is not UTF-8,
/// UTF-16 or Windows-1252.
pub(super) fn decode(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => Cow::Owned(utf16(rest, u16::from_le_bytes)),
        [0xfe, 0xff, rest @ ..] => Cow::Owned(utf16(rest, u16::from_be_bytes)),
        _ => match zero_byte_parity(bytes) {
            Some(0) => Cow::Owned(utf16(bytes, u16::from_be_bytes)),
            Some(_) => Cow::Owned(utf16(bytes, u16::from_le_bytes)),
            None => decode_8_bit(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes))?,
        },
    };
    Some(normalise_newlines(text))
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> String {
    let units = bytes.as_chunks().0.iter().map(|pair| unit(*pair));
    char::decode_utf16(units)
        .map(|decoded| decoded.unwrap_or(char::REPLACEMENT_CHARACTER))
        .collect()
}

/// Returns the position (0 or 1) that is zero in most byte pairs, provided that the other position
/// is never zero.
fn zero_byte_parity(bytes: &[u8]) -> Option<usize> {
    const SAMPLE_BYTES: usize = 4_000;
    let pairs = bytes.len().min(SAMPLE_BYTES) / 2;
    let zeros = |half: usize| (0..pairs).filter(|pair| bytes[2 * pair + half] == 0).count();
    (0..2).find(|half| zeros(*half) > pairs / 2 && zeros(1 - half) == 0)
}

/// Decodes `bytes` as UTF-8, falling back to Windows-1252.
fn decode_8_bit(bytes: &[u8]) -> Option<Cow<'_, str>> {
    if let Ok(text) = std::str::from_utf8(bytes) {
        return Some(Cow::Borrowed(text));
    }
    let mut valid = 0;
    let mut invalid = 0;
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().chars().filter(|ch| !ch.is_ascii()).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    if valid > 4 * invalid {
        // More than 80 % of the non-ASCII sequences are valid, so the text is UTF-8 with a few
        // corrupted characters.
        return Some(String::from_utf8_lossy(bytes));
    }
    let non_ascii = bytes.iter().filter(|byte| !byte.is_ascii()).count();
    let in_pairs =
        bytes.windows(2).filter(|pair| !pair[0].is_ascii() && !pair[1].is_ascii()).count();
    // Accented Latin letters are rarely adjacent, whereas GBK and similar encodings use two bytes
    // per character.
    let is_western = in_pairs < 2 || in_pairs * 3 < non_ascii;
    is_western.then(|| Cow::Owned(bytes.iter().map(|byte| windows_1252(*byte)).collect()))
}

fn windows_1252(byte: u8) -> char {
    /// The characters for the bytes 0x80 to 0x9f. All other bytes equal their Unicode code points.
    const HIGH: [char; 32] = [
        '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž',
        '\u{8f}', '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}',
        'ž', 'Ÿ',
    ];
    match byte {
        0x80..=0x9f => HIGH[usize::from(byte - 0x80)],
        _ => char::from(byte),
    }
}

fn normalise_newlines(text: Cow<'_, str>) -> Cow<'_, str> {
    let is_lone = |(offset, _): (usize, &str)| text.as_bytes().get(offset + 1) != Some(&b'\n');
    if text.match_indices('\r').any(is_lone) {
        Cow::Owned(text.replace("\r\n", "\n").replace('\r', "\n"))
    } else {
        text
    }
}

#[cfg(test)]
mod tests {
    use super::decode;
    use switchyard_support::Edited as _;

    #[test]
    fn every_encoding_decodes_to_the_same_text() {
        let text = "a: Zoë\nb: 1\n";
        let encode_utf16 = |unit: fn(u16) -> [u8; 2], bom: &str| {
            format!("{bom}{text}").encode_utf16().flat_map(unit).collect::<Vec<u8>>()
        };
        let encodings = [
            text.as_bytes().to_vec(),
            format!("\u{feff}{text}").into_bytes(),
            encode_utf16(u16::to_le_bytes, "\u{feff}"),
            encode_utf16(u16::to_be_bytes, "\u{feff}"),
            encode_utf16(u16::to_le_bytes, ""),
            encode_utf16(u16::to_be_bytes, ""),
            b"a: Zo\xeb\nb: 1\n".to_vec(),
            text.edited("\n", "\r").into_bytes(),
        ];
        for bytes in encodings {
            assert_eq!(decode(&bytes).unwrap(), text, "{bytes:x?}");
        }
        assert_eq!(decode(b"5 \x80 \x96 x").unwrap(), "5 € – x");
        assert_eq!(decode(b"a\r\nb").unwrap(), "a\r\nb");
        assert_eq!(decode("领导者 \u{fffd}".as_bytes()).unwrap(), "领导者 \u{fffd}");
        // "进程,到达时间" in GBK.
        assert_eq!(decode(b"\xbd\xf8\xb3\xcc,\xb5\xbd\xb4\xef\xca\xb1\xbc\xe4"), None);
    }
}
