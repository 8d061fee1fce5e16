//! Thumbnails of saved runs, each showing the stage (the diagram of the whole cluster) at the saved
//! time. The background worker draws them one by one, newest first, while the dialog is open. They
//! depend on the page's language and theme, so they are not stored.

use super::namesakes::LINK_LENGTH_MAX;
use crate::background::{BackgroundWorker, WorkerJob, WorkerMessage};
use crate::browser;
use crate::browser::save;
use crate::state::Scene;
use crate::state::saved::{SavedRun, store};
use std::collections::{BTreeMap, VecDeque};
use switchyard_api::link::RunLink;
use switchyard_script_loader::preload_if_needed;
use switchyard_view::library;
use switchyard_view::still::{ExportRequest, FigureKind};
use switchyard_view::theme::Theme;
use wasm_bindgen_futures::spawn_local;
use yew::{AttrValue, Callback, Html, html};

/// Maximum number of thumbnails. Runs further down the list have none.
const THUMBNAILS_MAX: usize = 30;
/// Width at which thumbnails are drawn, in pixels. The dialog scales them down.
const WIDTH: u32 = 960;

/// The result of a step in drawing a thumbnail.
pub enum ThumbnailMsg {
    /// The encoded link of the run being drawn, or `None` if it could not be loaded.
    Link(Option<String>),
    /// A message from the background worker.
    FromWorker(WorkerMessage),
}

/// The finished thumbnails, and the queue of runs that still need one.
#[derive(Default)]
pub struct Thumbnails {
    /// Thumbnail URLs by run ID. The value is `None` for a run that cannot be drawn.
    cache: BTreeMap<String, Option<AttrValue>>,
    waiting: VecDeque<String>,
    /// ID of the run being drawn.
    current: Option<String>,
    worker: Option<BackgroundWorker>,
}

impl Thumbnails {
    /// Queues those of `entries` that have no thumbnail yet.
    pub fn enqueue(&mut self, entries: &[SavedRun], callback: &Callback<ThumbnailMsg>) {
        let missing = entries
            .iter()
            .take(THUMBNAILS_MAX)
            .map(|entry| &entry.id)
            .filter(|id| !self.cache.contains_key(*id));
        self.waiting = missing.cloned().collect();
        if self.current.is_none() {
            self.draw_next(callback);
        }
    }

    /// Returns the ID of the run that is being drawn.
    pub fn current_id(&self) -> Option<&String> {
        self.current.as_ref()
    }

    /// Starts drawing the next run in the queue.
    fn draw_next(&mut self, callback: &Callback<ThumbnailMsg>) {
        self.current = self.waiting.pop_front();
        if let Some(id) = self.current.clone() {
            let callback = callback.clone();
            spawn_local(async move {
                let link = store::load_link(&id).await.ok();
                if let Some(link) = link.as_ref().filter(|link| link.len() <= LINK_LENGTH_MAX) {
                    // The dialog decodes the link, which must not wait for the interpreter.
                    preload_if_needed(|| library::probe_for_script(link)).await;
                }
                callback.emit(ThumbnailMsg::Link(link))
            });
        }
    }

    /// Handles the result of a drawing step. `scene`, the page's shared render state, supplies the
    /// language and theme. Returns whether the dialog must be rendered again.
    pub fn on_drawn(
        &mut self,
        message: ThumbnailMsg,
        scene: &Scene,
        callback: &Callback<ThumbnailMsg>,
    ) -> bool {
        let picture = match message {
            ThumbnailMsg::Link(Some(run)) if self.request(&run, scene, callback) => return false,
            ThumbnailMsg::FromWorker(WorkerMessage::Written(svg)) => {
                Some(save::data_url(&svg).into())
            }
            ThumbnailMsg::FromWorker(WorkerMessage::Failed(_)) => {
                // A failed worker may have terminated, so let the next run start a new one.
                self.worker = None;
                None
            }
            ThumbnailMsg::Link(_) => None,
            ThumbnailMsg::FromWorker(_) => return false,
        };
        if let Some(id) = self.current.take() {
            self.cache.insert(id, picture);
        }
        self.draw_next(callback);
        true
    }

    /// Asks the worker to draw `run`. Returns whether the request was sent.
    fn request(&mut self, run: &str, scene: &Scene, callback: &Callback<ThumbnailMsg>) -> bool {
        let dark = match scene.ui.theme {
            Theme::Auto => browser::prefers_dark(),
            theme => theme == Theme::Dark,
        };
        // A thumbnail has no room for the lanes of a race.
        let run_fragment = match RunLink::decode(run) {
            Ok(link) if !link.lanes.is_empty() => {
                RunLink { lanes: Vec::new(), lane_sets: Vec::new(), ..link }.encode()
            }
            _ => run.to_owned(),
        };
        let job = WorkerJob::Write(ExportRequest {
            run_fragment,
            format: FigureKind::Stage.key().to_owned(),
            lang: scene.ui.lang.tag().to_owned(),
            colour_scheme: if dark { "dark" } else { "light" }.to_owned(),
            width: WIDTH,
            caption: false,
            link: None,
        });
        BackgroundWorker::start_or_send(
            &mut self.worker,
            &job,
            &callback.reform(ThumbnailMsg::FromWorker),
        )
        .is_ok()
    }

    /// Renders the thumbnail of the run `id`, or an empty placeholder.
    pub fn render(&self, id: &str) -> Html {
        let picture = self.cache.get(id).cloned().flatten();
        html! { <span class="picture">if let Some(src) = picture { <img {src} alt="" /> }</span> }
    }
}
