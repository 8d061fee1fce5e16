//! The event list, which is the page's text alternative. The list is virtualised: only visible
//! lines are in the DOM, however long the run.
//!
//! During playback the list scrolls to the current event. Scrolling away suspends this until the
//! user scrolls back to the current event.

use crate::browser;
use crate::state::{Command, Scene, Selection, data_about_for_event};
use switchyard_api::ids::Seq;
use switchyard_api::trace::{DiskEvent, Event, EventKind, ResilienceEvent, ScalingEvent, Site};
use switchyard_view::numbers::format_time;
use switchyard_view::scan::EventScan;
use switchyard_view::text::Text;
use switchyard_view::wording::container::service_of;
use switchyard_view::{timeline, wording};
use web_sys::{Element, HtmlInputElement};
use yew::{Component, Context, Html, InputEvent, NodeRef, TargetCast, classes, html};

/// Line height in pixels for mouse input. Must match the style sheets.
const LINE_HEIGHT: usize = 26;
/// Line height in pixels on touch devices. Must match the style sheets.
const TOUCH_LINE_HEIGHT: usize = 44;
/// Number of extra lines rendered above and below the visible ones.
const OVERSCAN: usize = 6;
/// Maximum list height in pixels, above which browsers lose precision. Longer runs show only their
/// newest events.
const HEIGHT_MAX: usize = 8_000_000;

/// Renders the event list panel from the page's state, `scene`.
pub fn panel(scene: &Scene) -> Html {
    html! { <Events key="events" ..scene.clone() /> }
}

/// A category of events that the list can be filtered by.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Kind {
    #[default]
    All,
    Tasks,
    Messages,
    Nodes,
    Policies,
    Containers,
    Control,
    Resilience,
}

impl Kind {
    const ALL: [(Self, Text); 8] = [
        (Self::All, Text::KindAll),
        (Self::Tasks, Text::KindTasks),
        (Self::Messages, Text::KindMessages),
        (Self::Nodes, Text::KindNodes),
        (Self::Policies, Text::KindPolicies),
        (Self::Containers, Text::EventFilterContainers),
        (Self::Control, Text::KindControl),
        (Self::Resilience, Text::Resilience),
    ];

    fn from_event_kind(kind: &EventKind) -> Self {
        match kind {
            EventKind::MessageSent { .. }
            | EventKind::MessageDelivered { .. }
            | EventKind::MessageDropped { .. } => Self::Messages,
            // Autoscaling (`Elastic`) and batch job events are nested in `ResilienceEvent`.
            EventKind::Resilience(incident)
                if let ResilienceEvent::Elastic(scaling_event) = **incident =>
            {
                match scaling_event {
                    ScalingEvent::ReplicasDecided { .. } => Self::Containers,
                    ScalingEvent::ReadMisdirected { .. } => Self::Tasks,
                    _ => Self::Nodes,
                }
            }
            EventKind::Resilience(incident) if matches!(**incident, ResilienceEvent::Batch(_)) => {
                Self::Tasks
            }
            EventKind::Resilience(_) => Self::Resilience,
            EventKind::PolicyChanged { .. } => Self::Policies,
            EventKind::NodeCrashed { .. }
            | EventKind::NodeRestarted { .. }
            | EventKind::NodePaused { .. }
            | EventKind::NodeResumed { .. }
            | EventKind::NodeSlowed { .. }
            | EventKind::NodeAdded { .. }
            | EventKind::NodeRemoved { .. }
            | EventKind::NodeDown { .. }
            | EventKind::NodeUp { .. }
            | EventKind::NodeDraining { .. }
            | EventKind::NodeDrained { .. }
            | EventKind::NodeUncordoned { .. }
            | EventKind::NetworkCut { .. }
            | EventKind::Disk(DiskEvent::ResultsCorrupted { .. })
            | EventKind::NetworkHealed
            | EventKind::LinkImpaired { .. } => Self::Nodes,
            kind if kind.container().is_some() || service_of(kind).is_some() => Self::Containers,
            kind if kind.task().is_some() => Self::Tasks,
            _ => Self::Control,
        }
    }
}

/// The criteria that an event must match to be listed.
#[derive(Clone, Debug, Default, PartialEq)]
struct Filter {
    query: String,
    kind: Kind,
    scope: Scope,
}

/// A filter on the location or subject of an event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Scope {
    #[default]
    Anywhere,
    /// Events about the current selection.
    Selected(Selection),
    /// Events that happened at the given site (a client, the gateway or a node) or, for a worker,
    /// that affected it.
    At(Site),
}

impl Scope {
    /// Returns the `value` of this scope's option in the drop-down list.
    fn key(self) -> String {
        match self {
            Self::Anywhere => String::new(),
            Self::Selected(_) => "selected".to_owned(),
            Self::At(Site::Client(class)) => format!("client-{}", class.0),
            Self::At(Site::Gateway) => "gateway".to_owned(),
            Self::At(Site::Control(id)) => format!("control-{}", id.0),
            Self::At(Site::Worker(id)) => format!("worker-{}", id.0),
        }
    }

