//! Performs the effects that only the playground has: workers, files and saved runs.

use super::{App, Msg};
use crate::background::{self, BackgroundWorker, WorkerMessage};
use crate::browser::{self, save};
use crate::page::{Answer, Job, WorkerId};
use crate::shell::files;
use crate::state::Command;
use crate::state::offer::SaveCommand;
use crate::state::present::PresentRequest;
use crate::state::saved::{SavedRun, import, store, tab_locks};
use gloo_events::EventListener;
use switchyard_view::library;
use switchyard_view::text::{Lang, Text};
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;

/// The workers and the listener that earlier jobs have left running.
#[derive(Default)]
pub struct Jobs {
    workers: Vec<(WorkerId, BackgroundWorker)>,
    /// The listener that ends a presentation when the browser leaves fullscreen, as on Escape.
    fullscreen_listener: Option<EventListener>,
}

impl Jobs {
    /// Performs `job`. Its results go to `root`, with messages in `lang`.
    pub fn perform(&mut self, job: Job, lang: Lang, root: &Scope<App>) {
        match job {
            Job::Work(id, job) => self.send(id, root, |worker| worker.send_job(&job)),
            Job::AskAboutRaft(id, job) => self.send(id, root, |worker| worker.ask_about_raft(*job)),
            Job::StopWorker(worker) => self.workers.retain(|(id, _)| *id != worker),
            Job::Fullscreen(is_on) => self.set_fullscreen(is_on, root),

            Job::ReadFiles(files) => files::open(files, root.callback(Msg::from)),
            Job::ReadRun(file) => files::open_as_run(file, root.callback(Msg::from)),
            Job::Parse { name, bytes, columns, mapping } => root.send_future(async move {
                let opened = background::parse_file(&name, &bytes, columns.as_ref()).await;
                Answer::Parsed(name, Box::new(opened), mapping)
            }),
            Job::Download { name, text } => {
                let result = save::text(&text, &name);
                root.send_message(Answer::Downloaded(name, result));
            }

            Job::SaveRun(link, name) => root.send_future(async move {
                Command::Saved(SaveCommand::Saved(store::save(&link, &link.encode(), &name).await))
            }),
            Job::PutRun { entry, link, replaces } => {
                spawn_local(put_run(entry, link, replaces, root.clone()))
            }
            // If the deletion fails, a run is merely listed once more.
            Job::DeleteRuns(ids) => spawn_local(async move { drop(store::delete(&ids).await) }),
            Job::ListRuns => spawn_local(list_runs(root.clone())),
            Job::LoadRun(entry) => root.send_future(load_run(entry, lang)),
            Job::ImportRuns(name, bytes) => root.send_future(import_runs(name, bytes, lang)),
            Job::HoldLock(id) => tab_locks::hold_tab_lock(&id),
        }
    }

    /// Calls `post` with the worker `id`, which is started if it is new. A failure is its answer.
    fn send(
        &mut self,
        id: WorkerId,
        root: &Scope<App>,
        post: impl FnOnce(&BackgroundWorker) -> Result<(), String>,
    ) {
        let result = match self.workers.iter().find(|(other, _)| *other == id) {
            Some((_, worker)) => post(worker),
            None => {
                let on_message = root.callback(move |message| Answer::Worker(id, message));
                BackgroundWorker::new(&on_message)
                    .and_then(|worker| post(&worker).map(|()| self.workers.push((id, worker))))
            }
        };
        if let Err(error) = result {
            root.send_message(Answer::Worker(id, WorkerMessage::Failed(error)));
        }
    }

    fn set_fullscreen(&mut self, is_on: bool, root: &Scope<App>) {
        if is_on && self.fullscreen_listener.is_some() {
            return;
        }

        self.fullscreen_listener = None;
        if is_on && let Some(document) = browser::document() {
            let root = root.clone();
            let listener = EventListener::new(&document, "fullscreenchange", move |_| {
                if !browser::is_fullscreen() {
                    root.send_message(Command::Present(PresentRequest::End));
                }
            });
            self.fullscreen_listener = Some(listener);
        }
        browser::set_fullscreen(is_on);
    }
}

async fn put_run(
    entry: Box<SavedRun>,
    link: Option<String>,
    replaces: Option<String>,
    root: Scope<App>,
) {
    if store::put(&[(SavedRun::clone(&entry), link.as_deref())]).await.is_ok() {
        if let Some(id) = replaces {
            drop(store::delete(&[id]).await);
        }
    } else if link.is_some() {
        root.send_message(Answer::RunNotStored(entry));
    }
}

async fn list_runs(root: Scope<App>) {
    if let Ok(listing) = store::list_runs().await {
        root.send_message(Answer::RunsListed(listing.entries, tab_locks::open_tab_ids().await));
    }
}

async fn load_run(entry: Box<SavedRun>, lang: Lang) -> Command {
    Command::Saved(match store::load_link(&entry.id).await {
        Ok(text) => {
            // Load the script interpreter first if the run has a policy script.
            switchyard_script_loader::preload_if_needed(|| library::probe_for_script(&text)).await;
            SaveCommand::Open(entry, text)
        }
        Err(error) => {
            SaveCommand::Fail(lang.translate(Text::LinkFailedHere).to_owned(), error.describe(lang))
        }
    })
}

async fn import_runs(name: String, bytes: Vec<u8>, lang: Lang) -> Command {
    Command::Saved(match import::import_runs(lang, vec![(name.clone(), Ok(bytes))]).await {
        Ok(message) => SaveCommand::Notify(message),
        Err(error) => {
            SaveCommand::Fail(lang.translate_with(Text::FileFailed, &[&name]), error.describe(lang))
        }
    })
}
