//! The dialog of saved runs: each with its name, what it is, and what can be done with it. What is deleted can be put back
//! as long as the dialog lies there.

mod pictures;

use super::database;
use crate::browser::save;
use crate::state::offer::SaveCommand;
use crate::state::saved::store::{self, Listing, StorageError};
use crate::state::saved::{self, NAME_MAX, SavedRun, alive, file, import};
use crate::state::{Command, Scene, share};
use crate::widgets::dialog::Modal;
use crate::widgets::draft::DraftInput;
use crate::widgets::icons::icon;
use crate::{address, browser};
use pictures::{PictureMsg, Pictures};
use std::future::Future;
use switchyard_picture::text::{Lang, Text};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::{Component, Context, Event, Html, NodeRef, SubmitEvent, TargetCast, html};

/// What the dialog is told.
pub enum Msg {
    /// This is kept.
    Listed(Result<Listing, StorageError>),
    /// Saves the run as it is now.
    Save,
    /// Calls a run something.
    Rename(String, String),
    /// Saves what a tab left.
    Keep(String),
    /// Deletes a run.
    Delete(String),
    /// It is deleted, and was this.
    Deleted(Box<(SavedRun, String)>),
    /// Puts back what was deleted last.
    Restore,
    /// Hands out a run as a file, or all of them.
    Export(Option<String>),
    /// Takes the runs of files.
    Import(Vec<web_sys::File>),
    /// A picture comes nearer.
    Drawn(PictureMsg),
    /// Something was done: what there is to say of it.
    Done(Result<String, StorageError>),
}

/// The dialog.
pub struct SavedRunsDialog {
    listing: Option<Listing>,
    error: Option<StorageError>,
    /// What was done last, in words.
    status: String,
    deleted: Vec<(SavedRun, String)>,
    pictures: Pictures,
    name: NodeRef,
}

impl Component for SavedRunsDialog {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        read(cx);
        Self {
            listing: None,
            error: None,
            status: String::new(),
            deleted: Vec::new(),
            pictures: Pictures::default(),
            name: NodeRef::default(),
        }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let lang = cx.props().ui.lang;
        match msg {
            Msg::Listed(Ok(listing)) => {
                self.pictures.enqueue(&listing.entries, &cx.link().callback(Msg::Drawn));
                self.listing = Some(listing);
            }
            Msg::Drawn(drawn) => {
                return self.pictures.on_drawn(drawn, cx.props(), &cx.link().callback(Msg::Drawn));
            }
            Msg::Listed(Err(error)) => self.error = Some(error),
            Msg::Done(done) => {
                match done {
                    Ok(status) => {
                        self.status = status;
                        self.error = None;
                    }
                    Err(error) => self.error = Some(error),
                }
                read(cx);
            }
            Msg::Save => self.save(cx),
            Msg::Rename(id, name) => self.rename(cx, &id, &name),
            Msg::Keep(id) => self.keep(cx, &id),
            Msg::Delete(id) => {
                let Some(entry) = self.entry(&id).cloned() else { return false };
                let link = cx.link().clone();
                spawn_local(async move {
                    let text = store::link(&id).await;
                    let gone = store::delete(&[id]).await;
                    link.send_message(match (text, gone) {
                        (Ok(text), Ok(())) => Msg::Deleted(Box::new((entry, text))),
                        // What has no link any more cannot be put back, and is no loss.
                        (Err(error), _) | (_, Err(error)) => Msg::Done(Err(error)),
                    });
                });
            }
            Msg::Deleted(run) => {
                self.status = lang.fill(Text::SavedGone, &[&display_name(&run.0, lang)]);
                self.deleted.push(*run);
                read(cx);
            }
            Msg::Restore => {
                let Some((entry, text)) = self.deleted.pop() else { return false };
                let status = lang.fill(Text::SavedBack, &[&display_name(&entry, lang)]);
                self.run_then_reload(cx, async move { store::put(&[(entry, Some(&text))]).await.map(|()| status) });
            }
            Msg::Export(id) => self.export(cx, id),
            Msg::Import(chosen) => self.run_then_reload(cx, import::read(lang, chosen)),
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        // Passing time does not draw it anew.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let onsubmit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            Msg::Save
        });
        html! {
            <Modal scene={scene.clone()} title={Text::SavedRuns} name="saved-sheet">
                <p>{ scene.translate(Text::SavedIntro) }</p>
                <form class="stop-form" {onsubmit}>
                    <label class="field"><span>{ scene.translate(Text::SaveName) }</span>
                        <input ref={self.name.clone()} type="text" autofocus=true autocomplete="off" maxlength={NAME_MAX.to_string()}
                            placeholder={title(scene)} data-testid="save-name" />
                    </label>
                    <button class="plain main" type="submit" data-testid="save-now">{ scene.translate(Text::SaveNow) }</button>
                </form>
                <div class="saved-said" role="status" data-testid="saved-said">
                    if let Some(error) = &self.error {
                        <p class="bad">{ error.describe(scene.ui.lang) }</p>
                        <button class="plain boxed" data-testid="save-file" onclick={scene.on(Command::Saved(SaveCommand::File))}>{ scene.translate(Text::SaveFile) }</button>
                    } else if !self.status.is_empty() {
                        <p>{ &self.status }</p>
                    }
                    if !self.deleted.is_empty() {
                        <button class="plain boxed" data-testid="restore" onclick={link.callback(|_| Msg::Restore)}>{ icon("undo") }{ scene.translate(Text::Undo) }</button>
                    }
                </div>
                { self.lists(cx) }
                <footer>
                    <label class="plain boxed opener">{ icon("open") }{ scene.translate(Text::ImportRuns) }
                        <input type="file" class="unseen" multiple=true accept=".switchyard,.yaml,.yml,.json,.txt" data-testid="import-runs"
                            aria-label={scene.translate(Text::ImportRuns)} onchange={link.batch_callback(import_message)} />
                    </label>
                    if self.saved().next().is_some() {
                        <button class="plain boxed" data-testid="export-runs" onclick={link.callback(|_| Msg::Export(None))}>{ icon("download") }{ scene.translate(Text::ExportRuns) }</button>
                    }
                    { database::reopen_button(scene) }
                </footer>
            </Modal>
        }
    }
}

