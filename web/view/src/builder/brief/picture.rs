//! The choice of a brief's picture.

use switchyard_api::exercise::Assignment;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;

/// Returns whether the brief `assignment` is about a system of tiers, which has a diagram and a
/// diagnosis. That includes a single tier that serves clients or has a budget of cores. Any other
/// brief shows its scenario's own picture. The starting design decides, so no change switches it.
pub fn is_about_tiers(assignment: &Assignment) -> bool {
    let scenario = assignment.scenario();
    match PictureKind::from_model(&Model::new(scenario)) {
        PictureKind::System => true,
        PictureKind::Queue
        | PictureKind::Balance
        | PictureKind::Requests
        | PictureKind::Autoscale => {
            let lists_tasks = scenario.workload.iter().any(|source| !source.tasks.is_empty());
            !lists_tasks && (scenario.has_clients() || assignment.file().budget.is_some())
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::builder::TEMPLATES;
    use serde_json::json;
    use switchyard_api::exercise::BRIEFS;

    #[test]
    fn the_builtin_briefs_and_those_made_in_the_builder_are_about_tiers() {
        for (key, _) in BRIEFS {
            assert!(is_about_tiers(&Assignment::builtin(key).unwrap()), "{key}");
        }
        for template in &TEMPLATES {
            let file = json!({
                "scenario": template.scenario(""),
                "changes": [{ "path": "nodes.0.cpu", "range": "1..4" }],
                "tests": [{ "metric": "all.wait.mean", "max": 1 }],
            });
            let assignment = Assignment::parse(&file.to_string()).unwrap();
            assert!(is_about_tiers(&assignment), "{}", template.key);
        }
    }
}
