//! The card of a part of a picture, with its state and its actions. On a phone it is a
//! sheet below the picture.

use crate::state::action::{ActionContext, input_command, partition_input, picture_offers};
use crate::state::picture::PictureRequest;
use crate::state::{Command, Scene, SelectedItem};
use crate::widgets::icons::icon;
use crate::widgets::summary::item_summary;
use std::cell::OnceCell;
use switchyard_api::consensus::Role;
use switchyard_api::exercise::MESSAGE_DELAY;
use switchyard_api::scenario::Input;
use switchyard_api::view::{Health, MessageView};
use switchyard_view::actions::find_action;
use switchyard_view::frame::StageSide;
use switchyard_view::pictures::ClickAction;
use switchyard_view::text::Text;
use switchyard_view::wording::card::{CardText, message_card, node_card};
use yew::{Html, html};

/// A button of a card.
#[derive(Clone, Copy)]
struct Button {
    /// The end of the button's test id and, for a node, the key of its action.
    key: &'static str,
    label: Text,
    /// The kind of input that the button applies, which an exercise must allow.
    input_kind: &'static str,
}

const CRASH: Button = Button { key: "crash", label: Text::Crash, input_kind: "crash" };
const RESTART: Button = Button { key: "restart", label: Text::Restart, input_kind: "restart" };
const PAUSE: Button = Button { key: "freeze", label: Text::CardPause, input_kind: "pause" };
const RESUME: Button = Button { key: "resume", label: Text::Resume, input_kind: "resume" };
const TIME_OUT: Button =
    Button { key: "time-out", label: Text::CardTimeOut, input_kind: "timeout" };
const ISOLATE: Button = Button { key: "isolate", label: Text::Isolate, input_kind: "isolate" };
const SLOW: Button = Button { key: "slow", label: Text::SlowDown, input_kind: "slow" };
const FULL_SPEED: Button = Button { key: "full-speed", label: Text::FullSpeed, input_kind: "slow" };
const DROP: Button = Button { key: "drop", label: Text::DropMessage, input_kind: "drop" };
const DELAY: Button = Button { key: "delay", label: Text::CardDelay, input_kind: "delay" };
const READ: Button = Button { key: "read", label: Text::GameRead, input_kind: "read" };
const PARTITION: Button =
    Button { key: "partition", label: Text::PartitionThese, input_kind: "partition" };

/// The text of the open message's card. It is kept between renderings, because its prediction
/// clones the world.
#[derive(Default)]
pub(super) struct MessageText(OnceCell<CardText>);

impl MessageText {
    /// Forgets the text unless `old` and `new` show the same card in the same state of the run.
    pub(super) fn invalidate(&mut self, old: &Scene, new: &Scene) {
        let inputs = |Scene { frame, ui, .. }: &Scene| {
            let history = (frame.run_id, frame.branch, frame.revision);
            (history, frame.view.next, frame.view.now, ui.picture.card, ui.lang)
        };
        if inputs(old) != inputs(new) {
            self.0.take();
        }
    }
}

