//! The command palette: every verb of the one table, and every place to go to, found by a few letters.
//!
//! A combobox over a list box: the cursor stays in the field, arrows move the mark, Enter does what is marked, Escape closes.
//! It keeps no list of its own: what the site's search finds follows the nearest entries. What cannot be done now stands last, with the reason.

use crate::state::action::ActionContext;
use crate::state::{Command, Scene, Selected};
use crate::widgets::dialog::Modal;
use crate::{address, browser, panels};
use js_sys::{Array, Reflect};
use switchyard::view::Health;
use switchyard_picture::actions::{ACTIONS, Action, key_label};
use switchyard_picture::library;
use switchyard_picture::text::{Text, scenario_title};
use switchyard_picture::theme::Theme;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{HtmlInputElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::{Component, Context, Html, InputEvent, KeyboardEvent, TargetCast, html};

/// Entries that are further off than this from what was typed are not listed.
const RANK_MAX: u8 = 3;
/// The most tasks that are listed.
const TASKS_MAX: usize = 30;
/// How far a page key goes.
const PAGE_STEP: usize = 10;

/// What an entry does.
#[derive(Clone)]
enum Pick {
    /// A verb, by its rule at the moment when it is picked.
    Verb(&'static Action),
    /// A command, and the element on which the keys go on.
    Go(Box<Command>, String),
    /// The address of a page of the site.
    Page(String),
}

/// An entry.
struct Entry {
    kind: String,
    label: String,
    /// What else it is found by.
    alias: &'static str,
    pick: Pick,
    /// Why it cannot be done now.
    reason: Option<String>,
}

/// What the palette is told.
pub enum Msg {
    /// Other words stand in the field.
    Query(String),
    /// The site's search has found these pages for these words.
    Found(String, Array),
    /// The mark moves so far.
    Move(isize),
    /// The entry at this place is picked, or the marked one.
    Pick(Option<usize>),
}

/// The sheet.
pub struct Palette {
    query: String,
    entries: Vec<Entry>,
    highlighted: usize,
}

impl Component for Palette {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        Self { query: String::new(), entries: entries(cx.props(), "", &Array::new()), highlighted: 0 }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let scene = cx.props();
        match msg {
            Msg::Query(words) => {
                let words = words.trim().to_ascii_lowercase();
                *self = Self { entries: entries(scene, &words, &Array::new()), query: words.clone(), highlighted: 0 };
                if let Some(found) = switchyard_browser::search(&words) {
                    let found =
                        async { JsFuture::from(found).await.map_or_else(|_| Array::new(), JsCast::unchecked_into) };
                    cx.link().send_future(async { Msg::Found(words, found.await) });
                }
            }
            // Entries do not move under a mark that the reader has moved.
            Msg::Found(words, _) if words != self.query || self.highlighted > 0 => return false,
            Msg::Found(words, pages) => self.entries = entries(scene, &words, &pages),
            Msg::Move(by) => {
                let last = self.entries.len().saturating_sub(1);
                self.highlighted = match (by, self.highlighted) {
                    // A single step goes round.
                    (1, mark) if mark == last => 0,
                    (-1, 0) => last,
                    (by, mark) => mark.saturating_add_signed(by).min(last),
                };
            }
            Msg::Pick(place) => {
                let Some(entry) = self.entries.get(place.unwrap_or(self.highlighted)) else { return false };
                match &entry.pick {
                    Pick::Verb(action) => {
                        let Ok(command) = ActionContext::of(&scene.frame, &scene.ui).command(action) else {
                            return false;
                        };
                        scene.send(Command::CloseDialog);
                        scene.send(command);
                    }
                    Pick::Go(command, place) => {
                        scene.send(Command::CloseDialog);
                        scene.send((**command).clone());
                        browser::focus_soon(place.clone());
                    }
                    Pick::Page(page) => {
                        scene.send(Command::CloseDialog);
                        address::go_to(page);
                    }
                }
                return false;
            }
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        // Passing time does not draw it anew: what can be done is looked at again when it is picked.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let oninput = link.callback(|event: InputEvent| {
            Msg::Query(event.target_dyn_into::<HtmlInputElement>().map_or_else(String::new, |input| input.value()))
        });
        let keys = link.clone();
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
            keys.send_message(msg);
        };
        let marked = (!self.entries.is_empty()).then(|| format!("entry-{}", self.highlighted));
        html! {
            <Modal scene={scene.clone()} title={Text::Palette} name="palette">
                <input type="text" role="combobox" aria-expanded="true" aria-autocomplete="list" aria-controls="entries" autocomplete="off"
                    aria-activedescendant={marked} aria-label={scene.translate(Text::PaletteHint)} placeholder={scene.translate(Text::PaletteHint)}
                    spellcheck="false" autofocus=true data-testid="palette-words" {oninput} {onkeydown} />
                <ul class="entries" id="entries" role="listbox" aria-label={scene.translate(Text::Palette)}>
                    { for self.entries.iter().enumerate().map(|(place, entry)| self.entry(cx, place, entry)) }
                </ul>
                <p class="soft" role="status">{ scene.ui.lang.count(self.entries.len() as u64, Text::PaletteOne, Text::PaletteCount) }</p>
            </Modal>
        }
    }

    fn rendered(&mut self, _cx: &Context<Self>, _first: bool) {
        let marked =
            browser::document().and_then(|document| document.get_element_by_id(&format!("entry-{}", self.highlighted)));
        if let Some(marked) = marked {
            let near = ScrollIntoViewOptions::new();
            near.set_block(ScrollLogicalPosition::Nearest);
            marked.scroll_into_view_with_scroll_into_view_options(&near);
        }
    }
}

