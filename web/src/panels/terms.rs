//! Terms over time: a lane for each control node, coloured by term; elections are striped, leaderships are solid, and who is
//! down is dotted. A click goes to where the stretch began.

use crate::state::{Command, Scene, Selected, about_attribute};
use crate::widgets::plot;
use switchyard::clock::Time;
use switchyard::consensus::Role;
use switchyard::view::ControlView;
use switchyard_picture::layout::ring::term_class;
use switchyard_picture::numbers::{format_decimal, format_time};
use switchyard_picture::term_history::RoleSpan;
use switchyard_picture::text::Text;
use switchyard_picture::ticks;
use yew::{Html, classes, html};

/// The panel.
pub fn panel(scene: &Scene) -> Html {
    let frame = &scene.frame;
    let reach = ticks::timeline_end(frame.known_until).min(frame.timeline_end);
    html! {
        <div class="lanes" data-testid="terms">
            { for frame.view.control.iter().map(|node| lane(scene, node, reach)) }
            <div class="lane"><span></span>{ plot::axis(Time::ZERO, reach, 8) }</div>
            <div class="lane-now" ~style={format!("--lanes:{}", frame.view.control.len())} aria-hidden="true">
                <span class="gantt-now" ~style={plot::left_style(frame.view.now.0 as f64 / reach.0.max(1) as f64 * 100.0)}></span>
            </div>
            <p class="soft">{ scene.vocabulary().translate(Text::TermsLegend) }</p>
        </div>
    }
}

fn lane(scene: &Scene, node: &ControlView, reach: Time) -> Html {
    html! {
        <div class="lane" key={node.id.0} data-about={about_attribute(Selected::Replica(node.id))}>
            <button class="link" onclick={scene.on(Command::Select(Selected::Replica(node.id)))}>{ &node.name }</button>
            <div class="line">
                { for scene.frame.timeline.term_history().of(node.id).map(|(span, end)| role_span(scene, node, span, end, reach)) }
            </div>
        </div>
    }
}

fn role_span(scene: &Scene, node: &ControlView, span: RoleSpan, end: Option<Time>, reach: Time) -> Html {
    let end = end.unwrap_or(scene.frame.known_until).min(reach);
    let share = |at: Time| at.0 as f64 / reach.0.max(1) as f64 * 100.0;
    let style = format!(
        "left:{}%;width:{}%",
        format_decimal(share(span.from), 3),
        format_decimal(share(end) - share(span.from), 3)
    );
    let class = match span.role {
        None => "down",
        Some(Role::Leader) => "leader",
        Some(Role::Candidate | Role::PreCandidate) => "candidate",
        Some(Role::Follower) => "follower",
    };
    let words = scene.vocabulary();
    let name = span.role.map_or(scene.translate(Text::Crashed), |role| words.role_name(role));
    let period = words.term_label(span.period);
    let title =
        format!("{} · {} · {}", node.name, words.fill(Text::RoleInTerm, &[name, &period]), format_time(span.from));
    let said = if class == "leader" { period.clone() } else { String::new() };
    // Leaders and candidates are worth a stop of the tab key; the rest is one click away all the same.
    let tabindex = if class == "leader" { "0" } else { "-1" };
    html! {
        <button key={span.seq.0} class={classes!("reign", class, term_class(span.term))} ~style={style} data-about={format!("event-{}", span.seq.0)}
            aria-label={title} {tabindex} data-term={period} data-role={class}
            onclick={scene.on(Command::ExplainEvent(span.seq))}>{ said }</button>
    }
}
