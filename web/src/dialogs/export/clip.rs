//! Clips: a stretch of the run as WebM or GIF, in the export sheet.
//!
//! A worker of its own draws all frames, which are still figures; then `static/clip/` encodes them. Neither waits for the
//! clock. Drawing comes first because the clip is as high as its highest frame.

use crate::background::{BackgroundWorker, Job, WorkerMessage};
use crate::state::{Scene, filter_callback};
use crate::widgets::draft::DraftInput;
use crate::widgets::form::chooser;
use js_sys::{Array, Function, Promise};
use std::rc::{Rc, Weak};
use switchyard::clock::{Duration, Time};
use switchyard_browser::{download, encode_clip, error_message};
use switchyard_picture::numbers::format_time;
use switchyard_picture::still::ExportRequest;
use switchyard_picture::text::Text;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlInputElement;
use yew::{Callback, Component, Context, Event, Html, Properties, TargetCast, html};

/// Frames in a second, as in `static/clip/clip.js`.
const FRAME_RATE: u32 = 20;
/// How long a clip can play, in seconds. All frames are in memory at once.
const LENGTHS: [u32; 4] = [2, 5, 10, 30];
/// How wide it can be, in pixels.
const WIDTHS: [u32; 3] = [640, 960, 1280];
/// The stretch that is offered first, and how long it plays.
const DEFAULT_SECS: u32 = 10;

#[derive(PartialEq, Properties)]
pub struct Props {
    pub scene: Scene,
    /// The figure that the sheet shows.
    pub order: ExportRequest,
}

pub enum Msg {
    From(Time),
    To(Time),
    Length(u32),
    Width(u32),
    /// The clip is to be saved, with this ending.
    Save(&'static str),
    Cancel,
    FromWorker(WorkerMessage),
    /// So many frames are encoded.
    Encoded(f64),
    Ended(Result<(), String>),
}

/// A clip in the making. Dropping it cancels it.
struct ClipJob {
    extension: &'static str,
    name: String,
    count: u32,
    frames: Array,
    encoded: f64,
    /// Until all frames are drawn.
    background: Option<BackgroundWorker>,
    /// The encoding goes on while this lives.
    alive: Rc<()>,
}

pub struct Clip {
    from: Time,
    to: Time,
    /// The end of the run. Invariant: `from` and `to` are not after it.
    end: Time,
    length_secs: u32,
    width: u32,
    job: Option<ClipJob>,
    problem: Option<String>,
}

impl Component for Clip {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let session = cx.props().scene.frame.session();
        let end = session.scenario().until.unwrap_or(Time::NEVER);
        let usual = Duration::from_secs(DEFAULT_SECS.into()).0;
        let from = Time(session.now().0.saturating_sub(usual) / 1_000 * 1_000);
        let to = Time(from.0 + usual).min(end);
        Self { from, to, end, length_secs: DEFAULT_SECS, width: WIDTHS[0], job: None, problem: None }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::From(from) => self.from = from.min(self.end),
            Msg::To(to) => self.to = to.min(self.end),
            Msg::Length(secs) => self.length_secs = secs,
            Msg::Width(width) => self.width = width,
            Msg::Save(_) if self.job.is_some() => return false,
            Msg::Save(ending) => self.problem = self.begin(cx, ending).err(),
            Msg::Cancel => self.job = None,
            Msg::FromWorker(WorkerMessage::Written(frame)) => self.on_frame(cx, &frame),
            Msg::FromWorker(WorkerMessage::Failed(why)) => {
                self.job = None;
                self.problem = Some(why);
            }
            Msg::FromWorker(_) => return false,
            Msg::Encoded(count) => self.job.iter_mut().for_each(|making| making.encoded = count),
            Msg::Ended(outcome) => {
                self.job = None;
                self.problem = outcome.err();
            }
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = &cx.props().scene;
        let link = cx.link();
        let lengths = LENGTHS.map(|secs| (secs.to_string(), format!("{secs} s")));
        let widths = WIDTHS.map(|width| (width.to_string(), format!("{width} px")));
        let of_length = link.callback(|place: usize| Msg::Length(LENGTHS[place]));
        let of_width = link.callback(|place: usize| Msg::Width(WIDTHS[place]));
        // The button that was pressed becomes the one that cancels, so the focus stays where it is.
        let button = |(ending, label): (&'static str, Text)| {
            let cancels = self.job.as_ref().is_some_and(|making| making.extension == ending);
            let onclick = link.callback(move |_| if cancels { Msg::Cancel } else { Msg::Save(ending) });
            html! {
                <button class="plain boxed" data-testid={format!("save-{ending}")} disabled={self.job.is_some() && !cancels} {onclick}>
                    { scene.translate(if cancels { Text::ClipCancel } else { label }) }
                </button>
            }
        };
        html! {
            <>
                <h3>{ scene.translate(Text::ClipTitle) }</h3>
                <div class="export-pair">
                    { time_field(scene, Text::ClipFrom, "clip-from", self.from, &link.callback(Msg::From)) }
                    { time_field(scene, Text::ClipTo, "clip-to", self.to, &link.callback(Msg::To)) }
                    { chooser(scene, Text::ClipLength, "clip-length", &lengths, &self.length_secs.to_string(), of_length) }
                    { chooser(scene, Text::ClipWidth, "clip-width", &widths, &self.width.to_string(), of_width) }
                </div>
                <div class="export-files">{ for [("webm", Text::SaveWebm), ("gif", Text::SaveGif)].map(button) }</div>
                if let Some(making) = &self.job {
                    <div class="export-files">
                        <progress max={(2 * making.count).to_string()} value={(f64::from(making.frames.length()) + making.encoded).to_string()}
                            aria-label={scene.translate(Text::ClipTitle)} data-testid="clip-progress"></progress>
                    </div>
                }
                if let Some(why) = &self.problem {
                    <p class="bad" role="alert" data-testid="clip-problem">{ scene.fill(Text::ExportFailed, &[why]) }</p>
                }
            </>
        }
    }
}

