//! The string catalogue: every string of the page, with English and Simplified Chinese side by
//! side, in sections.
//!
//! Each submodule holds the sections of one topic as a macro, which appends them to its input and
//! calls the next submodule's macro. The last macro turns all sections into one enum.

macro_rules! catalogue {
    ($({ $($key:ident: $english:literal, $chinese:literal;)* })*) => {
        /// The key of a translatable string of the page.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[allow(missing_docs)]
        pub enum Text { $($($key,)*)* }

        impl Text {
            /// All keys, in catalogue order.
            pub const ALL: &'static [Self] = &[$($(Self::$key,)*)*];

            /// Returns the English text.
            pub fn english(self) -> &'static str {
                const TABLE: &[&str] = &[$($($english,)*)*];
                TABLE[self as usize]
            }

            /// Returns the Chinese text.
            pub fn chinese(self) -> &'static str {
                const TABLE: &[&str] = &[$($($chinese,)*)*];
                TABLE[self as usize]
            }
        }
    };
}

/// Defines a macro `$name` that appends a file's sections to its input and calls the next macro in
/// the chain.
macro_rules! sections {
    ($dollar:tt $name:ident: $($sections:tt)*) => {
        macro_rules! $name {
            ([$dollar next:ident $dollar($dollar rest:ident)*] $dollar($dollar before:tt)*) => {
                $dollar next! { [$dollar($dollar rest)*] $dollar($dollar before)* $($sections)* }
            };
        }
    };
}

#[macro_use]
mod page_layout;
#[macro_use]
mod stage;
#[macro_use]
mod time;
#[macro_use]
mod inspector;
#[macro_use]
mod panels;
#[macro_use]
mod control_plane;
#[macro_use]
mod disks;
#[macro_use]
mod containers;
#[macro_use]
mod events;
#[macro_use]
mod race;
#[macro_use]
mod jobs;
#[macro_use]
mod files;
#[macro_use]
mod embed;
#[macro_use]
mod exercise_editor;
#[macro_use]
mod builder;
#[macro_use]
mod script;
#[macro_use]
mod presentation;
#[macro_use]
mod protocols;
#[macro_use]
mod resilience;
#[macro_use]
mod elastic;
#[macro_use]
mod batch;
#[macro_use]
mod cluster;
#[macro_use]
mod database;
#[macro_use]
mod subject;

/// Ends the macro chain by passing all collected sections to `catalogue!`.
macro_rules! gathered {
    ([] $($sections:tt)*) => { catalogue! { $($sections)* } };
}

frame! { [stage time inspector panels plane disks containers events race jobs files embed maker builder script present protocols resilience elastic batch cluster database subject queue_picture balance_picture ring_picture packing_picture job_picture autoscale_picture requests_picture detector_picture paxos_picture logs_picture gathered] }