impl Palette {
    fn entry(&self, cx: &Context<Self>, place: usize, entry: &Entry) -> Html {
        let key = match entry.pick {
            Pick::Verb(action) => action.keys.first().map(|key| html! { <kbd>{ key_label(key) }</kbd> }),
            Pick::Go(..) | Pick::Page(_) => None,
        };
        html! {
            <li key={place} id={format!("entry-{place}")} role="option" aria-selected={(place == self.highlighted).to_string()}
                aria-disabled={entry.reason.is_some().then_some("true")} data-testid="entry" onclick={cx.link().callback(move |_| Msg::Pick(Some(place)))}>
                <span class="entry-kind">{ &entry.kind }</span>
                <span class="entry-label">{ &entry.label }if let Some(reason) = &entry.reason { <small>{ reason }</small> }</span>
                { key }
            </li>
        }
    }
}

/// Everything that these words stand for: what is nearest first, and last what cannot be done now.
fn entries(scene: &Scene, words: &str, pages: &Array) -> Vec<Entry> {
    let mut ranks: [Vec<Entry>; 2 * RANK_MAX as usize] = Default::default();
    let mut take = |entry: Entry| {
        if let Some(rank) = rank(words, &entry.label, entry.alias) {
            ranks[usize::from(rank + if entry.reason.is_some() { RANK_MAX } else { 0 })].push(entry);
        }
    };
    let situation = ActionContext::of(&scene.frame, &scene.ui);
    for action in ACTIONS.iter().filter(|action| action.key != "palette") {
        let label = scene.translate(action.label).to_owned();
        let reason = situation.command(action).err();
        let kind = scene.translate(Text::EntryVerb).to_owned();
        take(Entry { kind, label, alias: action.key, pick: Pick::Verb(action), reason });
    }
    let mut go = |kind: Text, label: String, alias: &'static str, command: Command, place: &str| {
        let kind = scene.translate(kind).to_owned();
        take(Entry { kind, label, alias, pick: Pick::Go(Box::new(command), place.to_owned()), reason: None });
    };
    for tab in panels::available_tabs(scene) {
        go(
            Text::EntryPanel,
            scene.vocabulary().translate(tab.label()),
            tab.key(),
            Command::ShowPanel(tab),
            &format!("tab-{}", tab.key()),
        );
    }
    let view = &scene.frame.view;
    let look = Command::Select;
    for node in &view.control {
        go(Text::EntryNode, node.name.clone(), "", look(Selected::Replica(node.id)), "subject");
    }
    for worker in view.workers.iter().filter(|worker| worker.health != Health::Removed) {
        go(Text::EntryNode, worker.name.clone(), "", look(Selected::Worker(worker.id)), "subject");
    }
    if !view.classes.is_empty() {
        go(Text::EntryNode, scene.translate(Text::Gateway).to_owned(), "gateway", look(Selected::Gateway), "subject");
    }
    go(Text::EntryNode, scene.translate(Text::System).to_owned(), "system", look(Selected::System), "subject");
    for theme in Theme::ALL {
        let label = scene.fill(Text::Theme, &[scene.translate(theme.label())]);
        go(Text::EntryPage, label, theme.key(), Command::SetTheme(theme), "");
    }
    for (place, (key, title)) in library::builtins().enumerate() {
        let title = scenario_title(scene.ui.lang, key).unwrap_or(title);
        // Some title has the letters of any short word in their order.
        if rank(words, title, key) == Some(0) {
            go(Text::Scenario, title.to_owned(), key, Command::OpenBuiltin(place), "");
        }
    }
    if !words.is_empty() {
        let on_nodes = view.workers.iter().flat_map(|worker| worker.running.iter().chain(&worker.queue.tasks));
        let named = on_nodes
            .chain(&view.central.tasks)
            .filter(|task| rank(words, &task.name, "").is_some_and(|rank| rank + 1 < RANK_MAX));
        for task in named.take(TASKS_MAX) {
            go(Text::EntryTask, task.name.clone(), "", look(Selected::Task(task.id)), "subject");
        }
    }
    for page in pages.iter().filter_map(|page| search_entry(&page)) {
        if !ranks[0].iter().any(|entry| entry.label == page.label && entry.kind == page.kind) {
            ranks[0].push(page);
        }
    }
    ranks.into_iter().flatten().collect()
}

