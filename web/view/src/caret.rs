//! Finds the YAML field that contains the editor's caret. The text may be incomplete, so it is
//! scanned rather than parsed.

/// A construct that encloses the scan position: a key with its column, or a bracket.
#[derive(Clone, Copy)]
enum Scope<'a> {
    Key(&'a str, usize),
    Bracket,
}

/// Returns the path of the field at `caret` without list indices, such as `nodes.cpu`, or an empty
/// string outside all fields. `caret` counts UTF-16 code units, as browsers do.
pub fn field_at(text: &str, caret: usize) -> String {
    let byte_offset = text
        .char_indices()
        .flat_map(|(offset, ch)| std::iter::repeat_n(offset, ch.len_utf16()))
        .nth(caret);
    let caret = byte_offset.unwrap_or(text.len());

    let mut open = Vec::new();
    let mut depth = 0;
    let mut line_start = 0;
    let mut scalar_start = None;
    // The byte that ends the current quoted string or comment.
    let mut terminator = None;
    let bytes = text.as_bytes();
    for (offset, &byte) in bytes.iter().enumerate() {
        let before_blank = bytes.get(offset + 1).is_none_or(u8::is_ascii_whitespace);
        match byte {
            b'\n' if offset >= caret => break,
            b'\n' => {
                line_start = offset + 1;
                scalar_start = None;
                terminator = None;
            }
            _ if terminator.is_some() => terminator = terminator.filter(|end| *end != byte),
            b'#' if offset == line_start || bytes[offset - 1] == b' ' => terminator = Some(b'\n'),
            b':' if before_blank => {
                let start = scalar_start.take().unwrap_or(offset);
                while depth == 0
                    && matches!(open.last(), Some(Scope::Key(_, column)) if *column >= start - line_start)
                {
                    open.pop();
                }
                open.push(Scope::Key(
                    text[start..offset].trim_matches(['"', '\'', ' ']),
                    start - line_start,
                ));
                if offset >= caret {
                    break;
                }
            }
            b'{' | b'[' | b',' | b'}' | b']' if depth > 0 || scalar_start.is_none() => {
                if offset >= caret {
                    break;
                }
                if depth > 0 && !matches!(byte, b'{' | b'[') {
                    while matches!(open.pop(), Some(Scope::Key(..))) {}
                    depth -= 1;
                }
                if !matches!(byte, b'}' | b']') {
                    open.push(Scope::Bracket);
                    depth += 1;
                }
                scalar_start = None;
            }
            b' ' => {}
            b'-' if before_blank => {}
            _ if scalar_start.is_none() => {
                scalar_start = Some(offset);
                terminator = matches!(byte, b'"' | b'\'').then_some(byte);
            }
            _ => {}
        }
    }

    let keys = open
        .iter()
        .filter_map(|open| if let Scope::Key(key, _) = open { Some(*key) } else { None });
    keys.collect::<Vec<_>>().join(".")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_caret_is_in_the_innermost_field() {
        for (text, field) in [
            ("|", ""),
            ("|version: 1\nseed: 2", "version"),
            ("version: 1|\nseed: 2", "version"),
            ("nodes:\n  - count: 2\n    c|pu: 4\n", "nodes.cpu"),
            ("nodes:\n- count: 2\n- cpu: |4\nseed: 1", "nodes.cpu"),
            ("nodes:\n  - count: 2\nse|ed: 1", "seed"),
            ("nodes: [{count: 2, labels: {zone: a}, cp|u: 4}]", "nodes.cpu"),
            ("no|des: [{count: 2}]", "nodes"),
            ("nodes: [{count: 2|}, {cpu: 1}]", "nodes.count"),
            (
                "policies: {queue: {round_robin:\n  {quantum: 1|s}}}",
                "policies.queue.round_robin.quantum",
            ),
            ("title: \"a: [b\" # c: {\nsummary: 排队, [x\nun|til: 1s", "until"),
            ("workload: [{arrivals: {poisson: {ra|", "workload.arrivals.poisson"),
            ("]}, a: |", "a"),
        ] {
            let caret = text.encode_utf16().position(|unit| unit == u16::from(b'|')).unwrap();
            assert_eq!(field_at(&text.replace('|', ""), caret), field, "{text}");
        }
    }
}
