//! Amounts as other programs write them: Kubernetes' quantities (`100m`, `1.5Gi`, `1e3`) and
//! Compose's bytes (`512m`, `1gb`).

use super::tree::unexpected_value_error;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::{Node, ReadError, Value};
use switchyard_text::{Message, Phrase, message, phrase};

/// The number of bytes in a mebibyte, the unit of memory and disk in imported scenarios.
pub(super) const MEBIBYTE: f64 = 1_048_576.0;

/// The suffixes of Kubernetes quantities, with their multipliers.
const SUFFIXES: [(&str, f64); 16] = [
    ("n", 1e-9),
    ("u", 1e-6),
    ("m", 1e-3),
    ("", 1.0),
    ("k", 1e3),
    ("M", 1e6),
    ("G", 1e9),
    ("T", 1e12),
    ("P", 1e15),
    ("E", 1e18),
    ("Ki", 1_024.0),
    ("Mi", MEBIBYTE),
    ("Gi", 1_073_741_824.0),
    ("Ti", 1_099_511_627_776.0),
    ("Pi", 1_125_899_906_842_624.0),
    ("Ei", 1_152_921_504_606_846_976.0),
];

/// Parses a non-negative Kubernetes quantity from a YAML node. Errors point to `node.mark`, its
/// position in the source.
pub fn read_quantity(node: &Node) -> Result<f64, ReadError> {
    let value = match &node.value {
        Value::Unsigned(value) => *value as f64,
        Value::Negative(value) => *value as f64,
        Value::Real(value) => *value,
        Value::Text(text) => parse(text).map_err(|message| ReadError::at(node.mark, message))?,
        _ => {
            return Err(unexpected_value_error(
                node,
                phrase!("a quantity such as 100m, 0.5 or 1.5Gi", "数量，如 100m、0.5 或 1.5Gi"),
            ));
        }
    };
    match value {
        value if !value.is_finite() => Err(unexpected_value_error(
            node,
            phrase!("a quantity such as 100m, 0.5 or 1.5Gi", "数量，如 100m、0.5 或 1.5Gi"),
        )),
        value if value < 0.0 => Err(ReadError::at(
            node.mark,
            message!(
                "{} is negative: expected 0 or more",
                "{} 是负数：应不小于 0",
                format_value(node)
            ),
        )),
        value => Ok(value),
    }
}

fn format_value(node: &Node) -> String {
    super::tree::read_string(node)
        .map_or_else(|_| "it".to_owned(), |text| truncate_for_message(&text))
}

/// Parses `<sign><digits>[.<digits>]<suffix>`, where the suffix is one or two letters, or an
/// exponent.
fn parse(text: &str) -> Result<f64, Message> {
    let invalid = |reason: Message| {
        message!(
            "{:?} is not a quantity: {reason}",
            "“{}”不是数量：{reason}",
            truncate_for_message(text)
        )
    };

    let end = text.find(|c: char| !c.is_ascii_digit() && !"+-.".contains(c)).unwrap_or(text.len());
    let (number, suffix) = text.split_at(end);
    let parsed: f64 = number.parse().map_err(|_| {
        invalid(message!(
            "expected a number such as 0.5, and a suffix such as m or Gi",
            "应为 0.5 这样的数，加上 m 或 Gi 这样的后缀"
        ))
    })?;

    if let Some((_, factor)) = SUFFIXES.iter().find(|(candidate, _)| *candidate == suffix) {
        return Ok(parsed * factor);
    }

    let exponent = suffix.strip_prefix(['e', 'E']).and_then(|digits| digits.parse::<i32>().ok());
    match exponent {
        // Parse the whole text as a float, which avoids a rounding error from multiplying.
        Some(-300..=300) => {
            text.parse().map_err(|_| invalid(message!("expected a number", "应为数")))
        }
        _ => {
            let suffixes: Vec<_> =
                SUFFIXES.iter().map(|(name, _)| *name).filter(|name| !name.is_empty()).collect();
            Err(invalid(message!(
                "there is no suffix {:?}: expected one of {}, or an exponent such as e3",
                "没有后缀“{}”：可用的有 {}，或者 e3 这样的指数",
                truncate_for_message(suffix),
                suffixes.join(", ")
            )))
        }
    }
}

/// Parses a Compose memory size into mebibytes. It is a number of bytes, optionally with a unit
/// such as b, k, kb, m, mb, g, gb, t or tb.
pub fn parse_memory(node: &Node) -> Result<f64, ReadError> {
    const EXPECTED: Phrase =
        phrase!("an amount of memory such as 512m or 1gb", "内存大小，如 512m 或 1gb");
    let text = match &node.value {
        Value::Unsigned(value) => return Ok(*value as f64 / MEBIBYTE),
        Value::Text(text) => text.trim().to_ascii_lowercase(),
        _ => return Err(unexpected_value_error(node, EXPECTED)),
    };
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, suffix) = text.split_at(end);
    let number: f64 = number.parse().map_err(|_| unexpected_value_error(node, EXPECTED))?;
    let factor = match suffix.trim() {
        "" | "b" => 1.0,
        "k" | "kb" | "ki" | "kib" => 1_024.0,
        "m" | "mb" | "mi" | "mib" => MEBIBYTE,
        "g" | "gb" | "gi" | "gib" => 1_073_741_824.0,
        "t" | "tb" | "ti" | "tib" => 1_099_511_627_776.0,
        other => {
            let message = message!(
                "there is no unit {:?}: expected one of b, k, m, g, t",
                "没有单位“{}”：可用的有 b、k、m、g、t",
                truncate_for_message(other)
            );
            return Err(ReadError::at(node.mark, message));
        }
    };
    Ok(number * factor / MEBIBYTE)
}
