//! The export sheet: saves figures and data of the moment at which it was opened, and a stretch of the run as a [`clip`].
//!
//! The background worker draws and writes; what it draws is shown before it is saved. The same run gives the same file as
//! `switchyard-site figure`, byte for byte.

mod clip;

use crate::address;
use crate::background::{BackgroundWorker, Job, WorkerMessage};
use crate::browser::save;
use crate::state::Scene;
use crate::widgets::dialog::Modal;
use crate::widgets::form::{checkbox, chooser};
use clip::Clip;
use std::collections::VecDeque;
use std::rc::Rc;
use switchyard::link::RunLink;
use switchyard_picture::numbers::format_time;
use switchyard_picture::still::{ColourScheme, DataExport, ExportRequest, Kind, Request};
use switchyard_picture::text::Text;
use yew::{Component, Context, Html, html};

/// How many times as large as its SVG a PNG can be.
const SCALES: [u32; 4] = [1, 2, 3, 4];

/// What the sheet is told.
pub enum Msg {
    /// Another kind of figure.
    Kind(Kind),
    /// Another ground.
    SetBackground(ColourScheme),
    /// Another size of the PNG.
    Scale(u32),
    /// With a caption, or without.
    Caption(bool),
    /// With a link, or without.
    Link(bool),
    /// The worker says something.
    FromWorker(WorkerMessage),
    /// The figure is to be saved, as it is or as dots.
    Save(bool),
    /// Data is to be saved.
    Write(DataExport),
    /// The dots came to nothing.
    Failed(String),
}

/// What an answer of the worker is for.
enum ExportPurpose {
    Preview,
    File(DataExport, String),
}

/// The sheet.
pub struct Export {
    /// The run, its moment as a link and as people read it.
    run: String,
    moment: String,
    kind: Kind,
    colour_scheme: ColourScheme,
    scale: u32,
    caption: bool,
    link: bool,
    svg: Option<Rc<str>>,
    /// What comes back, in order.
    pending: VecDeque<ExportPurpose>,
    background: Option<BackgroundWorker>,
    problem: Option<String>,
}

impl Component for Export {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let session = cx.props().frame.session();
        let hash = session.fingerprint().value();
        let run = RunLink::of_branch(&session, session.now(), Some(hash)).encode();
        let mut export = Self {
            run,
            moment: format_time(session.now()).replace(':', "-"),
            kind: if cx.props().ui.shows_picture(&cx.props().frame) { Kind::Subject } else { Kind::Stage },
            colour_scheme: ColourScheme::Light,
            scale: 2,
            caption: true,
            link: true,
            svg: None,
            pending: VecDeque::new(),
            background: None,
            problem: None,
        };
        export.send_order(cx, export.kind.key(), ExportPurpose::Preview);
        export
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Kind(kind) => self.kind = kind,
            Msg::SetBackground(colour_scheme) => self.colour_scheme = colour_scheme,
            Msg::Caption(caption) => self.caption = caption,
            Msg::Link(link) => self.link = link,
            Msg::Scale(scale) => {
                self.scale = scale;
                return true;
            }
            Msg::FromWorker(message) => {
                self.on_worker_message(message);
                return true;
            }
            Msg::Save(as_dots) => {
                self.save(cx, as_dots);
                return true;
            }
            Msg::Write(data) => {
                let name = format!("switchyard-{}.{}", self.moment, data.extension());
                self.send_order(cx, data.extension(), ExportPurpose::File(data, name));
                return true;
            }
            Msg::Failed(why) => {
                self.problem = Some(why);
                return true;
            }
        }
        self.svg = None;
        self.send_order(cx, self.kind.key(), ExportPurpose::Preview);
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        // The figure is of the moment when the sheet was opened: passing time does not draw it anew.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let kinds = Kind::ALL.map(|kind| (kind.key().to_owned(), scene.translate(kind.label()).to_owned()));
        let dresses = [Text::DressLight, Text::DressDark, Text::DressPrint];
        let dresses: Vec<_> = ColourScheme::ALL
            .iter()
            .zip(dresses)
            .map(|(colour_scheme, text)| (colour_scheme.class_name().to_owned(), scene.translate(text).to_owned()))
            .collect();
        let scales = SCALES.map(|scale| (scale.to_string(), format!("{scale}×")));
        let of_kind = link.callback(|place: usize| Msg::Kind(Kind::ALL[place.min(Kind::ALL.len() - 1)]));
        let of_dress = link.callback(|place: usize| Msg::SetBackground(ColourScheme::ALL[place.min(2)]));
        let of_scale = link.callback(|place: usize| Msg::Scale(SCALES[place.min(3)]));
        let none = self.svg.is_none();
        html! {
            <Modal scene={scene.clone()} title={Text::ExportTitle} name="export-sheet">
                <div class="export">
                    <div class="export-choices">
                        { chooser(scene, Text::ExportKind, "export-kind", &kinds, self.kind.key(), of_kind) }
                        { chooser(scene, Text::ExportDress, "export-dress", &dresses, self.colour_scheme.class_name(), of_dress) }
                        { chooser(scene, Text::ExportScale, "export-scale", &scales, &self.scale.to_string(), of_scale) }
                        { checkbox(scene, Text::ExportCaption, "export-caption", self.caption, link.callback(Msg::Caption)) }
                        { checkbox(scene, Text::ExportLink, "export-link", self.link, link.callback(Msg::Link)) }
                        <div class="export-files">
                            <button class="plain main" data-testid="save-svg" disabled={none} onclick={link.callback(|_| Msg::Save(false))}>{ scene.translate(Text::SaveSvg) }</button>
                            <button class="plain boxed" data-testid="save-png" disabled={none} onclick={link.callback(|_| Msg::Save(true))}>{ scene.translate(Text::SavePng) }</button>
                        </div>
                        if self.kind != Kind::Storyboard {
                            <Clip scene={scene.clone()} order={self.build_order(cx, self.kind.key())} />
                        }
                        <h3>{ scene.translate(Text::ExportData) }</h3>
                        <div class="export-files">
                            { for DataExport::ALL.map(|data| html! {
                                <button class="plain boxed" data-testid={format!("save-{}", data.extension())}
                                    onclick={link.callback(move |_| Msg::Write(data))}>{ scene.translate(data.label()) }</button>
                            }) }
                        </div>
                    </div>
                    <div class="export-preview" data-dress={self.colour_scheme.class_name()} data-testid="export-preview" aria-busy={none.to_string()}>{ self.preview(scene) }</div>
                </div>
            </Modal>
        }
    }
}

