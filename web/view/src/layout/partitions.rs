//! The groups into which cut links divide the control nodes.

use crate::quorum::is_cut;
use switchyard_api::trace::Site;
use switchyard_api::view::View;

/// Returns, for each control node, the lowest index in its connected component. Two nodes are
/// connected unless both directions between them are cut.
pub fn connected_components(view: &View) -> Vec<usize> {
    let nodes = &view.control;
    components_by(nodes.len(), &|a, b| {
        let (a, b) = (Site::Control(nodes[a].id), Site::Control(nodes[b].id));
        is_cut(view, a, b) && is_cut(view, b, a)
    })
}

/// Returns, for each of `count` nodes, the lowest index in its connected component.
pub fn components_by(count: usize, are_separated: &dyn Fn(usize, usize) -> bool) -> Vec<usize> {
    let mut groups: Vec<usize> = (0..count).collect();
    for a in 0..count {
        for b in a + 1..count {
            if !are_separated(a, b) {
                let target_group = groups[a].min(groups[b]);
                let merged_group = groups[a].max(groups[b]);
                for group in groups.iter_mut().filter(|group| **group == merged_group) {
                    *group = target_group;
                }
            }
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::clock::Time;
    use switchyard_api::scenario::Scenario;
    use switchyard_api::world::World;

    fn view_after(step: &str) -> View {
        let text = format!(
            "version: 1\ncontrol: {{raft: {{nodes: 5}}}}\nnodes: [{{count: 2}}]\nuntil: 2s\nscript: [{{at: 1s, {step}}}]\n"
        );
        let mut world = World::new(&Scenario::parse(&text).expect("the scenario parses"))
            .expect("the scenario is valid");
        world.run(Time::NEVER, &mut ());
        world.view()
    }

    #[test]
    fn groups_are_connected_components() {
        assert_eq!(
            connected_components(&view_after("partition: [[n1, n2], [n3, n4, n5]]")),
            [0, 0, 2, 2, 2]
        );
        assert_eq!(connected_components(&view_after("isolate: n3")), [0, 0, 2, 0, 0]);
        assert_eq!(connected_components(&view_after("cut: {from: n1, to: n2}")), [0; 5]);
        assert_eq!(
            connected_components(&view_after("partition: [[n1], [n2, n3, n4, n5]]")).len(),
            5
        );
    }
}
