//! The trial to which a built-in story invites the reader at its end. The `button` of the last
//! step names it.

use super::SCHEDULING_STORY;

/// Something to try after a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trial {
    /// The story's scenario, with its knob at the value with this index.
    Knob(usize),
    /// The built-in scenario with this key.
    Scenario(&'static str),
    /// The mode that this fragment of an address opens.
    Fragment(&'static str),
}

impl Trial {
    /// Returns the trial of the built-in story `key`. The opening story has none here, because the
    /// small program offers its game without this table.
    pub fn after(key: &str) -> Option<Self> {
        Some(match key {
            SCHEDULING_STORY => Self::Fragment("schedule"),
            "kube-funnel" => Self::Fragment("cluster"),
            "zab" => Self::Scenario("protocols-crash"),
            "vr" => Self::Scenario("protocols-minority"),
            "circuit-breaker" | "detect-swim" | "lying-disk" | "mapreduce" | "sessions-ketama" => {
                Self::Knob(0)
            }
            "convoy-fcfs" | "figure-8" | "gang-deadlock" | "metastable" => Self::Knob(1),
            "easy-backfilling" => Self::Knob(2),
            "paxos-duel" => Self::Knob(18),
            _ => return None,
        })
    }
}
