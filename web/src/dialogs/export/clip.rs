//! The export dialog's section for clips, which show an interval of the run as WebM or GIF.
//!
//! A dedicated worker draws all frames as still figures, and then `static/clip/` encodes them.
//! Neither step runs in real time. All frames are drawn first because the tallest one determines
//! the clip's height.

use crate::background::{BackgroundWorker, WorkerJob, WorkerMessage};
use crate::state::{Scene, filter_callback};
use crate::widgets::draft_input::DraftInput;
use crate::widgets::form::labelled_select;
use js_sys::{Array, Function, Promise};
use std::rc::{Rc, Weak};
use switchyard_api::clock::{Duration, Time};
use switchyard_browser::{download, encode_clip, error_message};
use switchyard_view::numbers::format_time;
use switchyard_view::still::{CLIP_FRAME_RATE, ExportRequest};
use switchyard_view::text::Text;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::HtmlInputElement;
use yew::{Callback, Component, Context, Event, Html, Properties, TargetCast, html};

/// The selectable clip lengths, in seconds. All frames are in memory at once.
const LENGTHS: [u32; 4] = [2, 5, 10, 30];
/// The selectable clip widths, in pixels.
const WIDTHS: [u32; 3] = [640, 960, 1280];
/// Default length of both the simulated interval and the clip, in seconds.
const DEFAULT_SECS: u32 = 10;

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The page's state, including the run to export.
    pub scene: Scene,
    /// The export request for the figure that the dialog shows.
    pub request: ExportRequest,
    /// The beginning of the file's name.
    pub file_prefix: String,
}

pub enum Msg {
    From(Time),
    To(Time),
    Length(u32),
    Width(u32),
    /// Starts saving the clip with this file extension.
    Save(&'static str),
    Cancel,
    FromWorker(WorkerMessage),
    /// The number of frames encoded so far.
    Encoded(f64),
    Ended(Result<(), String>),
}

/// A clip export in progress. Dropping the job cancels it.
struct ClipJob {
    extension: &'static str,
    name: String,
    frame_count: u32,
    frames: Array,
    /// The number of frames encoded so far.
    encoded: f64,
    /// The worker that draws the frames, or `None` once all are drawn.
    worker: Option<BackgroundWorker>,
    /// Cancellation token. Encoding stops when it is dropped.
    alive: Rc<()>,
}

pub struct ClipExport {
    from: Time,
    to: Time,
    /// The end of the run, or [`Time::NEVER`] if the scenario sets none. `from` and `to` are not
    /// after it.
    end: Time,
    length_secs: u32,
    width: u32,
    job: Option<ClipJob>,
    error: Option<String>,
}

impl Component for ClipExport {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let session = cx.props().scene.frame.session();
        let end = session.model().until.unwrap_or(Time::NEVER);
        let default_span = Duration::from_secs(DEFAULT_SECS.into()).0;
        // The start is rounded down to whole milliseconds.
        let from = Time(session.now().0.saturating_sub(default_span) / 1_000 * 1_000);
        let to = Time(from.0 + default_span).min(end);
        Self { from, to, end, length_secs: DEFAULT_SECS, width: WIDTHS[0], job: None, error: None }
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::From(from) => self.from = from.min(self.end),
            Msg::To(to) => self.to = to.min(self.end),
            Msg::Length(secs) => self.length_secs = secs,
            Msg::Width(width) => self.width = width,
            Msg::Save(_) if self.job.is_some() => return false,
            Msg::Save(extension) => self.error = self.begin(cx, extension).err(),
            Msg::Cancel => self.job = None,
            Msg::FromWorker(WorkerMessage::Written(frame_svg)) => self.on_frame(cx, &frame_svg),
            Msg::FromWorker(WorkerMessage::Failed(error)) => {
                self.job = None;
                self.error = Some(error);
            }
            Msg::FromWorker(_) => return false,
            Msg::Encoded(count) => {
                if let Some(job) = &mut self.job {
                    job.encoded = count;
                }
            }
            Msg::Ended(outcome) => {
                self.job = None;
                self.error = outcome.err();
            }
        }
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = &cx.props().scene;
        let link = cx.link();
        let lengths = LENGTHS.map(|secs| (secs.to_string(), format!("{secs} s")));
        let widths = WIDTHS.map(|width| (width.to_string(), format!("{width} px")));
        let on_length = link.callback(|index: usize| Msg::Length(LENGTHS[index]));
        let on_width = link.callback(|index: usize| Msg::Width(WIDTHS[index]));

