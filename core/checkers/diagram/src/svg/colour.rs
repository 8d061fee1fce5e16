//! Colours, named as in the web page's style sheet.

use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The palette in which a figure is rendered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ColourScheme {
    /// The palette for light backgrounds. Inside a page that defines the style sheet's colour
    /// variables, the page's colours apply instead.
    #[default]
    Light,
    /// The palette for dark backgrounds, such as on a projector.
    Dark,
    /// The greyscale palette for printing on white paper.
    Print,
}

impl ColourScheme {
    /// All colour schemes.
    pub const ALL: [Self; 3] = [Self::Light, Self::Dark, Self::Print];

    /// Returns the scheme's name in CSS classes and on the command line.
    pub fn class_name(self) -> &'static str {
        match self {
            Self::Light => "light",
            Self::Dark => "dark",
            Self::Print => "print",
        }
    }

    /// Returns a function that maps each colour to its hex code in this scheme.
    pub fn palette(self) -> fn(Colour) -> &'static str {
        match self {
            Self::Light => |colour| colour.hex(Self::Light),
            Self::Dark => |colour| colour.hex(Self::Dark),
            Self::Print => |colour| colour.hex(Self::Print),
        }
    }

    /// Returns the CSS rules for the colours in use. Each rule is scoped to the scheme's class,
    /// because one page may contain figures with different schemes.
    pub(super) fn css_rules(self, fills: &BTreeSet<Colour>, strokes: &BTreeSet<Colour>) -> String {
        let mut out = String::new();
        let root = format!(".switchyard-{}", self.class_name());
        let declarations = |colour_scheme: Self| -> String {
            let used = fills.union(strokes);
            used.map(|colour| format!("--{}:{};", colour.token(), colour.hex(colour_scheme)))
                .collect()
        };
        // The light scheme inherits the colours of the surrounding page. The others are chosen
        // explicitly, so they override them.
        if self != Self::Light {
            let _ = writeln!(out, "{root}{{{}}}", declarations(self));
        }
        let _ = writeln!(out, "{root} text{{font-variant-numeric:tabular-nums}}");
        for (prefix, property, colours) in [("f", "fill", fills), ("s", "stroke", strokes)] {
            for colour in colours {
                let key = colour.key();
                let token = colour.token();
                let hex = colour.hex(self);
                let _ = writeln!(out, "{root} .{prefix}-{key}{{{property}:var(--{token},{hex})}}");
            }
        }
        if self != Self::Print {
            let _ = writeln!(out, "@media print{{{root}{{{}}}}}", declarations(Self::Print));
        }
        out
    }
}

macro_rules! colours {
    ($($name:ident $key:literal $token:literal $light:literal $dark:literal $print:literal;)*) => {
        /// A colour, named by its role. The palettes of consensus terms and of task classes are
        /// named by hue.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Colour { $($name),* }

        impl Colour {
            /// All colours.
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// Returns the colour's name in the figure's CSS classes.
            pub(super) fn key(self) -> &'static str {
                match self { $(Self::$name => $key),* }
            }

            /// Returns the name of the colour's CSS variable in the page's style sheet.
            pub(super) fn token(self) -> &'static str {
                match self { $(Self::$name => $token),* }
            }

            /// Returns a `var(...)` reference to the colour, which follows the page's current
            /// theme.
            pub fn variable(self) -> &'static str {
                match self { $(Self::$name => concat!("var(--", $token, ")")),* }
            }

            /// Returns the colour's hex code in `colour_scheme`.
            pub(crate) fn hex(self, colour_scheme: ColourScheme) -> &'static str {
                let [light, dark, print] = match self { $(Self::$name => [$light, $dark, $print]),* };
                match colour_scheme {
                    ColourScheme::Light => light,
                    ColourScheme::Dark => dark,
                    ColourScheme::Print => print,
                }
            }
        }
    };
}

