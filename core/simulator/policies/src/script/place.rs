//! A scripted placement rule: the head of the queue goes to the node with the highest
//! `score(task, node)` among those that fit it, and ties go to the first. Returning `()` rules a
//! node out, and a task waits if all are ruled out.

use super::runner::Runner;
use super::{Role, records, scripted_entry, to_millionths};
use crate::place::{Context, NodeState, Placement, Placer, Request};
use crate::queue::Item;
use switchyard_base::interpreter::ScriptValue;
use switchyard_base::policy::script::ScriptSupport;
use switchyard_text::phrase;

pub(crate) const SCRIPTED: ScriptSupport<dyn Placer> = ScriptSupport {
    entry: scripted_entry(
        "Places each task on the node with the highest `score(task, node)` of a script.",
    ),
    // Only compile errors matter here, not the script's adjustable parameters (sliders).
    check: |script| super::compile_and_list_params(Role::Place, script).map(drop),
    build: |script| {
        Box::new(ScriptedPlacer { runner: Runner::new(Role::Place, script), next_item: None })
    },
};

#[derive(Clone)]
struct ScriptedPlacer {
    runner: Runner,
    /// The queue's full record of the first waiting task, including its priority and deadline.
    next_item: Option<Item>,
}

impl Placer for ScriptedPlacer {
    fn set_next_item(&mut self, item: &Item) {
        self.next_item = Some(*item);
    }

    fn place(
        &mut self,
        cx: &mut Context,
        waiting: &[Request],
        nodes: &[NodeState],
    ) -> Option<Placement> {
        let request = waiting.first()?;
        let task =
            records::request_record(&self.runner.script, request, self.next_item.as_ref(), cx.now);

        let mut best = None;
        for node in nodes.iter().filter(|node| node.can_take(request)) {
            let value = self
                .runner
                .call("score", vec![task.clone(), records::node_record(node)], cx.rng.next_u64())?
                .value;
            if value == ScriptValue::Unit {
                continue;
            }
            let number = self.runner.require_number(
                "score",
                &value,
                f64::NEG_INFINITY,
                phrase!("a number, or ()", "数或 ()"),
            )?;

            cx.record_candidate(node.id, to_millionths(number));
            if best.is_none_or(|(highest, _)| number > highest) {
                best = Some((number, node.id));
            }
        }
        best.map(|(_, node)| Placement { task: 0, node })
    }

    fn boxed_clone(&self) -> Box<dyn Placer> {
        Box::new(self.clone())
    }
}
