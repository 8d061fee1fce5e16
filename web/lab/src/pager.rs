//! The pager of a long operation history or trace. A page is a time window; the background web
//! worker chooses them so that each fills the diagram.

use crate::controls::{format_count, icon_button};
use switchyard_diagram::Language;
use switchyard_text::translate;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, TargetCast, html};

/// The start and end of a time window.
type Window = (i64, i64);

/// The pages and the displayed time window. After a zoom, or around a violation, the window is not
/// one of the pages.
#[derive(Clone, Copy)]
pub struct Pager<'p> {
    /// Invariant: there are at least 2, and each begins where the one before ends.
    pages: &'p [Window],
    window: Window,
}

impl<'p> Pager<'p> {
    /// Creates a pager, or returns `None` if there are fewer than two pages. A `requested` page
    /// counts as current even before it is drawn, so that no key press is lost, and even if it is
    /// drawn narrower because it holds too much.
    pub fn new(pages: &'p [Window], requested: Option<Window>, drawn: Window) -> Option<Self> {
        let window = requested.filter(|window| pages.contains(window)).unwrap_or(drawn);
        (pages.len() > 1).then_some(Self { pages, window })
    }

    /// Returns the last page that starts before the window, so that paging skips nothing.
    fn previous(self) -> Option<Window> {
        let (window_start, _) = self.window;
        self.pages.iter().rev().find(|(start, _)| *start < window_start).copied()
    }

    fn next(self) -> Option<Window> {
        let (_, window_end) = self.window;
        self.pages.iter().find(|(_, end)| *end > window_end).copied()
    }

    /// Returns the 1-based numbers of the first and the last page that the window overlaps.
    fn page_numbers(self) -> (usize, usize) {
        let (window_start, window_end) = self.window;
        let first = self.pages.partition_point(|(start, _)| *start <= window_start).max(1);
        (first, self.pages.partition_point(|(start, _)| *start < window_end).max(first))
    }

    fn is_on_a_page(self) -> bool {
        let (first, _) = self.page_numbers();
        self.pages[first - 1] == self.window
    }

    /// Describes the current position for a screen reader.
    fn describe(self, language: Language) -> String {
        let (first, last) = self.page_numbers();
        let total = format_count(self.pages.len() as u64);
        if self.is_on_a_page() {
            translate!(language, "Page {first} of {total}", "第 {first} 页，共 {total} 页")
        } else if first == last {
            translate!(
                language,
                "Part of page {first} of {total}",
                "第 {first} 页的一部分，共 {total} 页"
            )
        } else {
            translate!(
                language,
                "Pages {first} to {last} of {total}",
                "第 {first} 至 {last} 页，共 {total} 页"
            )
        }
    }

    /// Renders the page number field and the two buttons. The buttons come last, one Shift+Tab from
    /// the diagram.
    pub fn view(self, language: Language, show: &Callback<Window>) -> Html {
        let (first, last) = self.page_numbers();
        let total = format_count(self.pages.len() as u64);
        let value = if self.is_on_a_page() { first.to_string() } else { String::new() };
        let placeholder =
            if first == last { first.to_string() } else { format!("{first}–{last}") };

        let pages = self.pages.to_vec();
        let show_page = show.clone();
        let onchange = move |event: Event| {
            if let Some(page) = nearest_page(
                &pages,
                event.target_unchecked_into::<HtmlInputElement>().value_as_number(),
            ) {
                show_page.emit(page);
            }
        };
        let button = |id, label, path, page: Option<Window>| {
            icon_button(id, label, path, page.map(|page| show.reform(move |_| page)))
        };

        html! {
            <div class="pager" role="group" aria-label={translate!(language, "Pages", "分页")}>
                <label>
                    { translate!(language, "Page ", "第 ") }
                    <input type="number" min="1" max={self.pages.len().to_string()} data-testid="page" {value} {placeholder} {onchange} />
                    { translate!(language, " of {total}", " 页，共 {total} 页") }
                </label>
                <div class="moves">
                    { button("previous-page", translate!(language, "Previous page", "上一页"), "M10 3 5 8l5 5", self.previous()) }
                    { button("next-page", translate!(language, "Next page", "下一页"), "M6 3l5 5-5 5", self.next()) }
                </div>
                <span class="unseen" role="status" data-testid="page-status">{ self.describe(language) }</span>
            </div>
        }
    }
}

/// Returns the page nearest to a typed number, or `None` for an empty field.
fn nearest_page(pages: &[Window], number: f64) -> Option<Window> {
    (!number.is_nan()).then(|| pages[(number as usize).clamp(1, pages.len()) - 1])
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGES: [Window; 3] = [(0, 10), (10, 20), (20, 30)];

    #[test]
    fn paging_from_any_window_skips_nothing() {
        let cases = [
            ((0, 10), None, Some((10, 20)), "Page 1 of 3"),
            ((10, 20), Some((0, 10)), Some((20, 30)), "Page 2 of 3"),
            ((20, 30), Some((10, 20)), None, "Page 3 of 3"),
            ((12, 15), Some((10, 20)), Some((10, 20)), "Part of page 2 of 3"),
            ((30, 30), Some((20, 30)), None, "Part of page 3 of 3"),
            ((5, 25), Some((0, 10)), Some((20, 30)), "Pages 1 to 3 of 3"),
        ];
        for (window, previous, next, position) in cases {
            let pager = Pager::new(&PAGES, None, window).unwrap();
            assert_eq!(pager.previous(), previous);
            assert_eq!(pager.next(), next);
            assert_eq!(&*pager.describe(Language::En), position);
        }
        assert!(Pager::new(&PAGES[..1], None, (0, 5)).is_none());
    }

    #[test]
    fn a_requested_page_counts_before_it_is_drawn_and_a_requested_zoom_does_not() {
        let position = |requested| {
            Pager::new(&PAGES, Some(requested), (0, 10)).unwrap().describe(Language::Zh)
        };
        assert_eq!([(10, 20), (0, 25)].map(position), ["第 2 页，共 3 页", "第 1 页，共 3 页"]);
    }

    #[test]
    fn a_typed_number_leads_to_the_nearest_page() {
        let pages = [-4.0, 2.0, 1e30, f64::NAN].map(|number| nearest_page(&PAGES, number));
        assert_eq!(pages, [Some((0, 10)), Some((10, 20)), Some((20, 30)), None]);
    }
}
