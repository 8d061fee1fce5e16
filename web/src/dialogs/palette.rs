//! The command palette: a fuzzy search over all `ACTIONS` and all navigation targets.
//!
//! The palette is a combobox with a list box. The cursor stays in the field, the arrow keys move
//! the highlight, Enter runs the highlighted entry and Escape closes it. The palette has no page
//! index of its own: the results of the site search follow the best matches. Unavailable actions
//! come last, with the reason.

use crate::state::action::ActionContext;
use crate::state::{Command, Scene, SelectedItem};
use crate::widgets::dialog::Modal;
use crate::{browser, page_url, panels};
use js_sys::{Array, Reflect};
use switchyard_api::view::Health;
use switchyard_view::actions::{ACTIONS, Action, shortcut_label};
use switchyard_view::library;
use switchyard_view::text::{Text, scenario_title};
use switchyard_view::theme::Theme;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::{Component, Context, Html, InputEvent, KeyboardEvent, TargetCast, html};

/// Number of match ranks (see `rank`). Entries that match less well are not listed.
const RANK_COUNT: u8 = 3;
/// Maximum number of tasks listed.
const TASKS_MAX: usize = 30;
/// Number of entries that Page Up and Page Down move by.
const PAGE_STEP: usize = 10;
/// The [`rank`] of a word whose letters occur in order, but not side by side.
pub(super) const SUBSEQUENCE_RANK: u8 = 2;

/// The effect of choosing an entry.
#[derive(Clone)]
enum EntryEffect {
    /// An action, whose command is determined when the entry is chosen.
    Action(&'static Action),
    /// A command, and the ID of the element to focus afterwards.
    Navigate(Box<Command>, String),
    /// The address of a page of the site.
    Page(String),
}

/// A row in the palette's list.
struct Entry {
    kind: String,
    label: String,
    /// An alternative name that the query can match.
    alias: &'static str,
    effect: EntryEffect,
    /// The reason why the entry is currently unavailable, if it is.
    unavailable_reason: Option<String>,
}

/// A message to the palette.
pub enum Msg {
    /// The query text changed.
    Query(String),
    /// A query, and the pages that the site search found for it.
    Found(String, Array),
    /// Moves the highlight by this many entries.
    Move(isize),
    /// Runs the entry at this index, or the highlighted entry for `None`.
    Pick(Option<usize>),
}

/// The command palette component.
pub struct Palette {
    query: String,
    entries: Vec<Entry>,
    highlighted: usize,
}

impl Component for Palette {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        Self {
            query: String::new(),
            entries: entries(cx.props(), "", &Array::new()),
            highlighted: 0,
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let scene = cx.props();
        match msg {
            Msg::Query(query) => {
                let query = query.trim().to_ascii_lowercase();
                *self = Self {
                    entries: entries(scene, &query, &Array::new()),
                    query: query.clone(),
                    highlighted: 0,
                };

                if let Some(found) = switchyard_browser::search_site(&query) {
                    let found = async {
                        JsFuture::from(found)
                            .await
                            .map_or_else(|_| Array::new(), JsCast::unchecked_into)
                    };
                    cx.link().send_future(async { Msg::Found(query, found.await) });
                }
            }
            // Ignore stale results, and do not reorder the entries once the user has moved the
            // highlight.
            Msg::Found(query, _) if query != self.query || self.highlighted > 0 => return false,
            Msg::Found(query, pages) => self.entries = entries(scene, &query, &pages),
            Msg::Move(offset) => {
                let last = self.entries.len().saturating_sub(1);
                self.highlighted = match (offset, self.highlighted) {
                    // A single step wraps around.
                    (1, current) if current == last => 0,
                    (-1, 0) => last,
                    (offset, current) => current.saturating_add_signed(offset).min(last),
                };
            }
            Msg::Pick(index) => {
                let Some(entry) = self.entries.get(index.unwrap_or(self.highlighted)) else {
                    return false;
                };
                match &entry.effect {
                    EntryEffect::Action(action) => {
                        let Ok(command) =
                            ActionContext::new(&scene.frame, &scene.ui).command(action)
                        else {
                            return false;
                        };
                        scene.send(Command::CloseDialog);
                        scene.send(command);
                    }
                    EntryEffect::Navigate(command, focus_id) => {
                        scene.send(Command::CloseDialog);
                        scene.send((**command).clone());
                        browser::focus_soon(focus_id.clone());
                    }
                    EntryEffect::Page(page) => {
                        scene.send(Command::CloseDialog);
                        page_url::go_to(page);
                    }
                }
                return false;
            }
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        // New frames need no rendering, because an action's availability is checked again when it
        // is chosen.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let oninput = link.callback(|event: InputEvent| {
            Msg::Query(
                event
                    .target_dyn_into::<HtmlInputElement>()
                    .map_or_else(String::new, |input| input.value()),
            )
        });

