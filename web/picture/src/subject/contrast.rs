//! The built-in scenarios whose headlines claim a difference from another setting. Each opens
//! beside a run with that setting.

use super::KnobChoice;
use crate::text::{Lang, Text, policy_name_by_key};
use switchyard::balance::Balance;
use switchyard::queue::Queue;
use switchyard::scenario::Scenario;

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
}

const NO_RETRIES: (&str, &str) = ("policies.retry", "none");

const CONTRASTS: [(&str, Contrast); 12] = [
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
];

impl Contrast {
    /// Returns the contrast of the built-in scenario `key`, if it has one.
    pub fn for_builtin(key: &str) -> Option<Self> {
        CONTRASTS.iter().find(|(candidate, _)| *candidate == key).map(|(_, contrast)| *contrast)
    }

    /// Returns the names of the setting in `scenario` and of the contrasting one.
    pub fn names(self, scenario: &Scenario, lang: Lang) -> [String; 2] {
        let policies = &scenario.policies;
        match self {
            Self::Balancer(key) => [policies.balance.key(), key]
                .map(|key| policy_name_by_key::<Balance>(lang, key).to_owned()),
            Self::Discipline(key) => [policies.queue.key(), key]
                .map(|key| policy_name_by_key::<Queue>(lang, key).to_owned()),
            Self::Without { feature, .. } => [Text::ContrastWith, Text::ContrastWithout]
                .map(|text| lang.translate_with(text, &[lang.translate(feature)])),
        }
    }

    /// Returns `scenario` with the contrasting setting, unless that is invalid for it.
    pub fn apply_to(self, scenario: &Scenario) -> Option<Scenario> {
        let (path, value) = match self {
            Self::Balancer(key) => ("policies.balance", key),
            Self::Discipline(key) => ("policies.queue", key),
            Self::Without { setting, .. } => setting,
        };
        KnobChoice::new("", path, value).apply_to(scenario).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::Frame;
    use crate::subject::test_support::{DESKTOP_SIZE, RenderedPicture, player};
    use crate::subject::{Canvas, Comparison, FinalMetrics, Picture};

    /// Returns the first frame of the scenario `key`, and the comparison with its contrast.
    fn opening(key: &str) -> (Frame, Comparison) {
        let contrast = Contrast::for_builtin(key).unwrap();
        let mut player = player(key);
        player.set_lookahead_enabled(true);
        player.set_default_baseline(|scenario| contrast.apply_to(scenario));
        let frame = player.frame_after_lookahead();
        let ends = [&frame.final_frame, &frame.baseline].map(|end| end.clone().expect(key));
        let outcomes = ends.each_ref().map(FinalMetrics::from_final_frame);
        let names = contrast.names(frame.session().scenario(), Lang::En);
        (frame, Comparison::new(names, ends, outcomes.each_ref()))
    }

    fn draw(frame: &Frame, comparison: &Comparison, size: [f64; 2]) -> RenderedPicture {
        let canvas = Canvas { comparison: Some(comparison), ..Canvas::new(frame, Lang::En, size) };
        RenderedPicture::draw(Picture::of_kind(frame.picture_kind), &canvas)
    }

    #[test]
    fn each_contrast_supports_its_headline_and_is_drawn_in_the_first_frame() {
        let shows_a_drawback = ["slow-node", "sessions-ring", "sessions-maglev", "metastable"];
        for (key, _) in CONTRASTS {
            let (frame, comparison) = opening(key);
            let [run, baseline] = comparison
                .final_frames()
                .expect(key)
                .each_ref()
                .map(FinalMetrics::from_final_frame);
            let [own, other] = run.key_metric(&baseline).unwrap();
            assert_ne!(own.value, other.value, "{key}");
            assert_eq!(own.amount > other.amount, shows_a_drawback.contains(&key), "{key}");
            let texts = draw(&frame, &comparison, DESKTOP_SIZE).texts;
            assert!(texts.iter().any(|(text, ..)| *text == comparison.names[1]), "{key}");
            for size in [[1318.0, 400.0], [366.0, 380.0]] {
                assert_eq!(draw(&frame, &comparison, size).layout_errors(size), [""; 0], "{key}");
            }
        }
    }

    #[test]
    fn a_compared_histogram_covers_the_whole_run() {
        let (frame, comparison) = opening("slow-node");
        assert_eq!(draw(&frame, &comparison, DESKTOP_SIZE).texts_of("mean"), ["mean 4.38 s"]);
    }
}