/// A result of the site's search as an entry.
fn search_entry(page: &JsValue) -> Option<Entry> {
    let text = |name: &str| Reflect::get(page, &name.into()).ok()?.as_string();
    Some(Entry { kind: text("kind")?, label: text("title")?, alias: "", pick: Pick::Page(text("href")?), reason: None })
}

/// How far an entry is from these lower-case words: 0 where each begins a word of it, 1 where each is in it, 2 where the
/// letters of each come in their order; `None` where they do not.
fn rank(words: &str, label: &str, alias: &str) -> Option<u8> {
    let label = label.to_ascii_lowercase();
    let of =
        |text: &str| words.split_whitespace().try_fold(0, |worst: u8, word| Some(worst.max(distance(word, text)?)));
    [of(&label), of(alias)].into_iter().flatten().min()
}

fn distance(word: &str, text: &str) -> Option<u8> {
    if let Some(at) = text.find(word) {
        let begins = text[..at].chars().next_back().is_none_or(|before| !before.is_alphanumeric());
        return Some(u8::from(!begins && word.is_ascii()));
    }
    let mut rest = text.chars();
    word.chars().all(|letter| rest.any(|other| other == letter)).then_some(2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_beginnings_of_words_are_nearest_then_parts_then_letters_in_order() {
        assert_eq!(rank("cra lea", "Crash the leader", ""), Some(0));
        assert_eq!(rank("ash", "Crash the leader", ""), Some(1));
        assert_eq!(rank("crld", "Crash the leader", ""), Some(2));
        assert_eq!(rank("crx", "Crash the leader", ""), None);
        assert_eq!(rank("", "Crash the leader", ""), Some(0), "no words stand for everything");
    }

    #[test]
    fn a_verb_is_found_by_its_chinese_name_and_by_its_key_in_the_table() {
        assert_eq!(rank("领导", "使领导者宕机", "crash-leader"), Some(0));
        assert_eq!(rank("leader", "使领导者宕机", "crash-leader"), Some(0));
    }
}