        let key_link = link.clone();
        let onkeydown = move |event: KeyboardEvent| {
            let msg = match event.key().as_str() {
                // Enter that ends a composition belongs to the input method.
                "Enter" if !event.is_composing() => Msg::Pick(None),
                "ArrowDown" => Msg::Move(1),
                "ArrowUp" => Msg::Move(-1),
                "PageDown" => Msg::Move(PAGE_STEP as isize),
                "PageUp" => Msg::Move(-(PAGE_STEP as isize)),
                _ => return,
            };
            event.prevent_default();
            key_link.send_message(msg);
        };

        let highlighted = (!self.entries.is_empty()).then(|| format!("entry-{}", self.highlighted));
        html! {
            <Modal scene={scene.clone()} title={Text::Palette} name="palette">
                <input type="text" role="combobox" aria-expanded="true" aria-autocomplete="list" aria-controls="entries" autocomplete="off"
                    aria-activedescendant={highlighted} aria-label={scene.translate(Text::PaletteHint)} placeholder={scene.translate(Text::PaletteHint)}
                    spellcheck="false" autofocus=true data-testid="palette-words" {oninput} {onkeydown} />
                <ul class="entries" id="entries" role="listbox" aria-label={scene.translate(Text::Palette)}>
                    { for self.entries.iter().enumerate().map(|(index, entry)| self.entry(cx, index, entry)) }
                </ul>
                <p class="soft" role="status">{ scene.ui.lang.translate_count(self.entries.len() as u64, Text::PaletteOneResult, Text::PaletteCount) }</p>
            </Modal>
        }
    }

    fn rendered(&mut self, _cx: &Context<Self>, _first: bool) {
        let highlighted = browser::document().and_then(|document| {
            document.get_element_by_id(&format!("entry-{}", self.highlighted))
        });
        if let Some(highlighted) = highlighted {
            let options = ScrollIntoViewOptions::new();
            options.set_block(ScrollLogicalPosition::Nearest);
            highlighted.scroll_into_view_with_scroll_into_view_options(&options);
        }
    }
}

impl Palette {
    fn entry(&self, cx: &Context<Self>, index: usize, entry: &Entry) -> Html {
        let key = match entry.effect {
            EntryEffect::Action(action) => {
                action.shortcuts.first().map(|key| html! { <kbd>{ shortcut_label(key) }</kbd> })
            }
            EntryEffect::Navigate(..) | EntryEffect::Page(_) => None,
        };
        html! {
            <li key={index} id={format!("entry-{index}")} role="option" aria-selected={(index == self.highlighted).to_string()}
                aria-disabled={entry.unavailable_reason.is_some().then_some("true")} data-testid="entry" onclick={cx.link().callback(move |_| Msg::Pick(Some(index)))}>
                <span class="entry-kind">{ &entry.kind }</span>
                <span class="entry-label">{ &entry.label }if let Some(reason) = &entry.unavailable_reason { <small>{ reason }</small> }</span>
                { key }
            </li>
        }
    }
}

