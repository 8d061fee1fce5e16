//! The component of a cluster: it owns the worker and the reader's choices, and asks what has no answer yet.
//!
//! One question is under way at a time. Choices made meanwhile are not queued: the next question is that of the latest.

use super::choices::{Choice, Choices, TABS, Tab};
use super::parts::{ViewContext, format_refusal, short_name};
use super::share::{self, Request};
use super::{capacity, head, what_if, why};
use crate::background::cluster::{Answer, Question};
use crate::background::{BackgroundWorker, WorkerMessage};
use crate::browser;
use crate::browser::save;
use crate::shell::files;
use crate::state::cluster::{ClusterDump, Source};
use crate::state::{Command, Dialog, Scene};
use crate::widgets::stylesheet::Stylesheet;
use std::collections::VecDeque;
use switchyard::cluster::{Overview, Phrase, Refusal, Sentence};
use switchyard_picture::text::Text;
use yew::{Component, Context, Html, Properties, html};

/// How many answers are remembered.
const ANSWERS_MAX: usize = 16;
/// What a shared cluster is saved as.
const FILE_NAME: &str = "cluster.json";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub scene: Scene,
    pub dump: ClusterDump,
}

pub enum Msg {
    Choose(Choice),
    Share(Request),
    Copied(bool),
    FromWorker(WorkerMessage),
}

enum State {
    Reading,
    Read(Box<(Overview, Choices)>),
    Refused(Refusal),
    /// The worker did not start or has ended, in the browser's words.
    Failed(String),
}

pub struct View {
    state: State,
    worker: Option<BackgroundWorker>,
    pending_question: Option<Question>,
    /// The latest last.
    answers: VecDeque<(Question, Answer)>,
    wants_file: bool,
    /// What became of the last request on the sheet.
    status: String,
}

impl Component for View {
    type Message = Msg;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let state = State::Reading;
        let answers = VecDeque::new();
        let mut view =
            Self { state, worker: None, pending_question: None, answers, wants_file: false, status: String::new() };
        match &*cx.props().dump.0 {
            Source::Example => view.ask(cx, Question::ReadExample, &[]),
            Source::Link(link) => view.ask(cx, Question::ReadLink(link.clone()), &[]),
            Source::Files(files) => view.ask(cx, Question::ReadFiles, files),
        }
        view
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Props) -> bool {
        if old.dump != cx.props().dump {
            *self = Self::create(cx);
        }
        if old.scene.ui.dialog != cx.props().scene.ui.dialog {
            self.status.clear();
        }
        self.ask_next(cx);
        true
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        let scene = &cx.props().scene;
        match (msg, &mut self.state) {
            (Msg::Choose(choice), State::Read(read)) => {
                read.1.change(choice);
                self.status.clear();
            }
            (Msg::Choose(_), _) => return false,
            (Msg::Share(Request::Save), _) => {
                self.wants_file = true;
                self.status = scene.translate(Text::ClusterWorking).to_owned();
            }
            (Msg::Share(Request::Copy(link)), _) => {
                let is_copied = browser::copy(&link);
                cx.link().send_future(async { Msg::Copied(is_copied.await) });
            }
            (Msg::Copied(is_copied), _) => {
                self.status = scene.translate(if is_copied { Text::Copied } else { Text::QuoteNotCopied }).to_owned();
            }
            (Msg::FromWorker(WorkerMessage::Written(text)), _) => match serde_json::from_str(&text) {
                Ok(answer) => self.on_answer(cx, answer),
                Err(error) => self.state = State::Failed(error.to_string()),
            },
            // A panic is followed by the browser's own error, which says less.
            (Msg::FromWorker(WorkerMessage::Failed(_)), State::Failed(_)) => return false,
            (Msg::FromWorker(WorkerMessage::Failed(why)), _) => self.state = State::Failed(why),
            (Msg::FromWorker(_), _) => return false,
        }
        self.ask_next(cx);
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { scene, dump } = cx.props();
        let choose = cx.link().callback(Msg::Choose);
        let board = match &self.state {
            State::Read(read) => Some(ViewContext { scene, overview: &read.0, choices: &read.1, choose: &choose }),
            _ => None,
        };
        let notes = board.iter().flat_map(|board| board.overview.notes.iter().map(|note| board.translated(note)));
        let failed = |detail: String| {
            html! { <div class="kube-lead" role="alert" data-testid="cluster-error"><h2>{ scene.translate(Text::ClusterUnread) }</h2><p class="bad">{ detail }</p></div> }
        };
        html! {
            <section class="kube" id="stage" data-testid="cluster-view" aria-label={scene.translate(Text::ClusterTitle)} tabindex="-1">
                <Stylesheet text={include_str!("style.css")} />
                <div class="kube-head" id="cluster">
                    <p data-testid="cluster-origin">
                        if let Some(board) = &board { <strong>{ head::size(board) }</strong> }
                        <span>{ head::origin(scene, dump) }</span>
                    </p>
                    { head::buttons(scene, dump) }
                </div>
                { match (&self.state, &board) {
                    (_, Some(board)) => self.answers(cx, board),
                    (State::Refused(refusal), _) => failed(format_refusal(scene.ui.lang, refusal)),
                    (State::Failed(why), _) => failed(why.clone()),
                    _ => html! { <div class="kube-lead" role="status"><h2 class="soft">{ scene.translate(Text::ClusterReading) }</h2></div> },
                } }
                { head::footer(scene, notes.collect()) }
            </section>
        }
    }
}

