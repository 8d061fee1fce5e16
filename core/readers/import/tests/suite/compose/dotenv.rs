//! The syntax of `.env` files.

use switchyard_import::compose::parse_env_file;

#[test]
fn lines_are_variables_with_their_values() {
    let text = "# a comment\n\nA=1\r\nexport B = two words # three\nC='$A # \\'x\\''\nD=\"a\\n\\$b\" # c\nE=x# y\nF=\n\
                G: yaml\nH='one\ntwo'\nI=\"open\nALONE\nJ=#none\nwhat is this\n=x\nK=a=b";
    let expected = [
        ("A", "1", false),
        ("B", "two words", false),
        ("C", "$A # 'x'", true),
        ("D", "a\n$$b", false),
        ("E", "x# y", false),
        ("F", "", false),
        ("G", "yaml", false),
        ("H", "one\ntwo", true),
        ("I", "\"open", false),
        ("J", "", false),
        ("K", "a=b", false),
    ];
    let (found, first_invalid) = parse_env_file(text);
    let found: Vec<_> =
        found.iter().map(|line| (line.name, line.value.as_str(), line.literal)).collect();
    assert_eq!(found, expected.to_vec());
    assert_eq!(first_invalid, Some(15));
}

#[test]
fn many_unclosed_quotes_parse_quickly() {
    assert_eq!(parse_env_file(&"A=\"\n".repeat(100_001)).0.len(), 50_001);
}