impl Export {
    /// The order for `what`, with the choices as they are.
    fn build_order(&self, cx: &Context<Self>, what: &str) -> ExportRequest {
        ExportRequest {
            run: self.run.clone(),
            what: what.to_owned(),
            lang: cx.props().ui.lang.tag().to_owned(),
            colour_scheme: self.colour_scheme.class_name().to_owned(),
            width: Request::default().width,
            caption: self.caption,
            link: self.link.then(|| address::link(&self.run)),
        }
    }

    /// Asks the worker for something; it is fetched when it is first asked.
    fn send_order(&mut self, cx: &Context<Self>, what: &str, wanted: ExportPurpose) {
        let job = Job::Write(self.build_order(cx, what));
        match BackgroundWorker::start_or_send(&mut self.background, &job, &cx.link().callback(Msg::FromWorker)) {
            Ok(()) => {
                self.pending.push_back(wanted);
                self.problem = None;
            }
            Err(why) => self.problem = Some(why),
        }
    }

    fn on_worker_message(&mut self, message: WorkerMessage) {
        match message {
            WorkerMessage::Written(text) => match self.pending.pop_front() {
                Some(ExportPurpose::File(DataExport::Database, name)) => {
                    self.problem = save::database(&text, &name).err()
                }
                Some(ExportPurpose::File(_, name)) => self.problem = save::text(&text, &name).err(),
                // Of several that were asked for, the last is the one that is meant.
                Some(ExportPurpose::Preview)
                    if !self.pending.iter().any(|next| matches!(next, ExportPurpose::Preview)) =>
                {
                    self.svg = Some(text.into());
                }
                _ => {}
            },
            WorkerMessage::Failed(why) => {
                // A worker that failed may be gone: the next request has a new one.
                self.pending.clear();
                self.background = None;
                self.problem = Some(why);
            }
            WorkerMessage::Ready | WorkerMessage::Progress(..) | WorkerMessage::Tried(..) | WorkerMessage::Done(_) => {}
        }
    }

    fn save(&mut self, cx: &Context<Self>, as_dots: bool) {
        let Some(drawn) = &self.svg else { return };
        let name = format!("switchyard-{}-{}", self.kind.key(), self.moment);
        if as_dots {
            save::png(drawn, self.scale, format!("{name}.png"), cx.link().callback(Msg::Failed));
        } else {
            self.problem = save::text(drawn, &format!("{name}.svg")).err();
        }
    }

    fn preview(&self, scene: &Scene) -> Html {
        if let Some(why) = &self.problem {
            return html! { <p class="bad" role="alert">{ scene.fill(Text::ExportFailed, &[why]) }</p> };
        }
        match &self.svg {
            Some(drawn) => html! { <img src={save::data_url(drawn)} alt={scene.translate(self.kind.label())} /> },
            None => html! { <p class="soft" role="status">{ scene.translate(Text::ExportDrawing) }</p> },
        }
    }
}
