//! The field of a YAML text in which the caret is. The text may be half typed, so this scans it and does not parse it.

/// An open key with its column, or an open bracket.
#[derive(Clone, Copy)]
enum Open<'a> {
    Key(&'a str, usize),
    Bracket,
}

/// The path of the field at `caret`, counted in UTF-16 units as a browser does, without list indices: `nodes.cpu`. Empty outside all fields.
pub fn field_at(text: &str, caret: usize) -> String {
    let units = text.char_indices().flat_map(|(at, sign)| std::iter::repeat_n(at, sign.len_utf16())).nth(caret);
    let caret = units.unwrap_or(text.len());
    let mut open = Vec::new();
    let mut depth = 0;
    // Where the line and the present scalar began, and the byte that ends a quotation or a comment.
    let mut line = 0;
    let mut scalar = None;
    let mut until = None;
    let bytes = text.as_bytes();
    for (at, &byte) in bytes.iter().enumerate() {
        let before_blank = bytes.get(at + 1).is_none_or(u8::is_ascii_whitespace);
        match byte {
            b'\n' if at >= caret => break,
            b'\n' => {
                line = at + 1;
                scalar = None;
                until = None;
            }
            _ if until.is_some() => until = until.filter(|end| *end != byte),
            b'#' if at == line || bytes[at - 1] == b' ' => until = Some(b'\n'),
            b':' if before_blank => {
                let start = scalar.take().unwrap_or(at);
                while depth == 0 && matches!(open.last(), Some(Open::Key(_, column)) if *column >= start - line) {
                    open.pop();
                }
                open.push(Open::Key(text[start..at].trim_matches(['"', '\'', ' ']), start - line));
                if at >= caret {
                    break;
                }
            }
            b'{' | b'[' | b',' | b'}' | b']' if depth > 0 || scalar.is_none() => {
                if at >= caret {
                    break;
                }
                if depth > 0 && !matches!(byte, b'{' | b'[') {
                    while matches!(open.pop(), Some(Open::Key(..))) {}
                    depth -= 1;
                }
                if !matches!(byte, b'}' | b']') {
                    open.push(Open::Bracket);
                    depth += 1;
                }
                scalar = None;
            }
            b' ' => {}
            b'-' if before_blank => {}
            _ if scalar.is_none() => {
                scalar = Some(at);
                until = matches!(byte, b'"' | b'\'').then_some(byte);
            }
            _ => {}
        }
    }
    let keys = open.iter().filter_map(|open| if let Open::Key(key, _) = open { Some(*key) } else { None });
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
            ("policies: {queue: {round_robin:\n  {quantum: 1|s}}}", "policies.queue.round_robin.quantum"),
            ("title: \"a: [b\" # c: {\nsummary: 排队, [x\nun|til: 1s", "until"),
            ("workload: [{arrivals: {poisson: {ra|", "workload.arrivals.poisson"),
            ("]}, a: |", "a"),
        ] {
            let caret = text.encode_utf16().position(|unit| unit == u16::from(b'|')).unwrap();
            assert_eq!(field_at(&text.replace('|', ""), caret), field, "{text}");
        }
    }
}
