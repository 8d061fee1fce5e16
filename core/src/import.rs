//! Imports files of other formats as scenarios.
//!
//! The description continues in [`mod@switchyard_api::import`].

pub use switchyard_api::import::{
    FileLoader, Format, Imported, open, open_as, open_several, open_with_loader,
};

pub mod table {
    //! Tables of tasks, as files and as pasted text: a task per row, and notes on what is skipped.
    //!
    //! The description continues in [`mod@switchyard_api::import::table`].

    pub use switchyard_api::import::table::{Table, read};
}
