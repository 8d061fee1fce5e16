//! The cluster picture, and the buttons with which the student causes faults in a free run.
//!
//! A click on the picture selects a node or cuts a wire. The buttons do the same and more, so the
//! picture itself needs no focus.

use super::{Button, View};
use crate::browser;
use crate::modes::own_raft::RaftRequest;
use crate::modes::own_raft::playback::{Playback, idle_run};
use crate::state::filter_callback;
use crate::widgets::drawing::drawing;
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_own_raft::{Cause, FreeAction, Role};
use switchyard_view::own_raft::{cluster_state, describe_cluster};
use switchyard_view::pictures::{ClickAction, Interaction};
use switchyard_view::text::Text;
use web_sys::Element;
use yew::{Html, MouseEvent, TargetCast, html};

/// The numbers of nodes that a free run can have.
const NODE_COUNTS: [usize; 2] = [3, 5];

impl View<'_> {
    pub(super) fn picture(&self) -> Html {
        let playback = self.state.playback();
        let idle = idle_run(self.state.node_count);
        let (run, step) = playback.map_or((&idle, 0), |it| (it.run(), it.step()));
        let failure = playback.and_then(Playback::failure_at_step);
        let play = playback.and_then(|it| it.free.as_ref());
        let mut state = cluster_state(run, step, failure, play, self.lang);
        if play.is_some() && self.state.device.prefers_reduced_motion {
            for message in &mut state.messages {
                message.progress = 0.5;
            }
        }

        let live_play = play.filter(|play| !play.is_over()).cloned();
        let selected = match run.steps[..step].last().map(|event| event.cause) {
            _ if live_play.is_some() => {
                Some(ClickAction::Replica(ReplicaId(self.state.selected_node as _)))
            }
            Some(Cause::Message(serial)) => Some(ClickAction::Message(Seq(serial as u64))),
            _ => None,
        };
        let is_live = live_play.is_some();
        let hovered = if is_live { self.state.pointed } else { None };
        let interaction = Interaction { selected, hovered, ..Interaction::default() };

        let onclick = filter_callback(&self.send, move |event: MouseEvent| {
            Some(match part_under(&event)? {
                ClickAction::Replica(id) => RaftRequest::SelectNode(id.index()),
                ClickAction::Wire(first, second) => {
                    RaftRequest::Act(live_play.as_ref()?.toggle_wire(first.index(), second.index()))
                }
                _ => return None,
            })
        });
        let pointed = self.state.pointed;
        let onmousemove = filter_callback(&self.send, move |event: MouseEvent| {
            let is_inside = event.type_() == "mousemove" && !browser::is_touch_device();
            let wire = part_under(&event)
                .filter(|part| is_inside && matches!(part, ClickAction::Wire(..)));
            (wire != pointed).then_some(RaftRequest::Point(wire))
        });

        let description = describe_cluster(&state);
        html! {
            <div class="raft-picture" data-testid="raft-picture" data-live={is_live.then_some("")} data-nodes={run.nodes.len().to_string()}
                {onclick} onmouseout={onmousemove.clone()} {onmousemove}>
                { drawing(Some(description), None, move |svg, area| state.draw(svg, area, interaction)) }
            </div>
        }
    }

    /// Renders the buttons of a free run: a row for the cluster, and one for the selected node.
    pub(super) fn fault_controls(&self, playback: &Playback) -> Html {
        let Some(play) = &playback.free else { return Html::default() };
        let (run, node) = (playback.run(), self.state.selected_node);
        let state = |node| {
            if play.is_down(node) {
                return None;
            }
            run.last_event(node, playback.step()).map(|event| &event.state)
        };
        let fault = |name: &str, text, other: usize, action: Option<FreeAction>| {
            let label = self.lang.translate_with(text, &[&run.nodes[node], &run.nodes[other]]);
            self.button(
                Button::new(name, "plain boxed"),
                label.into(),
                action.map(RaftRequest::Act),
            )
        };

        let mut cluster = Vec::new();
        let mut leader: Option<(u64, usize)> = None;
        for (position, name) in run.nodes.iter().enumerate() {
            let button =
                Button::new(&format!("node-{name}"), "raft-choice").pressed(position == node);
            let select = Some(RaftRequest::SelectNode(position));
            cluster.push(self.button(button, name.as_str().into(), select));
            if let Some(state) = state(position).filter(|state| state.role == Role::Leader) {
                leader = leader.max(Some((state.term, position)));
            }
        }
        // A selected leader gets the command even if it is stale, which is worth watching.
        let is_leading = state(node).is_some_and(|state| state.role == Role::Leader);
        let receiver = if is_leading { Some(node) } else { leader.map(|(_, position)| position) };
        cluster.push(fault("send", Text::OwnRaftSend, node, receiver.map(FreeAction::Command)));
        let other_count = NODE_COUNTS[usize::from(self.state.node_count == NODE_COUNTS[0])];
        let label = self.numbered(Text::OwnRaftNodeCount, other_count);
        let resize = Some(RaftRequest::RunFreely(other_count));
        cluster.push(self.button(Button::new("resize", "link"), label.into(), resize));

        let has_timer = state(node).is_some()
            && run.last_event(node, playback.step()).is_some_and(|it| it.election_timer.is_some());
        let (text, action) = if play.is_down(node) {
            (Text::OwnRaftRestart, FreeAction::Restart(node))
        } else {
            (Text::OwnRaftCrash, FreeAction::Crash(node))
        };
        let timeout = has_timer.then_some(FreeAction::Timeout(node));
        let mut faults = vec![fault("crash", text, node, Some(action))];
        faults.push(fault("time-out", Text::OwnRaftTimeOut, node, timeout));
        for peer in (0..run.nodes.len()).filter(|peer| *peer != node) {
            let text = if play.is_cut(node, peer) { Text::OwnRaftMend } else { Text::OwnRaftCut };
            let name = format!("wire-{}", run.nodes[peer]);
            faults.push(fault(&name, text, peer, Some(play.toggle_wire(node, peer))));
        }

        html! {
            <div class="raft-faults" role="group" aria-label={self.translate(Text::OwnRaftNodes)}>
                <div>{ for cluster }</div><div>{ for faults }</div>
            </div>
        }
    }
}

fn part_under(event: &MouseEvent) -> Option<ClickAction> {
    let part = event.target_dyn_into::<Element>()?.closest("[data-touch]").ok()??;
    ClickAction::parse(&part.get_attribute("data-touch")?)
}