    fn matches(self, event: &Event) -> bool {
        match self {
            Self::Anywhere => true,
            // `data-about` is the HTML attribute that lists an event and the entities that it
            // concerns.
            Self::Selected(selection) => selection.matches_about(&data_about_for_event(event)),
            Self::At(Site::Worker(node)) => timeline::affected_worker(event) == Some(node),
            Self::At(site) => event.site == site,
        }
    }
}

/// Returns the scopes of the current run with their labels, in drop-down order.
fn scopes(scene: &Scene) -> Vec<(Scope, String)> {
    let frame = &scene.frame;
    let lang = scene.ui.lang;
    let view = &frame.view;
    // Each task class has one client.
    let clients = view.classes.iter().map(|class| Site::Client(class.id));
    let gateway = if view.classes.is_empty() { None } else { Some(Site::Gateway) };
    let control = view.control.iter().map(|node| Site::Control(node.id));
    let workers = view.workers.iter().map(|worker| Site::Worker(worker.id));
    let sites = clients.chain(gateway).chain(control).chain(workers);

    let site_scope = |site| {
        (
            Scope::At(site),
            scene.translate_with(Text::FilterNode, &[&wording::site_name(frame, lang, site)]),
        )
    };
    let general_scopes = [
        (Scope::Anywhere, scene.translate(Text::AnyNode).to_owned()),
        (Scope::Selected(scene.ui.selection()), scene.translate(Text::FilterSelected).to_owned()),
    ];
    general_scopes.into_iter().chain(sites.map(site_scope)).collect()
}

impl Filter {
    fn matches(&self, scene: &Scene, event: &Event) -> bool {
        (self.kind == Kind::All || self.kind == Kind::from_event_kind(&event.kind))
            && self.scope.matches(event)
            && (self.query.is_empty()
                || wording::sentence(&scene.frame, scene.ui.lang, event)
                    .to_ascii_lowercase()
                    .contains(&self.query))
    }
}

/// A message to the [`Events`] component.
pub enum Msg {
    Query(String),
    Kind(usize),
    Scope(String),
    /// Toggles automatic scrolling to the current event.
    Follow,
    Scrolled,
    /// The visible range changed after rendering, so the list must render again.
    Drawn,
}

/// The event list component.
pub struct Events {
    filter: Filter,
    /// The events found so far that match `filter`.
    scan: EventScan,
    list: NodeRef,
    /// Line height in pixels.
    line_height: usize,
    /// Index of the first visible line, and the number of visible lines.
    visible_range: (usize, usize),
    /// Whether the list scrolls automatically to the current event.
    follows: bool,
    /// Scroll offset after the last automatic scroll. A different offset means that the user has
    /// scrolled.
    last_scroll_top: i32,
}

impl Component for Events {
    type Message = Msg;
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let (filter, scan, list) = <(Filter, EventScan, NodeRef)>::default();
        let line_height = if browser::is_touch_device() { TOUCH_LINE_HEIGHT } else { LINE_HEIGHT };
        let mut events = Self {
            filter,
            scan,
            list,
            line_height,
            visible_range: (0, 16),
            follows: true,
            last_scroll_top: -1,
        };
        events.scan_new_events(cx);
        events
    }

    fn update(&mut self, cx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Query(query) => self.filter.query = query.trim().to_ascii_lowercase(),
            Msg::Kind(index) => {
                self.filter.kind = Kind::ALL.get(index).map_or(Kind::All, |(kind, _)| *kind)
            }
            Msg::Scope(key) => {
                let found = scopes(cx.props()).into_iter().find(|(scope, _)| scope.key() == key);
                self.filter.scope = found.map_or(Scope::Anywhere, |(scope, _)| scope);
            }
            Msg::Follow => {
                self.follows = !self.follows;
                return true;
            }
            Msg::Scrolled => return self.update_visible_range(cx),
            Msg::Drawn => return true,
        }
        self.scan.restart();
        self.scan_new_events(cx);
        self.follows = true;
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        html! {
            <div class="events">
                { self.controls(cx, scene) }
                { self.lines(cx, scene) }
            </div>
        }
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        if cx.props().ui.lang != old.ui.lang {
            self.scan.restart();
        }
        let selection = cx.props().ui.selection();
        if matches!(self.filter.scope, Scope::Selected(previous) if previous != selection) {
            self.filter.scope = Scope::Selected(selection);
            self.scan.restart();
        }
        self.scan_new_events(cx);
        true
    }

    fn rendered(&mut self, cx: &Context<Self>, _first: bool) {
        let Some(list) = self.list.cast::<Element>() else { return };
        if self.follows {
            let scroll_top =
                (self.current_line(cx) * self.line_height) as i32 - list.client_height();
            if list.scroll_top() != scroll_top.max(0) {
                list.set_scroll_top(scroll_top.max(0));
            }
            self.last_scroll_top = list.scroll_top();
        }
        if self.update_visible_range(cx) {
            cx.link().send_message(Msg::Drawn);
        }
    }
}

