//! The built-in scenarios whose headlines claim a difference from another setting. Each opens
//! beside a run with that setting.

use super::KnobChoice;
use crate::text::{Lang, Text, policy_name_by_key};
use switchyard_api::balance::Balance;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;

/// The setting that a scenario's headline contrasts the scenario with.
#[derive(Clone, Copy)]
pub enum Contrast {
    /// Another load balancer, by its key.
    Balancer(&'static str),
    /// Another queue discipline, by its key.
    Discipline(&'static str),
    /// The scenario without one of its features.
    Without {
        /// The name of the feature.
        feature: Text,
        /// The path and the value that turn the feature off.
        setting: (&'static str, &'static str),
    },
    /// The scenario with the cure for the failure that it shows.
    With {
        /// The name of the cure.
        feature: Text,
        /// The path and the value that apply the cure.
        setting: (&'static str, &'static str),
    },
}

const NO_RETRIES: (&str, &str) = ("policies.retry", "none");

const CONTRASTS: [(&str, Contrast); 15] = [
    ("two-choices", Contrast::Balancer("random")),
    ("sixteen-in-turn", Contrast::Balancer("random")),
    ("uneven-least-request", Contrast::Balancer("weighted_random")),
    ("turns-spread", Contrast::Balancer("lvs_weighted_round_robin")),
    ("slow-node", Contrast::Balancer("least_connections")),
    ("sessions-ring", Contrast::Balancer("ketama")),
    ("sessions-maglev", Contrast::Balancer("ketama")),
    ("convoy-sjf", Contrast::Discipline("fcfs")),
    ("metastable", Contrast::Without { feature: Text::RequestsRetries, setting: NO_RETRIES }),
    ("hedging", Contrast::Without { feature: Text::RequestsHedges, setting: NO_RETRIES }),
    (
        "circuit-breaker",
        Contrast::Without { feature: Text::ContrastBreaker, setting: ("policies.guard", "none") },
    ),
    (
        "mapreduce",
        Contrast::Without { feature: Text::ContrastCopies, setting: ("batch.speculate", "false") },
    ),
    (
        "cache-stampede",
        Contrast::With {
            feature: Text::ContrastCoalescing,
            setting: ("workload.1.cache.coalesce", "true"),
        },
    ),
    (
        "cache-flush",
        Contrast::With {
            feature: Text::ContrastShortQueue,
            setting: ("workload.2.queue_limit", "5"),
        },
    ),
    (
        "connection-pool",
        Contrast::With {
            feature: Text::ContrastSpareConnections,
            setting: ("workload.0.calls.0.connections", "10"),
        },
    ),
];

impl Contrast {
    /// Returns the contrast of the built-in scenario `key`, if it has one.
    pub fn for_builtin(key: &str) -> Option<Self> {
        CONTRASTS.iter().find(|(candidate, _)| *candidate == key).map(|(_, contrast)| *contrast)
    }

    /// Returns the names of the setting in `model` and of the contrasting one.
    pub fn names(self, model: &Model, lang: Lang) -> [String; 2] {
        let name = |texts: [Text; 2], feature| {
            texts.map(|text| lang.translate_with(text, &[lang.translate(feature)]))
        };
        match self {
            Self::Balancer(key) => [model.balance().value.key(), key]
                .map(|key| policy_name_by_key::<Balance>(lang, key).to_owned()),
            Self::Discipline(key) => [model.queue().value.key(), key]
                .map(|key| policy_name_by_key::<Queue>(lang, key).to_owned()),
            Self::Without { feature, .. } => {
                name([Text::ContrastWith, Text::ContrastWithout], feature)
            }
            Self::With { feature, .. } => {
                name([Text::ContrastWithout, Text::ContrastWith], feature)
            }
        }
    }

    /// Returns `scenario` with the contrasting setting, unless that is invalid for it.
    pub fn apply_to(self, scenario: &Scenario) -> Option<Scenario> {
        let (path, value) = match self {
            Self::Balancer(key) => ("policies.balance", key),
            Self::Discipline(key) => ("policies.queue", key),
            Self::Without { setting, .. } | Self::With { setting, .. } => setting,
        };
        KnobChoice::new("", path, value).apply_to(scenario).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::Frame;
    use crate::pictures::test_support::{DESKTOP_SIZE, RenderedPicture, outcomes, player};
    use crate::pictures::{Canvas, Comparison, Picture};
    use crate::player::Player;
    use switchyard_api::clock::Time;

    /// The canvas sizes on a laptop, in an embed and on a phone.
    const SIZES: [[f64; 2]; 3] = [[1318.0, 400.0], [696.0, 260.0], [366.0, 504.0]];

    /// Returns the contrasts of systems, which are drawn as ghosts, or those of other scenarios.
    fn contrasts(of_systems: bool) -> impl Iterator<Item = (&'static str, Contrast)> {
        CONTRASTS
            .into_iter()
            .filter(move |(key, _)| player(key).frame().system().is_some() == of_systems)
    }

    fn open(key: &str) -> (Player, Comparison) {
        let contrast = Contrast::for_builtin(key).unwrap();
        let mut player = player(key);
        player.set_lookahead_enabled(true);
        player.set_default_baseline(|scenario| contrast.apply_to(scenario));
        let names = contrast.names(player.frame().session().model(), Lang::En);
        (player, Comparison { names, values: None, results: Default::default() })
    }

    fn draw(frame: &Frame, comparison: &Comparison, size: [f64; 2]) -> RenderedPicture {
        let canvas = Canvas::new(frame, Lang::En, size);
        let picture = Picture::of_kind(frame.picture_kind);
        RenderedPicture::record(|svg| comparison.draw(svg, picture, &canvas))
    }

    #[test]
    fn both_runs_are_drawn_in_the_first_frame() {
        for (key, _) in contrasts(false) {
            let (mut player, comparison) = open(key);
            for size in SIZES {
                let frame = player.frame();
                let drawn = draw(&frame, &comparison, size);
                let has_both = if frame.ghost.is_some() {
                    drawn.texts.iter().any(|(text, ..)| text.starts_with("Total wait"))
                } else {
                    !drawn.items_with_prefix("baseline-").is_empty()
                };
                assert!(has_both, "{key}, {size:?}");
                assert_eq!(drawn.layout_errors(size), [""; 0], "{key}, {size:?}");
            }
        }
    }

    #[test]
    fn the_screen_of_a_phone_holds_both_runs_of_a_featured_comparison() {
        let size = [366.0, 384.0];
        for key in ["metastable", "circuit-breaker", "mapreduce"] {
            let (mut player, comparison) = open(key);
            player.seek(Time(20_000_000));
            let drawn = draw(&player.frame_after_catch_up(), &comparison, size);
            assert_eq!(drawn.layout_errors(size), [""; 0], "{key}");
            assert!(drawn.texts.iter().all(|(_, area, _)| area.bottom() <= size[1]), "{key}");
            let has_state = drawn.texts.iter().any(|(text, ..)| text == "closed");
            assert_eq!(has_state, key == "circuit-breaker", "{key}");
        }
    }

    #[test]
    fn each_result_supports_its_headline_and_moves_nothing() {
        let shows_a_drawback = ["slow-node", "sessions-ring", "sessions-maglev", "metastable"];
        for (key, _) in contrasts(false) {
            let (mut player, mut comparison) = open(key);
            player.seek(Time(10_000_000));
            let before = draw(&player.frame(), &comparison, DESKTOP_SIZE);
            let frame = player.frame_after_lookahead();
            let [run, baseline] = outcomes(&frame);
            let [own, other] = run.key_metric(&baseline).unwrap();
            assert_ne!(own.value, other.value, "{key}");
            let is_worse = shows_a_drawback.contains(&key);
            assert_eq!(own.amount > other.amount, is_worse, "{key}");
            comparison.results = run.key_results(&baseline, Lang::En);
            let mut after = draw(&frame, &comparison, DESKTOP_SIZE);
            after
                .texts
                .retain(|(text, ..)| !comparison.results.iter().any(|it| text.starts_with(it)));
            assert_eq!((after.items, after.texts), (before.items, before.texts), "{key}");
            for size in SIZES {
                assert_eq!(draw(&frame, &comparison, size).layout_errors(size), [""; 0], "{key}");
            }
        }
    }

    #[test]
    fn the_ghost_of_a_system_has_fewer_failures() {
        assert_eq!(contrasts(true).count(), 3);
        for (key, _) in contrasts(true) {
            let frame = open(key).0.frame_after_lookahead();
            let system = frame.system().unwrap();
            let [run, ghost] = [&system.run, system.previous.as_ref().unwrap()]
                .map(|run| run.end.as_ref().unwrap().view.metrics.clients().unwrap().failed);
            assert!(ghost < run, "{key}");
        }
    }

    #[test]
    fn compared_totals_cover_the_same_period() {
        let (mut player, comparison) = open("two-choices");
        let original = player.frame().session().scenario().clone();
        let random = original.with(&[("policies.balance", "random")]).unwrap();
        let at = Time(7_000_000);
        player.seek(at);
        let drawn = draw(&player.frame(), &comparison, DESKTOP_SIZE);
        for (key, scenario) in [("total", original), ("ghost-total", random)] {
            let mut alone = Player::new(scenario).unwrap();
            alone.seek(at);
            let alone = RenderedPicture::render(&alone.frame(), Lang::En, DESKTOP_SIZE);
            assert_eq!(drawn.texts_of(key), [alone.texts_of("total")[0]]);
        }
    }
}
