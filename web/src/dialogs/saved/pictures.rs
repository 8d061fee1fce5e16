//! Small pictures of kept runs: the stage at the moment that was looked at, drawn by the background worker, one after the
//! other, newest first, while the sheet lies there. They are of the page's language and ground, so none is stored.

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

/// The most pictures: a sheet of more runs shows those further down without.
const PICTURES_MAX: usize = 30;
/// How wide they are drawn; the sheet shows them smaller.
const WIDTH: u32 = 960;

/// What came of drawing.
pub enum PictureMsg {
    /// This is the link of the run whose turn it is; none when it is gone.
    Link(Option<String>),
    /// The worker says something.
    FromWorker(WorkerMessage),
}

/// The pictures, as far as they are drawn.
#[derive(Default)]
pub struct Pictures {
    /// By the run's key; none for a run that cannot be drawn.
    cache: BTreeMap<String, Option<AttrValue>>,
    waiting: VecDeque<String>,
    /// The run whose turn it is.
    current: Option<String>,
    background: Option<BackgroundWorker>,
}

impl Pictures {
    /// Draws these, as far as they are not drawn yet.
    pub fn enqueue(&mut self, entries: &[SavedRun], drawn: &Callback<PictureMsg>) {
        let new = entries.iter().take(PICTURES_MAX).map(|entry| &entry.id).filter(|id| !self.cache.contains_key(*id));
        self.waiting = new.cloned().collect();
        if self.current.is_none() {
            self.next(drawn);
        }
    }

    /// Goes on to the next run.
    fn next(&mut self, drawn: &Callback<PictureMsg>) {
        self.current = self.waiting.pop_front();
        if let Some(id) = self.current.clone() {
            let drawn = drawn.clone();
            spawn_local(async move { drawn.emit(PictureMsg::Link(store::link(&id).await.ok())) });
        }
    }

    /// Hears what came of drawing. True when there is something new to show.
    pub fn on_drawn(&mut self, what: PictureMsg, scene: &Scene, drawn: &Callback<PictureMsg>) -> bool {
        let picture = match what {
            PictureMsg::Link(Some(run)) if self.request(&run, scene, drawn) => return false,
            PictureMsg::FromWorker(WorkerMessage::Written(svg)) => Some(save::data_url(&svg).into()),
            PictureMsg::FromWorker(WorkerMessage::Failed(_)) => {
                // A worker that failed may be gone: the next run has a new one.
                self.background = None;
                None
            }
            PictureMsg::Link(_) => None,
            PictureMsg::FromWorker(_) => return false,
        };
        if let Some(id) = self.current.take() {
            self.cache.insert(id, picture);
        }
        self.next(drawn);
        true
    }

    /// Asks the worker for a picture. False when there is none to be had.
    fn request(&mut self, run: &str, scene: &Scene, drawn: &Callback<PictureMsg>) -> bool {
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
        BackgroundWorker::start_or_send(&mut self.background, &job, &drawn.reform(PictureMsg::FromWorker)).is_ok()
    }

    /// The picture of a run, or its place.
    pub fn show(&self, id: &str) -> Html {
        let picture = self.cache.get(id).cloned().flatten();
        html! { <span class="picture">if let Some(src) = picture { <img {src} alt="" /> }</span> }
    }
}
