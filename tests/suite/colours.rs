//! Tests of the web page's colours, read from its style sheet: the colours of consensus terms and
//! of task classes stay distinct under colour blindness and are never red, and text is legible.

use std::collections::BTreeMap;

use palette::{
    IntoColor, Lab, Lch, LinSrgb, Srgb,
    color_difference::{Ciede2000, Wcag21RelativeContrast},
};

const TOKENS: &str = include_str!("../../static/styles/tokens.css");

/// The minimum CIEDE2000 difference between two colours with different meanings. A difference of
/// about 2 is just visible side by side.
const MIN_DIFFERENCE: f32 = 9.0;

/// Matrices that simulate each kind of colour vision in linear RGB: G. M. Machado, M. M. Oliveira,
/// L. A. F. Fernandes, "A Physiologically-based Model for Simulation of Color Vision Deficiency",
/// IEEE TVCG 15(6), 2009, table 1, severity 1.0.
const VISIONS: [(&str, [[f32; 3]; 3]); 4] = [
    ("full colour vision", [[1.0, 0.0, 0.0], [0.0, 1.0, 0.0], [0.0, 0.0, 1.0]]),
    (
        "protanopia",
        [
            [0.152286, 1.052583, -0.204868],
            [0.114503, 0.786281, 0.099216],
            [-0.003882, -0.048116, 1.051998],
        ],
    ),
    (
        "deuteranopia",
        [
            [0.367322, 0.860646, -0.227968],
            [0.280085, 0.672501, 0.047413],
            [-0.011820, 0.042940, 0.968881],
        ],
    ),
    (
        "tritanopia",
        [
            [1.255528, -0.076749, -0.178779],
            [-0.078411, 0.930809, 0.147602],
            [0.004733, 0.691367, 0.303900],
        ],
    ),
];

type Theme = BTreeMap<&'static str, &'static str>;

/// Returns the design tokens (CSS custom properties) in the block of `selector`.
fn tokens_in_block(selector: &str) -> Theme {
    let (_, after) =
        TOKENS.split_once(&format!("{selector} {{")).unwrap_or_else(|| panic!("no {selector}"));
    let body = after.split_once('}').expect("the CSS block has a closing brace").0;
    let tokens = body
        .lines()
        .filter_map(|line| line.trim().strip_prefix("--")?.strip_suffix(';')?.split_once(": "));
    tokens.collect()
}

