//! The six groups into which the Play page sorts the stories and the topics of the scenario chooser.

use switchyard_view::library::SCHEDULING_SANDBOX_KEY;
use switchyard_view::text::{Lang, Text, scenario_group};

/// A card of the Play page.
pub struct Group {
    /// The group's HTML anchor.
    pub id: &'static str,
    /// The name in English and Chinese.
    pub name: [&'static str; 2],
    /// The keys of the stories. The first is a featured scenario, whose picture the group shows.
    pub stories: &'static [&'static str],
    /// The labels of the chooser's groups, each of which is a chip.
    pub topics: &'static [Text],
}

pub const GROUPS: [Group; 6] = [
    Group {
        id: "queues-and-cpus",
        name: ["Queues and CPUs", "队列与 CPU"],
        stories: &["convoy-fcfs"],
        topics: &[
            Text::GroupCpuScheduling,
            Text::GroupQueueing,
            Text::GroupDeadlines,
            Text::Textbook,
        ],
    },
    Group {
        id: "balancing-and-scaling",
        name: ["Balancing and scaling", "均衡与伸缩"],
        stories: &["sessions-ketama"],
        topics: &[Text::GroupBalance, Text::GroupScaling, Text::GroupFaults],
    },
    Group {
        id: "clusters-and-batch-jobs",
        name: ["Clusters and batch jobs", "集群与批处理"],
        stories: &["easy-backfilling", "kube-funnel", "gang-deadlock", "mapreduce"],
        topics: &[Text::GroupPlacement, Text::GroupShares, Text::GroupBatch, Text::GroupContainers],
    },
    Group {
        id: "overload",
        name: ["Overload", "过载"],
        stories: &["metastable", "circuit-breaker"],
        topics: &[Text::GroupPrevention, Text::GroupClients, Text::GroupServices],
    },
    Group {
        id: "failure-and-recovery",
        name: ["Failure and recovery", "故障与恢复"],
        stories: &["detect-swim"],
        topics: &[Text::GroupHealing, Text::GroupDetection, Text::GroupAvailability],
    },
    Group {
        id: "consensus-protocols",
        name: ["Consensus protocols", "共识协议"],
        stories: &["figure-8", "paxos-duel", "lying-disk", "zab", "vr"],
        topics: &[Text::GroupConsensus, Text::GroupProtocols],
    },
];

/// Returns the topic that lists the scenario `key`. The page has no chip for "Start here", because
/// it opens with the sandboxes.
pub fn topic_of(key: &str) -> Text {
    match scenario_group(key) {
        _ if key == SCHEDULING_SANDBOX_KEY => Text::GroupBalance,
        Text::GroupStart => Text::GroupConsensus,
        topic => topic,
    }
}

/// Returns the label of a topic's chip.
pub fn topic_name(topic: Text, lang: Lang) -> &'static str {
    if topic == Text::GroupConsensus { "Raft" } else { lang.translate(topic) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin::TITLES;
    use switchyard_view::story::{OPENING_STORY, SCHEDULING_STORY, builtin_keys};

    #[test]
    fn every_scenario_is_in_one_group() {
        for (key, _) in TITLES {
            let groups = GROUPS.iter().filter(|group| group.topics.contains(&topic_of(key)));
            assert_eq!(groups.count(), 1, "{key}");
        }
    }

    #[test]
    fn every_story_belongs_to_a_subject_or_to_one_group() {
        let mut listed = vec![OPENING_STORY, SCHEDULING_STORY];
        listed.extend(GROUPS.iter().flat_map(|group| group.stories));
        listed.sort_unstable();

        let mut expected: Vec<_> = builtin_keys().collect();
        expected.sort_unstable();
        assert_eq!(listed, expected);
    }
}