        // The button that was pressed becomes the one that cancels, so the focus stays where it is.
        let button = |(extension, label): (&'static str, Text)| {
            let cancels = self.job.as_ref().is_some_and(|job| job.extension == extension);
            let onclick =
                link.callback(move |_| if cancels { Msg::Cancel } else { Msg::Save(extension) });
            html! {
                <button class="plain boxed" data-testid={format!("save-{extension}")} disabled={self.job.is_some() && !cancels} {onclick}>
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
                    { labelled_select(scene, Text::ClipLength, "clip-length", &lengths, &self.length_secs.to_string(), on_length) }
                    { labelled_select(scene, Text::ClipWidth, "clip-width", &widths, &self.width.to_string(), on_width) }
                </div>
                <div class="export-files">{ for [("webm", Text::SaveWebm), ("gif", Text::SaveGif)].map(button) }</div>
                if let Some(job) = &self.job {
                    <div class="export-files">
                        <progress max={(2 * job.frame_count).to_string()} value={(f64::from(job.frames.length()) + job.encoded).to_string()}
                            aria-label={scene.translate(Text::ClipTitle)} data-testid="clip-progress"></progress>
                    </div>
                }
                if let Some(error) = &self.error {
                    <p class="bad" role="alert" data-testid="clip-problem">{ scene.translate_with(Text::ExportFailed, &[error]) }</p>
                }
            </>
        }
    }
}

impl ClipExport {
    fn begin(&mut self, cx: &Context<Self>, extension: &'static str) -> Result<(), String> {
        if self.to <= self.from {
            return Err(cx.props().scene.translate(Text::ClipBackwards).to_owned());
        }
        // A link cannot be followed in a video.
        let request = ExportRequest { width: self.width, link: None, ..cx.props().request.clone() };
        let name = format!(
            "{}-{}-{}.{extension}",
            cx.props().file_prefix,
            request.format,
            format_time(self.from).replace(':', "-")
        );
        let count = self.length_secs * CLIP_FRAME_RATE;
        let job = WorkerJob::Frames { request, times_us: frame_times(self.from, self.to, count) };
        let worker = Some(BackgroundWorker::start(&job, &cx.link().callback(Msg::FromWorker))?);
        self.job = Some(ClipJob {
            extension,
            name,
            frame_count: count,
            frames: Array::new(),
            encoded: 0.0,
            worker,
            alive: Rc::new(()),
        });
        Ok(())
    }

    fn on_frame(&mut self, cx: &Context<Self>, frame: &str) {
        let Some(job) = &mut self.job else { return };
        if job.frames.push(&frame.into()) < job.frame_count {
            return;
        }
        job.worker = None;
        let encoder = encode_clip(&job.frames, job.extension);
        let name = job.name.clone();
        let alive = Rc::downgrade(&job.alive);
        let callback = cx.link().callback(|msg| msg);
        spawn_local(async move {
            let outcome = save(encoder, &name, &alive, &callback).await;
            if alive.strong_count() > 0 {
                callback.emit(Msg::Ended(outcome.map_err(|error| error_message(&error))));
            }
        });
    }
}

/// Returns `count` evenly spaced times from `from` to `to` inclusive, in microseconds.
fn frame_times(from: Time, to: Time, count: u32) -> Vec<u64> {
    let span = (to.0 - from.0) as f64;
    (0..count)
        .map(|index| from.0 + (span * f64::from(index) / f64::from(count - 1)).round() as u64)
        .collect()
}

/// Encodes the frames one by one and downloads the file. Stops early if the owner of `alive` is
/// dropped.
async fn save(
    encoder: Option<Promise>,
    name: &str,
    alive: &Weak<()>,
    callback: &Callback<Msg>,
) -> Result<(), JsValue> {
    let encoder = encoder.ok_or_else(|| js_sys::Error::new("header.js is not loaded"))?;
    let step: Function = JsFuture::from(encoder).await?.unchecked_into();
    let call_encoder =
        |command: &str| step.call2(&JsValue::UNDEFINED, &command.into(), &JsValue::UNDEFINED);
    loop {
        let answer = JsFuture::from(call_encoder("next")?.unchecked_into::<Promise>()).await?;
        if alive.strong_count() == 0 {
            return call_encoder("return").map(drop);
        }
        match answer.as_f64() {
            Some(count) => callback.emit(Msg::Encoded(count)),
            None => return download(answer.unchecked_ref(), name),
        }
    }
}

/// Renders an input for a simulated time in seconds. Invalid values are ignored.
fn time_field(
    scene: &Scene,
    label: Text,
    id: &'static str,
    at: Time,
    set: &Callback<Time>,
) -> Html {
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
    fn frame_times_are_evenly_spaced_and_include_both_ends() {
        assert_eq!(frame_times(Time(1_000), Time(2_000), 4), [1_000, 1_333, 1_667, 2_000]);
    }
}