impl Events {
    /// Updates `visible_range` and `follows` from the scroll position. Returns whether the range
    /// changed.
    fn update_visible_range(&mut self, cx: &Context<Self>) -> bool {
        let Some(list) = self.list.cast::<Element>() else { return false };
        let first = list.scroll_top().max(0) as usize / self.line_height;
        // Add the partly visible lines at the top and the bottom.
        let count = list.client_height().max(0) as usize / self.line_height + 2;
        if list.scroll_top() != self.last_scroll_top {
            self.follows = (first..=first + count).contains(&self.current_line(cx));
        }
        std::mem::replace(&mut self.visible_range, (first, count)) != (first, count)
    }

    /// Applies the filter to the events added since the last scan.
    fn scan_new_events(&mut self, cx: &Context<Self>) {
        let scene = cx.props();
        let filter = &self.filter;
        self.scan.update(&scene.frame, |event| filter.matches(scene, event));
    }

    /// Returns the line index that corresponds to the current simulated time.
    fn current_line(&self, cx: &Context<Self>) -> usize {
        self.scan.count_before(cx.props().frame.view.next).saturating_sub(self.hidden_count())
    }

    /// Returns how many of the oldest matching events are omitted to stay within `HEIGHT_MAX`.
    fn hidden_count(&self) -> usize {
        self.scan.len().saturating_sub(HEIGHT_MAX / self.line_height)
    }

    fn controls(&self, cx: &Context<Self>, scene: &Scene) -> Html {
        let link = cx.link();
        let oninput = link.callback(|event: InputEvent| {
            Msg::Query(
                event
                    .target_dyn_into::<HtmlInputElement>()
                    .map_or_else(String::new, |input| input.value()),
            )
        });
        let selected_index = |event: &yew::Event| browser::selected_value(event)?.parse().ok();
        let on_kind_change =
            link.callback(move |event| Msg::Kind(selected_index(&event).unwrap_or(0)));
        let on_scope_change = link
            .callback(move |event| Msg::Scope(browser::selected_value(&event).unwrap_or_default()));

        html! {
            <div class="filters">
                <input type="search" id="event-filter" data-testid="event-filter" placeholder={scene.translate(Text::FilterHint)}
                    aria-label={scene.translate(Text::Filter)} {oninput} />
                <select aria-label={scene.translate(Text::KindAll)} data-testid="event-kind" onchange={on_kind_change}>
                    { for Kind::ALL.iter().enumerate().map(|(index, (kind, label))| html! {
                        <option value={index.to_string()} selected={self.filter.kind == *kind}>{ scene.translate(*label) }</option>
                    }) }
                </select>
                <select aria-label={scene.translate(Text::Node)} data-testid="event-place" onchange={on_scope_change}>
                    { for scopes(scene).into_iter().map(|(scope, name)| html! {
                        <option key={scope.key()} value={scope.key()} selected={self.filter.scope.key() == scope.key()}>{ name }</option>
                    }) }
                </select>
                <button class="plain boxed" aria-pressed={self.follows.to_string()} data-testid="event-follow" title={scene.translate(Text::FollowHint)}
                    onclick={link.callback(|_| Msg::Follow)}>{ scene.translate(Text::Follow) }</button>
                <span class="soft">{ scene.translate_with(Text::EventCount, &[&self.scan.len().to_string()]) }</span>
            </div>
        }
    }

    fn lines(&self, cx: &Context<Self>, scene: &Scene) -> Html {
        let hidden = self.hidden_count();
        let (first_visible, visible_count) = self.visible_range;
        let first = first_visible.saturating_sub(OVERSCAN);
        let last = first_visible + visible_count + OVERSCAN;
        let session = scene.frame.session();
        let lines: Vec<(usize, Seq)> = self
            .scan
            .range(hidden + first..hidden + last)
            .enumerate()
            .map(|(n, seq)| (first + n, seq))
            .collect();

        html! {
            <div class="event-list" ref={self.list.clone()} tabindex="0" role="list" aria-label={scene.translate(Text::Events)}
                onscroll={cx.link().callback(|_| Msg::Scrolled)}>
                <div class="event-space" ~style={format!("height:{}px", (self.scan.len() - hidden) * self.line_height)}>
                    { for lines.into_iter().filter_map(|(line, seq)| Some((line, session.trace().get(seq)?))).map(|(line, event)| {
                        let future = event.seq >= scene.frame.view.next;
                        let picked = scene.ui.selected_event == Some(event.seq);
                        html! {
                            <div key={event.seq.0} role="listitem" class={classes!("event", future.then_some("future"), picked.then_some("picked"))}
                                ~style={format!("top:{}px", line * self.line_height)} data-testid="event" data-about={data_about_for_event(event)}>
                                <button onclick={scene.command_callback(Command::ExplainEvent(event.seq))}>
                                    <time>{ format_time(event.at) }</time>
                                    <span class="at">{ wording::site_name(&scene.frame, scene.ui.lang, event.site) }</span>
                                    <span>{ wording::sentence(&scene.frame, scene.ui.lang, event) }</span>
                                </button>
                            </div>
                        }
                    }) }
                </div>
            </div>
        }
    }
}