// The columns are: variant, class name, CSS variable, and the light, dark and print values. Print
// has only greys, so there consensus terms and task classes are recognised by their numbers and
// shapes.
colours! {
    PageBackground "ground" "ground" "#faf9f6" "#12151b" "#ffffff";
    StageBackground "stage" "stage" "#f5f3ee" "#151920" "#ffffff";
    Panel "panel" "panel" "#ffffff" "#191d25" "#ffffff";
    Text "ink" "ink" "#1c2330" "#e8eaee" "#000000";
    MutedText "soft" "soft" "#5c6675" "#9aa4b2" "#333333";
    Line "line" "line" "#e4e1d9" "#2a303b" "#bbbbbb";
    NetworkLink "link" "link" "#8e8a7c" "#616a78" "#777777";
    StrongLine "strong" "line-strong" "#8b8778" "#6d7787" "#555555";
    Accent "accent" "accent" "#2f55d4" "#8ea6ff" "#000000";
    Bad "bad" "bad" "#b3261e" "#ff8d84" "#000000";
    AccentTint "accent-wash" "accent-wash" "#eef1fd" "#222a42" "#eeeeee";
    BadTint "bad-wash" "bad-wash" "#fbeae8" "#3a2225" "#eeeeee";
    Tint "wash" "figure-wash" "#2f55d4" "#8ea6ff" "#ffffff";
    Good "good" "good" "#1f7a31" "#6fc982" "#000000";
    Blue "t0" "term-0" "#2a74d0" "#6c9dd5" "#4d4d4d";
    Purple "t1" "term-1" "#5b2f9e" "#ceb5ff" "#000000";
    Green "t2" "term-2" "#28551a" "#5c9439" "#6e6e6e";
    Amber "t3" "term-3" "#817619" "#d3b547" "#262626";
    Petrol "t4" "term-4" "#2b6b74" "#7ae0d1" "#5e5e5e";
    Navy "t5" "term-5" "#232c44" "#a2a8b7" "#3a3a3a";
    TextOnTerm "on" "on-term-ink" "#ffffff" "#12151b" "#ffffff";
    TextOnFill "on-class" "on-class" "#ffffff" "#12151b" "#ffffff";
    Indigo "c0" "class-0" "#2139b6" "#6d7ae0" "#5a5a5a";
    Orange "c1" "class-1" "#bd5714" "#eab138" "#9a9a9a";
    Plum "c2" "class-2" "#680c68" "#f7b7f8" "#111111";
    Teal "c3" "class-3" "#27837a" "#45c7c3" "#777777";
    Olive "c4" "class-4" "#5a4e06" "#c2c07f" "#333333";
    Violet "c5" "class-5" "#7d5cbb" "#ae9ae6" "#888888";
    Brown "c6" "class-6" "#8e5241" "#b7735e" "#444444";
    Slate "c7" "class-7" "#4a5266" "#c3cfbc" "#666666";
    Waiting "wait" "waiting" "#f7a02c" "#975306" "#bbbbbb";
}

impl Colour {
    /// Returns the colour of a consensus term, cycling through six colours. Term 0 is grey.
    pub fn for_term(term: u64) -> Self {
        const TERMS: [Colour; 6] = [
            Colour::Blue,
            Colour::Purple,
            Colour::Green,
            Colour::Amber,
            Colour::Petrol,
            Colour::Navy,
        ];
        match term {
            0 => Self::StrongLine,
            term => TERMS[((term - 1) % 6) as usize],
        }
    }

    /// Returns the colour of a task class.
    pub fn for_class(class: u16) -> Self {
        const CLASSES: [Colour; 8] = [
            Colour::Indigo,
            Colour::Orange,
            Colour::Plum,
            Colour::Teal,
            Colour::Olive,
            Colour::Violet,
            Colour::Brown,
            Colour::Slate,
        ];
        CLASSES[usize::from(class % 8)]
    }
}
