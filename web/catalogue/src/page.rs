//! Every label and sentence of the page, with English and Simplified Chinese side by side.
//!
//! Each submodule is a section about one topic, and adds its constants to [`Text`]. A new section
//! needs a `mod` line and a line in `SECTIONS`.
//!
//! A `Text` is a row number, and a section stores one string for each language, which is split into
//! rows at its first use. A pointer to each text would make the download larger, because addresses
//! compress badly. The small program needs few texts, so there a `Text` does point to its words.

#![cfg_attr(small_program, allow(dead_code, unused_imports))]

/// Defines a section, and a constant of [`Text`] for each line `Key: "English", "Chinese";`.
macro_rules! texts {
    ($($key:ident: $english:literal, $chinese:literal;)*) => {
        use crate::page::{Section, Text};

        pub(in crate::page) const SECTION: Section = Section {
            module: module_path!(),
            row_count: [$(Offset::$key),*].len(),
            english: concat!($($english, '\0'),*),
            chinese: concat!($($chinese, '\0'),*),
            #[cfg(test)]
            keys: &[$(stringify!($key)),*],
        };

        const FIRST_ROW: usize = SECTION.first_row();

        /// The position of each text within this section.
        #[allow(clippy::enum_variant_names)]
        enum Offset { $($key),* }

        // The constants are used like the variants of an enum, and are named like them.
        #[allow(missing_docs, non_upper_case_globals)]
        impl Text {
            $(pub const $key: Self = Self {
                number: Self::number_of(FIRST_ROW + Offset::$key as usize),
                #[cfg(small_program)]
                words: &concat!($english, '\0', $chinese),
            };)*
        }
    };
}

mod page_layout;
// The main picture, with its headline and caption.
mod stage;
mod picture_controls;
mod time;
mod inspector;
mod panels;
mod control_plane;
mod narration;
mod past_events;
mod disks;
mod containers;
mod events;
// Side-by-side comparisons of policies.
mod race;
mod jobs;
mod files;
mod embed;
mod exercise_editor;
mod brief;
mod game;
mod beat;
mod overview;
mod own_raft;
// The scenario builder.
mod builder;
mod settings;
mod script;
mod code;
mod presentation;
mod story;
mod protocols;
mod protocol_verdicts;
mod message_cards;
mod resilience;
// Autoscalers, costs and sharded data.
mod elastic;
mod batch;
mod cluster;
mod database;
// The diagrams that are specific to a scenario's topic.
mod pictures {
    pub mod common;
    pub mod control_ring;
    pub mod queue;
    pub mod balance;
    pub mod ring;
    pub mod packing;
    pub mod funnel;
    pub mod job;
    pub mod scheduler;
    pub mod autoscale;
    pub mod requests;
    pub mod system_charts;
    pub mod detector;
    pub mod paxos;
    pub mod logs;
    pub mod results;
    pub mod cluster_parts;
    pub mod system_diagram;
}
#[cfg(test)]
mod tests;

use crate::{Lang, pseudo_locale};
use std::fmt;
use std::num::NonZeroU16;
use std::sync::LazyLock;
use switchyard_text::Template;