impl View {
    fn ask(&mut self, cx: &Context<Self>, question: Question, files: &[web_sys::File]) {
        match BackgroundWorker::ask_about_cluster(
            &mut self.worker,
            &question,
            files,
            &cx.link().callback(Msg::FromWorker),
        ) {
            Ok(()) => self.pending_question = Some(question),
            Err(why) => self.state = State::Failed(why),
        }
    }

    fn ask_next(&mut self, cx: &Context<Self>) {
        let (State::Read(read), None) = (&self.state, &self.pending_question) else { return };
        let choices = &read.1;
        let is_sharing = cx.props().scene.ui.dialog == Dialog::Cluster;
        let list = std::mem::take(&mut self.wants_file).then_some(Question::List(choices.names));
        let mut wanted =
            [list, is_sharing.then_some(Question::Link(choices.names)), choices.question()].into_iter().flatten();
        if let Some(question) = wanted.find(|question| self.answer(question).is_none()) {
            self.ask(cx, question, &[]);
        }
    }

    fn answer(&self, question: &Question) -> Option<&Answer> {
        self.answers.iter().find(|(known, _)| known == question).map(|(_, answer)| answer)
    }

    fn on_answer(&mut self, cx: &Context<Self>, answer: Answer) {
        let Props { scene, dump } = cx.props();
        let Some(question) = self.pending_question.take() else { return };
        if let Some(file) = dump.only_file().filter(|_| question == Question::ReadFiles && is_manifest(&answer)) {
            scene.send(Command::Cluster(None));
            return files::read(file.clone(), scene.emit.clone());
        }
        match answer {
            Answer::Read(overview) => {
                let choices = Choices::initial(&overview);
                self.state = State::Read(Box::new((overview, choices)));
            }
            Answer::Refused(refusal) if matches!(self.state, State::Reading) => self.state = State::Refused(refusal),
            Answer::List(text) => {
                self.status = match save::text(&text, FILE_NAME) {
                    Ok(()) => scene.fill(Text::FileSaved, &[FILE_NAME]),
                    Err(why) => scene.fill(Text::ExportFailed, &[&why]),
                }
            }
            answer => {
                if self.answers.len() == ANSWERS_MAX {
                    self.answers.pop_front();
                }
                self.answers.push_back((question, answer));
            }
        }
    }

    fn answers(&self, cx: &Context<Self>, board: &ViewContext) -> Html {
        let tab = board.choices.tab;
        let question = board.choices.question();
        let answer = question.as_ref().and_then(|question| self.answer(question));
        let controls = match tab {
            Tab::Why => why::controls(board),
            Tab::WhatIf => what_if::controls(board),
            Tab::Fits => capacity::controls(board),
            Tab::Repack => html! {},
        };
        let (above, headline, body): (Html, Html, Html) = match answer {
            Some(Answer::Why(it)) => {
                (about(&it.pod, board.paragraph(&it.about)), board.translated(&it.cause).into(), why::body(board, it))
            }
            Some(Answer::WhatIf(it)) => (html! {}, lines(board, &it.summary), what_if::body(board, it)),
            Some(Answer::Fits(it)) => (
                about(&it.pod, it.requests.join(", ")),
                board.translated(&it.summary).into(),
                capacity::fits(board, it),
            ),
            Some(Answer::Repack(it)) => (
                board.translate(Text::ClusterRepackHow).into(),
                board.translated(&it.summary).into(),
                capacity::repack(board, it),
            ),
            Some(Answer::Refused(it)) => {
                let problem = html! { <p class="bad" role="alert">{ format_refusal(board.scene.ui.lang, it) }</p> };
                (html! {}, board.translate(Text::ClusterNoAnswer).into(), problem)
            }
            _ if question.is_none() => (html! {}, board.translate(Text::ClusterNonePending).into(), html! {}),
            _ => (html! {}, board.translate(Text::ClusterWorking).into(), html! {}),
        };
        let id = TABS.iter().find(|(own, ..)| *own == tab).map(|(_, id, _)| *id);
        html! {
            <>
                { head::tabs(board) }
                <div class="kube-panel" id="cluster-panel" role="tabpanel" aria-labelledby={id} data-waiting={(answer.is_none() && question.is_some()).then_some("")}>
                    <div class="kube-controls">{ controls }</div>
                    <div class="kube-lead" role="status"><p>{ above }</p><h2 data-testid="cluster-answer">{ headline }</h2></div>
                    { body }
                </div>
                if board.scene.ui.dialog == Dialog::Cluster {
                    { share::dialog(board, self.answer(&Question::Link(board.choices.names)), &self.status, &cx.link().callback(Msg::Share)) }
                }
            </>
        }
    }
}

fn about(pod: &str, status: String) -> Html {
    html! { <><strong>{ short_name(pod) }</strong>if !status.is_empty() { { " · " }{ status } }</> }
}

/// Sentences between which a line breaks rather than within one.
fn lines(board: &ViewContext, sentences: &[Sentence]) -> Html {
    sentences.iter().map(|it| html! { <><span>{ board.translated(it) }</span>{ " " }</> }).collect()
}

/// True for what was read of a file without nodes, or with workloads that have no pods yet. Such a file is to be run.
fn is_manifest(answer: &Answer) -> bool {
    match answer {
        Answer::Read(overview) => overview.pods == 0 && overview.pending.is_empty() && !overview.workloads.is_empty(),
        Answer::Refused(Refusal::Question(sentence)) => sentence.phrase == Phrase::NoNodes,
        _ => false,
    }
}