/// Returns each theme with all its tokens. A token that a theme does not set has its value from the
/// light theme.
fn themes() -> Vec<(&'static str, Theme)> {
    let light = tokens_in_block(":root");
    let with_overrides =
        |selector| light.clone().into_iter().chain(tokens_in_block(selector)).collect();
    let [dark, projector] =
        [r#":root[data-theme="dark"]"#, r#":root[data-theme="projector"]"#].map(with_overrides);
    vec![("light", light), ("dark", dark), ("projector", projector)]
}

fn colour(theme: &Theme, name: &str) -> Srgb<f32> {
    let value = theme.get(name).unwrap_or_else(|| panic!("no --{name}"));
    let parsed: Srgb<u8> = value.parse().unwrap_or_else(|_| panic!("--{name} is {value}"));
    parsed.into_format()
}

fn perceived(colour: Srgb<f32>, matrix: &[[f32; 3]; 3]) -> Lab {
    let LinSrgb { red, green, blue, .. } = colour.into_linear();
    let [red, green, blue] =
        matrix.map(|row| (row[0] * red + row[1] * green + row[2] * blue).clamp(0.0, 1.0));
    LinSrgb::new(red, green, blue).into_color()
}

fn numbered_tokens(name: &str, count: usize) -> Vec<String> {
    (0..count).map(|index| format!("{name}-{index}")).collect()
}

#[test]
fn term_and_class_colours_are_distinct_with_any_kind_of_colour_vision() {
    for (name, theme) in themes() {
        for members in [numbered_tokens("term", 6), numbered_tokens("class", 8)] {
            for (vision, matrix) in &VISIONS {
                for (index, first) in members.iter().enumerate() {
                    for second in &members[..index] {
                        let [a, b] =
                            [first, second].map(|token| perceived(colour(&theme, token), matrix));
                        let difference = a.difference(b);
                        assert!(
                            difference >= MIN_DIFFERENCE,
                            "{name}, {vision}: {first} and {second} are {difference} apart"
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn waiting_running_and_ghostly_tasks_are_distinct_with_any_kind_of_colour_vision() {
    for (name, theme) in themes() {
        for (vision, matrix) in &VISIONS {
            let [waiting, running, ghost] = ["waiting", "class-0", "line-strong"]
                .map(|token| perceived(colour(&theme, token), matrix));
            for (first, second) in [(waiting, running), (waiting, ghost), (running, ghost)] {
                let difference = first.difference(second);
                assert!(difference >= MIN_DIFFERENCE, "{name}, {vision}: {difference}");
            }
        }
    }
}

#[test]
fn no_term_or_class_has_the_red_of_a_fault() {
    /// The chroma below which a colour is a grey or a brown, whatever its hue.
    const VIVID_CHROMA: f32 = 35.0;
    // The hues in CIELCh from pink to scarlet. Orange begins above them.
    let is_red = |colour: Srgb<f32>| {
        let Lch { chroma, hue, .. }: Lch = colour.into_linear::<f32>().into_color();
        chroma >= VIVID_CHROMA && (-25.0..50.0).contains(&hue.into_degrees())
    };
    for (name, theme) in themes() {
        assert!(is_red(colour(&theme, "bad")), "{name}");
        for token in [numbered_tokens("term", 6), numbered_tokens("class", 8)].concat() {
            assert!(!is_red(colour(&theme, &token)), "{name}: {token} is red");
        }
    }
}

#[test]
fn text_has_a_contrast_of_4_5_and_marks_have_3_in_every_theme() {
    const BACKGROUNDS: [&str; 3] = ["panel", "ground", "stage"];
    for (name, theme) in themes() {
        let contrast = |foreground: &str, background: &str| {
            colour(&theme, foreground).relative_contrast(colour(&theme, background))
        };
        let assert_contrast = |min: f32, foreground: &str, background: &str| {
            let actual = contrast(foreground, background);
            assert!(
                actual >= min,
                "{name}: {foreground} on {background} has a contrast of {actual}"
            );
        };

        for background in BACKGROUNDS {
            for text in ["ink", "soft", "accent", "bad", "good"] {
                assert_contrast(4.5, text, background);
            }
            for line in ["line-strong", "link"] {
                assert_contrast(3.0, line, background);
            }
            for mark in [numbered_tokens("term", 6), numbered_tokens("class", 8)].concat() {
                assert_contrast(3.0, &mark, background);
            }
        }

        for term in numbered_tokens("term", 6) {
            assert_contrast(4.5, "on-term-ink", &term);
        }
        for class in numbered_tokens("class", 8) {
            assert_contrast(4.5, "on-class", &class);
        }

        let tinted_pairs = [
            ("accent", "accent-wash"),
            ("ink", "accent-wash"),
            ("ink", "bad-wash"),
            ("bad", "bad-wash"),
            ("ink", "waiting"),
        ];
        for (text, tint) in tinted_pairs {
            assert_contrast(4.5, text, tint);
        }
        assert_contrast(4.5, "soft", "accent-wash");
        assert_contrast(4.5, "accent-ink", "accent");

        if name == "projector" {
            for background in BACKGROUNDS {
                assert_contrast(7.0, "soft", background);
            }
            assert_contrast(3.0, "line", "panel");
        }
    }
}

#[test]
fn the_dark_theme_is_the_same_when_the_system_asks_for_it() {
    let system = tokens_in_block(r#":root:not([data-theme="light"], [data-theme="projector"])"#);
    assert_eq!(system, tokens_in_block(r#":root[data-theme="dark"]"#));
}
