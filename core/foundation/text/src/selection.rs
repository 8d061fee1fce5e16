//! The language in which the current thread displays errors and notes (warnings about the input).
//! The default is English, and the page selects its reader's language.

use crate::Language;
use std::cell::Cell;

thread_local! {
    static SELECTED: Cell<Language> = const { Cell::new(Language::En) };
}

/// Returns the language of errors and notes on this thread.
pub fn selected_language() -> Language {
    SELECTED.get()
}

/// Selects the language of all later errors and notes on this thread.
pub fn select_language(language: Language) {
    SELECTED.set(language);
}

/// Runs `action` with `language` selected, and then restores the previous selection.
pub fn with_language<T>(language: Language, action: impl FnOnce() -> T) -> T {
    let _restore = RestoreOnDrop(SELECTED.replace(language));
    action()
}

/// A guard that restores a selection, even after a panic.
struct RestoreOnDrop(Language);

impl Drop for RestoreOnDrop {
    fn drop(&mut self) {
        select_language(self.0);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_nested_selection_restores_the_outer_one() {
        with_language(Language::Zh, || {
            assert_eq!(with_language(Language::En, selected_language), Language::En);
            assert_eq!(selected_language(), Language::Zh);
        });
        assert_eq!(selected_language(), Language::En);
    }
}