/// Returns the entries that match `query`, with the best matches first and unavailable actions
/// last.
fn entries(scene: &Scene, query: &str, pages: &Array) -> Vec<Entry> {
    // One bucket per rank for the available entries, then one per rank for the unavailable ones.
    let mut ranks: [Vec<Entry>; 2 * RANK_COUNT as usize] = Default::default();
    let mut add_entry = |entry: Entry| {
        if let Some(rank) = rank(query, &entry.label, entry.alias) {
            ranks[usize::from(
                rank + if entry.unavailable_reason.is_some() { RANK_COUNT } else { 0 },
            )]
            .push(entry);
        }
    };

    let action_context = ActionContext::new(&scene.frame, &scene.ui);
    for action in ACTIONS.iter().filter(|action| action.key != "palette") {
        let label = scene.translate(action.label).to_owned();
        let reason = action_context.command(action).err();
        let kind = scene.translate(Text::PaletteKindAction).to_owned();
        add_entry(Entry {
            kind,
            label,
            alias: action.key,
            effect: EntryEffect::Action(action),
            unavailable_reason: reason,
        });
    }

    if scene.ui.embed.is_none() {
        for game in games(scene) {
            add_entry(game);
        }
    }

    let mut add_target =
        |kind: Text, label: String, alias: &'static str, command: Command, focus_id: &str| {
            let kind = scene.translate(kind).to_owned();
            add_entry(Entry {
                kind,
                label,
                alias,
                effect: EntryEffect::Navigate(Box::new(command), focus_id.to_owned()),
                unavailable_reason: None,
            });
        };

    for tab in panels::available_tabs(scene) {
        add_target(
            Text::PaletteKindPanel,
            scene.vocabulary().translate(tab.label()),
            tab.key(),
            Command::ShowPanel(tab),
            &format!("tab-{}", tab.key()),
        );
    }

    let view = &scene.frame.view;
    // Selecting an item moves the focus to `subject`, the element that names the selection.
    let select = Command::Select;
    for node in &view.control {
        add_target(
            Text::PaletteKindNode,
            node.name.clone(),
            "",
            select(SelectedItem::Replica(node.id)),
            "subject",
        );
    }
    for worker in view.workers.iter().filter(|worker| worker.health != Health::Removed) {
        add_target(
            Text::PaletteKindNode,
            worker.name.clone(),
            "",
            select(SelectedItem::Worker(worker.id)),
            "subject",
        );
    }
    let has_task_classes = !view.classes.is_empty();
    if has_task_classes {
        add_target(
            Text::PaletteKindNode,
            scene.translate(Text::Gateway).to_owned(),
            "gateway",
            select(SelectedItem::Gateway),
            "subject",
        );
    }
    add_target(
        Text::PaletteKindNode,
        scene.translate(Text::System).to_owned(),
        "system",
        select(SelectedItem::System),
        "subject",
    );

    for theme in Theme::ALL {
        let label = scene.translate_with(Text::Theme, &[scene.translate(theme.label())]);
        add_target(Text::PaletteKindPage, label, theme.key(), Command::SetTheme(theme), "");
    }

    for (index, (key, title)) in library::builtins().enumerate() {
        let title = scenario_title(scene.ui.lang, key).unwrap_or(title);
        // Require a prefix match, because almost any short query is a subsequence of some title.
        if rank(query, title, key) == Some(0) {
            add_target(Text::Scenario, title.to_owned(), key, Command::OpenBuiltin(index), "");
        }
    }

    if !query.is_empty() {
        let on_nodes =
            view.workers.iter().flat_map(|worker| worker.running.iter().chain(&worker.queue.tasks));
        let central_queue = &view.central;
        let matching = on_nodes
            .chain(&central_queue.tasks)
            .filter(|task| rank(query, &task.name, "").is_some_and(|rank| rank + 1 < RANK_COUNT));
        for task in matching.take(TASKS_MAX) {
            add_target(
                Text::PaletteKindTask,
                task.name.clone(),
                "",
                select(SelectedItem::Task(task.id)),
                "subject",
            );
        }
    }

    for page in pages.iter().filter_map(|page| search_entry(&page)) {
        if !ranks[0].iter().any(|entry| entry.label == page.label && entry.kind == page.kind) {
            ranks[0].push(page);
        }
    }

    ranks.into_iter().flatten().collect()
}

/// Returns the entries that open the two games.
fn games(scene: &Scene) -> [Entry; 2] {
    [(Text::BeatTitle, "#schedule"), (Text::GameTitle, "#game")].map(|(title, address)| Entry {
        kind: scene.translate(Text::PaletteKindGame).to_owned(),
        label: scene.translate(title).to_owned(),
        alias: scene.translate(Text::PaletteKindGame),
        effect: EntryEffect::Page(address.to_owned()),
        unavailable_reason: None,
    })
}

/// Converts a result of the site search to an entry.
fn search_entry(page: &JsValue) -> Option<Entry> {
    let text = |name: &str| Reflect::get(page, &name.into()).ok()?.as_string();
    Some(Entry {
        kind: text("kind")?,
        label: text("title")?,
        alias: "",
        effect: EntryEffect::Page(text("href")?),
        unavailable_reason: None,
    })
}

/// Returns how well the lower-case `query` matches `label` or `alias`, which is the rank of its
/// worst word: 0 if the word's first occurrence starts a word (a non-ASCII word may occur
/// anywhere), 1 for another substring, 2 for a subsequence, and `None` otherwise.
pub(super) fn rank(query: &str, label: &str, alias: &str) -> Option<u8> {
    let label = label.to_ascii_lowercase();
    let rank_against = |text: &str| {
        query
            .split_whitespace()
            .try_fold(0, |worst: u8, word| Some(worst.max(word_rank(word, text)?)))
    };
    [rank_against(&label), rank_against(alias)].into_iter().flatten().min()
}

fn word_rank(word: &str, text: &str) -> Option<u8> {
    if let Some(at) = text.find(word) {
        let starts_word =
            text[..at].chars().next_back().is_none_or(|before| !before.is_alphanumeric());
        return Some(u8::from(!starts_word && word.is_ascii()));
    }
    let mut rest = text.chars();
    word.chars().all(|ch| rest.any(|other| other == ch)).then_some(SUBSEQUENCE_RANK)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rank_prefers_prefixes_then_substrings_then_subsequences() {
        assert_eq!(rank("cra lea", "Crash the leader", ""), Some(0));
        assert_eq!(rank("ash", "Crash the leader", ""), Some(1));
        assert_eq!(rank("crld", "Crash the leader", ""), Some(2));
        assert_eq!(rank("crx", "Crash the leader", ""), None);
        assert_eq!(rank("", "Crash the leader", ""), Some(0), "no words stand for everything");
    }

    #[test]
    fn rank_matches_a_chinese_label_and_an_alias() {
        assert_eq!(rank("领导", "使领导者宕机", "crash-leader"), Some(0));
        assert_eq!(rank("leader", "使领导者宕机", "crash-leader"), Some(0));
    }
}
