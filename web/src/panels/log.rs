//! A table of the replicated logs, with a row per control node and a column per log index. Cells
//! are coloured by the term of their entry.
//!
//! Entries not known to be committed are dashed. The leader's view of each follower is also marked:
//! a dot at the match index and an arrow at the next index.
//!
//! Cells have no Yew keys, so their elements are reused when another part of a long log is shown.

use crate::state::{
    Command, Scene, SelectedItem, data_about_for_log_entry, data_about_token, filter_callback,
    parse_data_about_token,
};
use switchyard_api::view::{ControlView, Health};
use switchyard_view::layout::log::{LogCell, log_cell_at};
use switchyard_view::text::Text;
use switchyard_view::theme::term_css_class;
use switchyard_view::wording::vocabulary::Vocabulary;
use web_sys::Element;
use yew::{Callback, Html, MouseEvent, TargetCast, classes, html};

/// Maximum number of log indices shown, counting back from the newest. Indices covered by a
/// snapshot appear as one block.
const COLUMNS: u64 = 40;

/// Renders the log panel.
pub fn panel(scene: &Scene) -> Html {
    let nodes = &scene.frame.view.control;
    if nodes.is_empty() {
        return html! { <p class="soft">{ scene.translate(Text::NoLog) }</p> };
    }
    let last = nodes.iter().map(|node| node.replica.last_index.0).max().unwrap_or(0);
    // The window moves in steps, so that columns do not slide with every entry.
    let end = (last + 2).next_multiple_of(4).max(COLUMNS / 2);
    let start = end.saturating_sub(COLUMNS) + 1;
    let leader = scene.frame.leader();
    html! {
        <div class="log" tabindex="0" data-testid="log">
            <div class="log-scroll"><table>
                <thead><tr>
                    <th scope="col">{ scene.translate(Text::Node) }</th>
                    { for (start..=end).map(|index| html! { <th scope="col">{ index }</th> }) }
                </tr></thead>
                <tbody onclick={on_select(scene)}>{ for nodes.iter().map(|node| row(scene, node, leader, start, end)) }</tbody>
            </table></div>
            // Only protocols with a terminology of their own have `details`. Their legend omits the
            // match and next indices.
            <p class="soft">{ scene.vocabulary().translate(if nodes[0].details.is_some() { Text::LogLegendPlain } else { Text::LogLegend }) }</p>
        </div>
    }
}

/// Returns a click handler that selects the subject of the clicked entry. The `data-about`
/// attribute has a token for each item, such as a task or a node, that the entry concerns; the
/// first is the most relevant one.
fn on_select(scene: &Scene) -> Callback<MouseEvent> {
    filter_callback(&scene.emit, |event: MouseEvent| {
        let cell = event.target_dyn_into::<Element>()?.closest(".cell[data-about]").ok()??;
        Some(Command::Select(parse_data_about_token(
            cell.get_attribute("data-about")?.split(' ').next()?,
        )?))
    })
}

fn row(
    scene: &Scene,
    node: &ControlView,
    leader: Option<&ControlView>,
    start: u64,
    end: u64,
) -> Html {
    let replica = &node.replica;
    let peer_progress =
        leader.and_then(|leader| leader.replica.peers.iter().find(|peer| peer.id == node.id));
    // The protocol's own way to name and number its terms (or views, or ballots).
    let vocabulary = scene.vocabulary();
    let is_leader = leader.is_some_and(|leader| leader.id == node.id);

    html! {
        <tr key={node.id.0} class={classes!((node.health == Health::Crashed).then_some("off"))}>
            <th scope="row">
                <span class={classes!("who", term_css_class(vocabulary.term_ordinal(replica.current_term)))} data-about={data_about_token(SelectedItem::Replica(node.id))}>
                    <i class={is_leader.then_some("leads")}></i>
                    <button class="link" onclick={scene.command_callback(Command::Select(SelectedItem::Replica(node.id)))}>{ &node.name }</button>
                    // This node's log ends before the first column, so show its last index.
                    if replica.last_index.0 < start { <small>{ "‹ " }{ replica.last_index.0 }</small> }
                </span>
            </th>
            { for (start..=end).map(|index| {
                let matched = peer_progress.is_some_and(|peer| peer.match_index.0 == index);
                let next = peer_progress.is_some_and(|peer| peer.next_index.0 == index);
                cell(node, vocabulary, index, matched, next)
            }) }
        </tr>
    }
}

fn cell(node: &ControlView, vocabulary: Vocabulary, index: u64, matched: bool, next: bool) -> Html {
    let replica = &node.replica;
    // `data-about` makes the entry's subject clickable. Keyboard users reach it through the event
    // list.
    let log_entry = node.log.iter().find(|entry| entry.index.0 == index);
    let about = log_entry.map(|entry| format!("{} entry-{index}", data_about_for_log_entry(entry)));
    let matched = matched.then_some("match");
    match log_cell_at(node, vocabulary, index) {
        LogCell::Hole => html! { <td class="cell gap hole">{ "○" }</td> },
        LogCell::Entry { term, text, is_uncommitted } => {
            let is_uncommitted = is_uncommitted.then_some("open");
            let applied = (index <= replica.last_applied.0).then_some("applied");
            html! { <td class={classes!("cell", term_css_class(term), is_uncommitted, applied, matched)} data-about={about}>{ text }</td> }
        }
        LogCell::Snapshot { term } => {
            html! { <td class={classes!("cell", "snap", term_css_class(term), matched)}></td> }
        }
        LogCell::Empty => {
            html! { <td class={classes!("cell", if next { "next" } else { "gap" })}>{ if next { "↑" } else { "" } }</td> }
        }
    }
}
