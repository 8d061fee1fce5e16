//! A scripted balancer: `pick(task, nodes)` returns one of the nodes that can take the task, or its
//! name.

use super::runner::Runner;
use super::{Role, records, scripted_entry, to_millionths};
use crate::balance::{Balancer, Context, NodeState, Request};
use crate::queue::Item;
use switchyard_base::ids::NodeId;
use switchyard_base::interpreter::{RecordKind, ScriptValue};
use switchyard_base::policy::script::ScriptSupport;
use switchyard_text::phrase;

pub(crate) const SCRIPTED: ScriptSupport<dyn Balancer> = ScriptSupport {
    entry: scripted_entry(
        "Gives each task to the node that `pick(task, nodes)` of a script returns.",
    ),
    // Only compile errors matter here, not the script's sliders (adjustable parameters).
    check: |script| super::compile_and_list_params(Role::Balance, script).map(drop),
    build: |script| {
        Box::new(ScriptedBalancer { runner: Runner::new(Role::Balance, script), next_item: None })
    },
};

#[derive(Clone)]
struct ScriptedBalancer {
    runner: Runner,
    /// The queue's record of the task that the next `pick` places.
    next_item: Option<Item>,
}

impl Balancer for ScriptedBalancer {
    fn set_next_item(&mut self, item: &Item) {
        self.next_item = Some(*item);
    }

    /// Calls the script's `pick`. A script reports no scores, so each candidate is scored by its
    /// number of unfinished tasks.
    fn pick(&mut self, cx: &mut Context, request: &Request, nodes: &[NodeState]) -> Option<NodeId> {
        let offered = || nodes.iter().filter(|node| node.eligible);
        offered().next()?;

        let task =
            records::request_record(&self.runner.script, request, self.next_item.as_ref(), cx.now);
        let arguments =
            vec![task, ScriptValue::List(offered().map(records::node_record).collect())];
        let name = match self.runner.call("pick", arguments, cx.rng.next_u64())?.value {
            // The first field of a node's record is its name.
            ScriptValue::Record(RecordKind::Node, mut fields) => fields.swap_remove(0),
            other => other,
        };
        let Some(chosen) =
            offered().find(|node| matches!(&name, ScriptValue::Text(name) if **name == *node.name))
        else {
            return self.runner.reject_return_value(
                "pick",
                &name,
                phrase!("one of the nodes that were offered", "候选节点之一"),
            );
        };

        for node in offered() {
            cx.record_candidate(node.id, to_millionths(node.active.into()));
        }
        Some(chosen.id)
    }

    fn boxed_clone(&self) -> Box<dyn Balancer> {
        Box::new(self.clone())
    }
}