impl SavedRunsDialog {
    fn entry(&self, id: &str) -> Option<&SavedRun> {
        self.listing.as_ref()?.entries.iter().find(|entry| entry.id == id)
    }

    fn saved(&self) -> impl Iterator<Item = &SavedRun> {
        self.listing.iter().flat_map(|listing| &listing.entries).filter(|entry| entry.left.is_none())
    }

    /// Does something with the store, and then says so and reads it anew.
    fn run_then_reload(&self, cx: &Context<Self>, work: impl Future<Output = Result<String, StorageError>> + 'static) {
        let link = cx.link().clone();
        spawn_local(async move { link.send_message(Msg::Done(work.await)) });
    }

    fn save(&self, cx: &Context<Self>) {
        let scene = cx.props();
        let field = self.name.cast::<HtmlInputElement>();
        let typed = field.as_ref().map(HtmlInputElement::value).unwrap_or_default();
        let name = if typed.trim().is_empty() { title(scene) } else { typed };
        if let Some(field) = field {
            field.set_value("");
        }
        let run = share::link_of(&scene.frame.session(), &scene.ui);
        let text = run.encode();
        let emit = scene.emit.clone();
        let lang = scene.ui.lang;
        self.run_then_reload(cx, async move {
            let name = store::save(&run, &text, &name).await?;
            emit.emit(Command::Saved(SaveCommand::Saved(Ok(name.clone()))));
            Ok(lang.fill(Text::SavedAs, &[&name]))
        });
    }

    fn rename(&self, cx: &Context<Self>, id: &str, name: &str) {
        let Some(entry) = self.entry(id).cloned() else { return };
        let lang = cx.props().ui.lang;
        let name = if name.trim().is_empty() { entry.localised_title(lang) } else { name.trim().to_owned() };
        let name = name.chars().take(NAME_MAX).collect::<String>();
        let status = lang.fill(Text::SavedRenamed, &[&name]);
        self.run_then_reload(
            cx,
            async move { store::put(&[(SavedRun { name, ..entry }, None)]).await.map(|()| status) },
        );
    }

    /// What a tab left becomes a saved run.
    fn keep(&self, cx: &Context<Self>, id: &str) {
        let Some(entry) = self.entry(id).cloned() else { return };
        let lang = cx.props().ui.lang;
        let known: Vec<_> = self.saved().cloned().collect();
        let name = saved::free_name(&entry.localised_title(lang), &known);
        let status = lang.fill(Text::SavedAs, &[&name]);
        self.run_then_reload(cx, async move {
            store::put(&[(SavedRun { name, left: None, ..entry }, None)]).await.map(|()| status)
        });
    }

    fn export(&self, cx: &Context<Self>, id: Option<String>) {
        let lang = cx.props().ui.lang;
        let runs: Vec<SavedRun> =
            self.saved().filter(|entry| id.as_ref().is_none_or(|id| entry.id == *id)).cloned().collect();
        let alone = id.is_some();
        self.run_then_reload(cx, async move {
            let mut whole = Vec::new();
            for entry in runs {
                let text = store::link(&entry.id).await?;
                whole.push((entry, text));
            }
            let (text, name) = match &whole[..] {
                [(entry, text)] if alone => (text.clone(), file::name_of(&entry.name)),
                all => (file::list(all), file::name_of(&format!("switchyard-{}", browser::today()))),
            };
            save::text(&text, &name).map_err(StorageError::Failed)?;
            Ok(lang.fill(Text::FileSaved, &[&name]))
        });
    }

