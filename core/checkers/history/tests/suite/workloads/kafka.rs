//! Tests of the anomalies (findings) that the checker of Maelstrom's `kafka` workload reports. Each
//! case pairs a history of `process operation value => outcome` entries with the expected findings.
//! Those in brackets count only under rules stricter than Maelstrom's.

use super::assert_findings;
use switchyard_history::workload::Workload::Kafka;

#[test]
fn each_message_has_one_offset_and_is_polled() {
    assert_findings(
        Kafka,
        &[
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",8]] => ok [["send","k",[5,8]]];
               0 send [["send","k",9]] => info;
               1 crash null => info;
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7],[5,8]]}]]"#,
                "",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               1 send [["send","k",8]] => ok [["send","k",[0,8]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]]"#,
                "inconsistent-offsets unseen",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7],[1,7]]}]]"#,
                "duplicate",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",8]] => ok [["send","k",[1,8]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[1,8]]}]]"#,
                "lost-write unseen",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",8]] => ok [["send","k",[1,8]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]]"#,
                "unseen",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",8]] => error 11;
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7],[1,8]]}]]"#,
                "G1a",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7],[1,8]]}]]"#,
                "[unexpected]",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",8]] => ok [["send","k",[1e30,8]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]]"#,
                "[malformed]",
            ),
        ],
    );
}

#[test]
fn a_client_moves_forward_entry_by_entry() {
    assert_findings(
        Kafka,
        &[
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",9]] => ok [["send","k",[5,9]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7],[5,9]]}]];
               1 send [["send","k",8]] => ok [["send","k",[2,8]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[2,8]]}]]"#,
                "int-poll-skip",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               0 send [["send","k",9]] => ok [["send","k",[5,9]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]];
               1 poll [["poll"]] => ok [["poll",{"k":[[5,9]]}]];
               1 send [["send","k",8]] => ok [["send","k",[2,8]]];
               2 poll [["poll"]] => ok [["poll",{"k":[[2,8]]}]]"#,
                "poll-skip",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7],[0,7]]}]]"#,
                "int-nonmonotonic-poll",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]]"#,
                "nonmonotonic-poll",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[0,7]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]];
               1 assign ["k"] => ok {"k":0};
               1 poll [["poll"]] => ok [["poll",{"k":[[0,7]]}]]"#,
                "",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[1,7]]];
               0 send [["send","k",8]] => ok [["send","k",[0,8]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[0,8],[1,7]]}]]"#,
                "nonmonotonic-send",
            ),
        ],
    );
}

#[test]
fn committed_offsets_are_kept() {
    assert_findings(
        Kafka,
        &[
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[1,7]]];
               2 assign ["k"] => ok {"k":0};
               2 assign ["k"] => ok {"k":null};
               1 poll [["poll"]] => ok [["poll",{"k":[[1,7]]}]];
               2 assign ["k"] => ok {"k":1}"#,
                "",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[1,7]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[1,7]]}]];
               2 assign ["k"] => ok {"k":null}"#,
                "[lost-commit]",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[1,7]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[1,7]]}]];
               2 assign ["k"] => ok {"k":4}"#,
                "[unexpected-commit]",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[1,7]]];
               0 send [["send","k",8]] => ok [["send","k",[2,8]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[1,7]]}]];
               1 poll [["poll"]] => ok [["poll",{"k":[[2,8]]}]];
               2 assign ["k"] => ok {"k":1}"#,
                "[lost-commit]",
            ),
            (
                r#"0 send [["send","k",7]] => ok [["send","k",[1,7]]];
               0 send [["send","k",8]] => ok [["send","k",[2,8]]];
               1 poll [["poll"]] => ok [["poll",{"k":[[1,7],[2,8]]}]];
               3 poll [["poll"]] => ok [["poll",{"k":[[1,7]]}]];
               2 assign ["k"] => ok {"k":1};
               2 assign ["k"] => ok {"k":2}"#,
                "",
            ),
        ],
    );
}