const SECTIONS: &[Section] = &[
    page_layout::SECTION,
    stage::SECTION,
    picture_controls::SECTION,
    time::SECTION,
    inspector::SECTION,
    panels::SECTION,
    control_plane::SECTION,
    narration::SECTION,
    past_events::SECTION,
    disks::SECTION,
    containers::SECTION,
    events::SECTION,
    race::SECTION,
    jobs::SECTION,
    files::SECTION,
    embed::SECTION,
    exercise_editor::SECTION,
    brief::SECTION,
    game::SECTION,
    beat::SECTION,
    overview::SECTION,
    own_raft::SECTION,
    builder::SECTION,
    settings::SECTION,
    script::SECTION,
    code::SECTION,
    presentation::SECTION,
    story::SECTION,
    protocols::SECTION,
    protocol_verdicts::SECTION,
    message_cards::SECTION,
    resilience::SECTION,
    elastic::SECTION,
    batch::SECTION,
    cluster::SECTION,
    database::SECTION,
    pictures::common::SECTION,
    pictures::control_ring::SECTION,
    pictures::queue::SECTION,
    pictures::balance::SECTION,
    pictures::ring::SECTION,
    pictures::packing::SECTION,
    pictures::funnel::SECTION,
    pictures::job::SECTION,
    pictures::scheduler::SECTION,
    pictures::autoscale::SECTION,
    pictures::requests::SECTION,
    pictures::system_charts::SECTION,
    pictures::detector::SECTION,
    pictures::paxos::SECTION,
    pictures::logs::SECTION,
    pictures::results::SECTION,
    pictures::cluster_parts::SECTION,
    pictures::system_diagram::SECTION,
];

/// The key of a translatable string of the page. Two keys differ even if their words are the same.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Text {
    /// The row in the tables, counted from 1 so that an `Option<Text>` takes no extra space.
    number: NonZeroU16,
    /// The English text, a NUL character and the Chinese text.
    #[cfg(small_program)]
    words: &'static &'static str,
}

impl Text {
    /// Returns the English text.
    pub fn english(self) -> &'static str {
        self.look_up(Lang::En)
    }

    /// Returns the Chinese text.
    pub fn chinese(self) -> &'static str {
        self.look_up(Lang::Zh)
    }

    /// Returns all texts, in the order of their sections.
    #[cfg(test)]
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        let count = SECTIONS.iter().map(|section| section.row_count).sum();
        (0..count).map(|row| Self { number: Self::number_of(row) })
    }

    const fn number_of(row: usize) -> NonZeroU16 {
        NonZeroU16::new(row as u16 + 1).expect("numbers begin at 1")
    }

    #[cfg(not(small_program))]
    fn look_up(self, lang: Lang) -> &'static str {
        static ENGLISH: LazyLock<Vec<&str>> = LazyLock::new(|| rows(Lang::En));
        static CHINESE: LazyLock<Vec<&str>> = LazyLock::new(|| rows(Lang::Zh));
        lang.pick(&ENGLISH, &CHINESE)[self.row()]
    }

    #[cfg(small_program)]
    fn look_up(self, lang: Lang) -> &'static str {
        let (english, chinese) = self.words.split_once('\0').unwrap_or_default();
        lang.pick(english, chinese)
    }

    fn row(self) -> usize {
        usize::from(self.number.get()) - 1
    }
}

impl Template for Text {
    fn words(self, lang: Lang) -> &'static str {
        match lang {
            Lang::En => pseudo_locale::apply(self.english()),
            Lang::Zh => self.chinese(),
        }
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Text({:?})", self.english())
    }
}

/// The texts of one submodule.
struct Section {
    /// The path of the submodule, which identifies the section.
    module: &'static str,
    row_count: usize,
    /// The English texts, each followed by a NUL character.
    english: &'static str,
    /// The Chinese texts, in the same form.
    chinese: &'static str,
    /// The names of the constants, in the order of the texts.
    #[cfg(test)]
    keys: &'static [&'static str],
}

impl Section {
    /// Returns the row of this section's first text in the joined tables.
    const fn first_row(&self) -> usize {
        let mut row = 0;
        let mut index = 0;
        // `==` cannot compare strings at compile time.
        while !SECTIONS[index].module.eq_ignore_ascii_case(self.module) {
            row += SECTIONS[index].row_count;
            index += 1;
            assert!(index < SECTIONS.len(), "add this section to `SECTIONS`");
        }
        row
    }
}

/// Returns the texts of all sections in `lang`.
fn rows(lang: Lang) -> Vec<&'static str> {
    let joined = SECTIONS.iter().map(|section| lang.pick(section.english, section.chinese));
    joined.flat_map(|texts| texts.split_terminator('\0')).collect()
}
