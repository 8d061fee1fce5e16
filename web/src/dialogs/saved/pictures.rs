//! Thumbnails of saved runs, each showing the stage at the saved time. The background worker draws
//! them one by one, newest first, while the dialog is open. They depend on the page's language and
//! theme, so they are not stored.

use crate::background::{BackgroundWorker, Job, WorkerMessage};
use crate::browser;
use crate::browser::save;
use crate::state::Scene;
use crate::state::saved::{SavedRun, store};
use std::collections::{BTreeMap, VecDeque};
use switchyard_picture::still::{ExportRequest, Kind};
use switchyard_picture::theme::Theme;
use wasm_bindgen_futures::spawn_local;
use yew::{AttrValue, Callback, Html, html};

/// Maximum number of thumbnails. Runs further down the list have none.
/*>>THUMBNAILS_MAX*/ const PICTURES_MAX: usize = 30;
/// Width at which thumbnails are drawn, in pixels. The dialog scales them down.
const WIDTH: u32 = 960;

/// The result of a step in drawing a thumbnail.
/*>>ThumbnailMsg*/ pub enum PictureMsg {
    /// The encoded link of the run being drawn, or `None` if it could not be loaded.
    Link(Option<String>),
    /// A message from the background worker.
    FromWorker(WorkerMessage),
}

/// The finished thumbnails, and the queue of runs that still need one.
#[derive(Default)]
/*>>Thumbnails*/ pub struct Pictures {
    /// Thumbnail URLs by run ID. The value is `None` for a run that cannot be drawn.
    cache: BTreeMap<String, Option<AttrValue>>,
    waiting: VecDeque<String>,
    /// ID of the run being drawn.
    current: Option<String>,
    /*>>worker*/ background: Option<BackgroundWorker>,
}

impl Pictures {
    /// Queues those of `entries` that have no thumbnail yet.
    pub fn enqueue(&mut self, entries: &[SavedRun], callback: &Callback<PictureMsg>) {
        let missing = entries
            .iter()
            .take(PICTURES_MAX)
            .map(|entry| &entry.id)
            .filter(|id| !self.cache.contains_key(*id));
        self.waiting = missing.cloned().collect();
        if self.current.is_none() {
            self.next(callback);
        }
    }

    /// Starts drawing the next run in the queue.
    /*>>draw_next*/ fn next(&mut self, callback: &Callback<PictureMsg>) {
        self.current = self.waiting.pop_front();
        if let Some(id) = self.current.clone() {
            let callback = callback.clone();
            spawn_local(
                async move { callback.emit(PictureMsg::Link(store::link(&id).await.ok())) },
            );
        }
    }

    /// Handles the result of a drawing step. Returns whether the dialog must be rendered again.
    pub fn on_drawn(
        &mut self,
        message: PictureMsg,
        scene: &Scene,
        callback: &Callback<PictureMsg>,
    ) -> bool {
        let picture = match message {
            PictureMsg::Link(Some(run)) if self.request(&run, scene, callback) => return false,
            PictureMsg::FromWorker(WorkerMessage::Written(svg)) => {
                Some(save::data_url(&svg).into())
            }
            PictureMsg::FromWorker(WorkerMessage::Failed(_)) => {
                // A failed worker may have terminated, so let the next run start a new one.
                self.background = None;
                None
            }
            PictureMsg::Link(_) => None,
            PictureMsg::FromWorker(_) => return false,
        };
        if let Some(id) = self.current.take() {
            self.cache.insert(id, picture);
        }
        self.next(callback);
        true
    }

    /// Asks the worker to draw `run`. Returns whether the request was sent.
    fn request(&mut self, run: &str, scene: &Scene, callback: &Callback<PictureMsg>) -> bool {
        let dark = match scene.ui.theme {
            Theme::Auto => browser::is_dark(),
            theme => theme == Theme::Dark,
        };
        let job = Job::Write(ExportRequest {
            run: run.to_owned(),
            what: Kind::Stage.key().to_owned(),
            lang: scene.ui.lang.tag().to_owned(),
            colour_scheme: if dark { "dark" } else { "light" }.to_owned(),
            width: WIDTH,
            caption: false,
            link: None,
        });
        BackgroundWorker::start_or_send(
            &mut self.background,
            &job,
            &callback.reform(PictureMsg::FromWorker),
        )
        .is_ok()
    }

    /// Renders the thumbnail of the run `id`, or an empty placeholder.
    /*>>render*/ pub fn show(&self, id: &str) -> Html {
        let picture = self.cache.get(id).cloned().flatten();
        html! { <span class="picture">if let Some(src) = picture { <img {src} alt="" /> }</span> }
    }
}