impl Clip {
    fn begin(&mut self, cx: &Context<Self>, extension: &'static str) -> Result<(), String> {
        if self.to <= self.from {
            return Err(cx.props().scene.translate(Text::ClipBackwards).to_owned());
        }
        // A link cannot be followed in a video.
        let order = ExportRequest { width: self.width, link: None, ..cx.props().order.clone() };
        let name = format!("switchyard-{}-{}.{extension}", order.what, format_time(self.from).replace(':', "-"));
        let count = self.length_secs * FRAME_RATE;
        let job = Job::Frames { order, moments: frame_times(self.from, self.to, count) };
        let background = Some(BackgroundWorker::start(&job, &cx.link().callback(Msg::FromWorker))?);
        self.job = Some(ClipJob {
            extension,
            name,
            count,
            frames: Array::new(),
            encoded: 0.0,
            background,
            alive: Rc::new(()),
        });
        Ok(())
    }

    fn on_frame(&mut self, cx: &Context<Self>, frame: &str) {
        let Some(making) = &mut self.job else { return };
        if making.frames.push(&frame.into()) < making.count {
            return;
        }
        making.background = None;
        let started = encode_clip(&making.frames, making.extension);
        let name = making.name.clone();
        let wanted = Rc::downgrade(&making.alive);
        let tell = cx.link().callback(|msg| msg);
        spawn_local(async move {
            let outcome = save(started, &name, &wanted, &tell).await;
            if wanted.strong_count() > 0 {
                tell.emit(Msg::Ended(outcome.map_err(|error| error_message(&error))));
            }
        });
    }
}

/// `count` moments at equal distances, the first and the last included, in microseconds.
fn frame_times(from: Time, to: Time, count: u32) -> Vec<u64> {
    let span = (to.0 - from.0) as f64;
    (0..count).map(|place| from.0 + (span * f64::from(place) / f64::from(count - 1)).round() as u64).collect()
}

/// Has one frame after the other encoded while the clip is wanted, and saves the file.
async fn save(started: Option<Promise>, name: &str, wanted: &Weak<()>, tell: &Callback<Msg>) -> Result<(), JsValue> {
    let started = started.ok_or_else(|| js_sys::Error::new("header.js is not loaded"))?;
    let step: Function = JsFuture::from(started).await?.unchecked_into();
    let ask = |order: &str| step.call2(&JsValue::UNDEFINED, &order.into(), &JsValue::UNDEFINED);
    loop {
        let answer = JsFuture::from(ask("next")?.unchecked_into::<Promise>()).await?;
        if wanted.strong_count() == 0 {
            return ask("return").map(drop);
        }
        match answer.as_f64() {
            Some(count) => tell.emit(Msg::Encoded(count)),
            None => return download(answer.unchecked_ref(), name),
        }
    }
}

/// A field for a moment of the run, in seconds. What is no such moment is not taken.
fn time_field(scene: &Scene, label: Text, id: &'static str, at: Time, set: &Callback<Time>) -> Html {
    let onchange = filter_callback(set, |event: Event| {
        let secs = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
        Some(Time(Duration::from_secs_f64(secs)?.0))
    });
    html! {
        <label>
            <span>{ scene.translate(label) }</span>
            <DraftInput value={at.as_secs_f64().to_string()}>
                <input type="number" inputmode="decimal" min="0" step="any" data-testid={id} {onchange} />
            </DraftInput>
        </label>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_frames_reach_from_the_start_to_the_end() {
        assert_eq!(frame_times(Time(1_000), Time(2_000), 4), [1_000, 1_333, 1_667, 2_000]);
    }
}