    fn lists(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let Some(listing) = &self.listing else { return html! {} };
        let (left, saved): (Vec<_>, Vec<_>) = listing.entries.iter().partition(|entry| entry.left.is_some());
        html! {
            <>
                if saved.is_empty() {
                    <p class="soft saved-none" data-testid="saved-none">{ scene.translate(Text::SavedNone) }</p>
                } else {
                    <ul class="branch-list" data-testid="saved-list" aria-label={scene.translate(Text::SavedRuns)}>{ for saved.into_iter().map(|entry| self.line(cx, entry)) }</ul>
                }
                if listing.unreadable_count > 0 {
                    <p class="bad">{ scene.ui.lang.count(listing.unreadable_count as u64, Text::SavedUnreadOne, Text::SavedUnread) }</p>
                }
                if !left.is_empty() {
                    <h3>{ scene.translate(Text::LeftTitle) }</h3>
                    <ul class="branch-list" data-testid="left-list" aria-label={scene.translate(Text::LeftTitle)}>{ for left.into_iter().map(|entry| self.line(cx, entry)) }</ul>
                }
            </>
        }
    }

    /// A kept run.
    fn line(&self, cx: &Context<Self>, entry: &SavedRun) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let lang = scene.ui.lang;
        let id = &entry.id;
        let name = display_name(entry, lang);
        let verb = |key: &str, text: Text, msg: fn(String) -> Msg| {
            let id = id.clone();
            let label = scene.fill(Text::BranchTells, &[&name, scene.translate(text)]);
            html! {
                <button class="plain boxed" data-testid={format!("{key}-run")} aria-label={label} onclick={link.callback(move |_| msg(id.clone()))}>
                    { scene.translate(text) }</button>
            }
        };
        let saved = entry.left.is_none();
        let open = if saved { Text::Open } else { Text::Continue };
        let fetch = Command::Saved(SaveCommand::Fetch(Box::new(entry.clone())));
        let onchange = {
            let id = id.clone();
            link.batch_callback(move |event: Event| {
                Some(Msg::Rename(id.clone(), event.target_dyn_into::<HtmlInputElement>()?.value()))
            })
        };
        let (when, iso) = browser::date_and_time(entry.kept_ms, lang.tag());
        html! {
            <li key={id.clone()} class="branch saved-run" data-testid="saved-run">
                { self.pictures.show(id) }
                if saved {
                    <DraftInput value={entry.name.clone()}>
                        <input type="text" maxlength={NAME_MAX.to_string()} aria-label={scene.fill(Text::BranchRename, &[&name])} data-testid="run-name" {onchange} />
                    </DraftInput>
                } else {
                    <strong>{ &name }</strong>
                }
                <p class="soft">
                    if saved && entry.name != entry.localised_title(lang) { <span>{ entry.localised_title(lang) }</span> }
                    { for entry.describe(lang).into_iter().map(|part| html! { <span>{ part }</span> }) }
                    <time datetime={iso}>{ scene.fill(if saved { Text::SavedWhen } else { Text::LeftWhen }, &[&when]) }</time>
                </p>
                <span class="branch-verbs">
                    <button class="plain boxed" data-testid="open-run" aria-label={scene.fill(Text::BranchTells, &[&name, scene.translate(open)])}
                        onclick={scene.on(fetch)}>{ scene.translate(open) }</button>
                    if saved {
                        { verb("export", Text::SaveFileShort, |id| Msg::Export(Some(id))) }
                    } else {
                        { verb("take", Text::SaveShort, Msg::Keep) }
                    }
                    { verb("delete", Text::BranchDelete, Msg::Delete) }
                </span>
            </li>
        }
    }
}

/// Reads what is kept, without what tabs that are still there, this one included, keep for themselves.
fn read(cx: &Context<SavedRunsDialog>) {
    let link = cx.link().clone();
    spawn_local(async move {
        let listed = store::entries().await;
        let alive = alive::ids().await;
        let listed = listed.map(|mut listing| {
            let here = address::fragment();
            listing.entries.retain(|entry| {
                entry.left.as_ref().is_none_or(|left| !alive.contains(&entry.id) && !left.is_restored_by(&here))
            });
            listing
        });
        link.send_message(Msg::Listed(listed));
    });
}

/// What a kept run is called: the state of a tab has no name of its own.
fn display_name(entry: &SavedRun, lang: Lang) -> String {
    if entry.left.is_some() || entry.name.is_empty() { entry.localised_title(lang) } else { entry.name.clone() }
}

/// The title of the present scenario: the name of a run that gets none.
fn title(scene: &Scene) -> String {
    let run = share::link_of(&scene.frame.session(), &scene.ui);
    SavedRun::of(&run, String::new(), "", 0).localised_title(scene.ui.lang)
}

/// The files that were chosen.
fn import_message(event: Event) -> Option<Msg> {
    let input = event.target_dyn_into::<HtmlInputElement>()?;
    let files = input.files()?;
    let files = (0..files.length()).filter_map(|place| files.get(place)).collect();
    // The same file may be chosen again.
    input.set_value("");
    Some(Msg::Import(files))
}