/// Renders the open card, or else the offer to partition the marked nodes.
pub(super) fn card(scene: &Scene, message_text: &MessageText) -> Html {
    if !scene.ui.picture.has_card_on(scene.frame.side) {
        return Html::default();
    }
    let Some((text, buttons)) = contents(scene, message_text) else { return Html::default() };
    let part = scene.ui.picture.card;
    let field = |(name, value): (&'static str, String)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> };
    let is_message = matches!(part, Some(ClickAction::Message(_)));
    html! {
        <div class="part-card" id="card" data-testid="card" data-message={is_message.then_some("")} role="dialog" aria-labelledby="card-title" aria-describedby="card-text" tabindex="-1">
            <p id="card-title"><strong>{ text.title }</strong>{ " " }{ text.subtitle }</p>
            <div id="card-text">
                if !text.fields.is_empty() { <dl>{ for text.fields.into_iter().map(field) }</dl> }
                <p><strong data-accepted={text.is_accepted.map(|is_accepted| is_accepted.to_string())}>{ text.verdict }</strong>{ " " }{ text.detail }</p>
            </div>
            <div class="card-actions">{ buttons }</div>
            { part.and_then(|part| details_button(scene, part)) }
            <button class="plain card-close" data-testid="card-close" aria-label={scene.translate(Text::Close)}
                onclick={scene.command_callback(Command::Picture(PictureRequest::Dismiss))}>{ icon("close") }</button>
        </div>
    }
}

/// Names the nodes that are marked for a partition, if there are any.
pub(super) fn marked_nodes(scene: &Scene) -> Option<String> {
    let marked = scene.ui.picture.marked;
    let names: Vec<_> = marked.iter().map(|id| scene.frame.replica_name(id)).collect();
    let names = names.join(scene.translate(Text::ListComma));
    (!marked.is_empty()).then(|| scene.translate_with(Text::MarkedNodes, &[&names]))
}

/// Returns the card's text and its buttons.
fn contents(scene: &Scene, message_text: &MessageText) -> Option<(CardText, Html)> {
    let Scene { frame, ui, .. } = scene;
    Some(match ui.picture.card {
        None => {
            let text = CardText { title: marked_nodes(scene)?, ..CardText::default() };
            (text, input_button(scene, PARTITION, partition_input(frame, ui.picture.marked)))
        }
        Some(ClickAction::Message(id)) => {
            let message = &frame.message(id)?;
            let text = message_text.0.get_or_init(|| message_card(frame, ui.lang, message));
            (text.clone(), message_buttons(scene, message))
        }
        Some(ClickAction::Replica(id)) => {
            let node = frame.replica(id)?;
            let time_out = (node.replica.role != Role::Leader).then_some(TIME_OUT);
            let mut buttons = vec![node_buttons(scene, node.health, time_out)];
            // Outside an exercise, the inspector offers reads in each of their modes.
            if ui.exercise.is_some() && node.health == Health::Up {
                buttons.push(input_button(scene, READ, Input::Read(node.name.clone())));
            }
            (node_card(frame, ui.lang, node), buttons.into_iter().collect())
        }
        Some(part @ ClickAction::Worker(id)) => {
            let health = frame.worker(id)?.health;
            let speed = if health == Health::Slow { FULL_SPEED } else { SLOW };
            (summary_text(scene, part)?, node_buttons(scene, health, Some(speed)))
        }
        // A lane of a race has its policies above its picture.
        Some(part @ ClickAction::Gateway) if frame.side.lane().is_none() => {
            (summary_text(scene, part)?, super::gateway_controls::controls(scene))
        }
        Some(part) => (summary_text(scene, part)?, Html::default()),
    })
}

fn summary_text(scene: &Scene, part: ClickAction) -> Option<CardText> {
    let summary = item_summary(scene, SelectedItem::from_part(part)?)?;
    Some(CardText { title: summary.title, detail: summary.state, ..CardText::default() })
}

/// Renders the actions on the card's node. Only a running node has the `extra` one.
fn node_buttons(scene: &Scene, health: Health, extra: Option<Button>) -> Html {
    let buttons: &[Option<Button>] = match health {
        Health::Removed => &[],
        Health::Crashed => &[Some(RESTART)],
        Health::Paused => &[Some(CRASH), Some(RESUME)],
        Health::Up | Health::Slow => &[Some(CRASH), Some(PAUSE), extra, Some(ISOLATE)],
    };
    let context = ActionContext::new(&scene.frame, &scene.ui);
    let render = |button: &Button| {
        Some(action_button(scene, *button, context.command(find_action(button.key)?)))
    };
    buttons.iter().flatten().filter_map(render).collect()
}

fn message_buttons(scene: &Scene, message: &MessageView) -> Html {
    // An input goes to all lanes, and the others do not have this message. No input reaches the
    // messages of a failure detector.
    if scene.frame.side != StageSide::Current || !scene.frame.view.messages.contains(message) {
        return Html::default();
    }
    let id = message.id.0;
    let delay = Input::DelayMessage { message: id, by: MESSAGE_DELAY };
    html! {
        if !message.lost { { input_button(scene, DROP, Input::Drop(id)) }{ input_button(scene, DELAY, delay.into()) } }
    }
}

fn input_button(scene: &Scene, button: Button, input: Input) -> Html {
    action_button(scene, button, input_command(&scene.frame, scene.ui.lang, input))
}

/// Renders `button` if its input is offered. An unavailable one has the reason in its tooltip.
fn action_button(scene: &Scene, button: Button, command: Result<Command, String>) -> Html {
    if !picture_offers(&scene.frame, &scene.ui, button.input_kind) {
        return Html::default();
    }
    let title = command.as_ref().err().cloned();
    let onclick = command.ok().map(|command| scene.command_callback(command));
    html! {
        <button class="plain boxed" data-testid={format!("card-{}", button.key)} aria-disabled={title.is_some().to_string()} title={title.clone()} {onclick}>
            { scene.translate(button.label) }
        </button>
    }
}

/// Renders the button that opens the inspector on `part`, if the page has an inspector.
fn details_button(scene: &Scene, part: ClickAction) -> Option<Html> {
    let is_alone = scene.frame.side == StageSide::Current && scene.frame.compared.is_none();
    if !scene.ui.has_inspector() || !is_alone {
        return None;
    }

    let item = SelectedItem::from_part(part)?;
    let onclick = scene.command_callback(Command::Select(item));
    Some(html! {
        <button class="link card-details" data-testid="card-details" {onclick}>{ scene.translate(Text::Details) }</button>
    })
}
