//! The quantities that the chart over time plots, each in a panel with its own vertical axis.

use crate::frame::SystemFrame;
use crate::numbers::{format_flow, format_seconds, format_share, format_trimmed};
use crate::pictures::system::marks::{WAITING, WORKING};
use crate::text::{Lang, Text};
use crate::ticks::axis_max;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::diagnosis::{Goal, GoalKind};
use switchyard_api::system::{ClientWindow, SystemHistory, Window};
use switchyard_diagram::svg::Colour;

/// The ratio of the highest latency to the lowest from which the axis is logarithmic.
const LOG_RATIO_MIN: f64 = 20.0;
/// The lowest latency on a logarithmic axis, in seconds.
const LOG_LATENCY_MIN: f64 = 1e-4;
/// The percentile of the latency that is plotted unless a goal limits another.
const USUAL_PERCENTILE: &str = "p99";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    Latency,
    Errors,
    BacklogAge,
    BacklogLength,
    Load,
}

pub struct Panel {
    pub quantity: Quantity,
    pub title: String,
    /// The value at the end of each window that has one.
    pub points: Vec<(Time, f64)>,
    /// The points of the previous design.
    pub ghost: Vec<(Time, f64)>,
    /// The highest value that the goal allows.
    pub limit: Option<f64>,
}

/// The vertical axis of a panel.
pub struct Axis {
    pub is_logarithmic: bool,
    /// The values at the lower and the upper edge.
    pub ends: [f64; 2],
    /// The values to label, the most important first.
    pub ticks: Vec<f64>,
}

impl Quantity {
    pub fn colour(self) -> Colour {
        match self {
            Self::Latency => WORKING,
            Self::Errors => Colour::Bad,
            Self::BacklogAge | Self::BacklogLength => WAITING,
            Self::Load => Colour::MutedText,
        }
    }

    pub fn format(self, value: f64) -> String {
        match self {
            Self::Latency | Self::BacklogAge => format_seconds(value),
            Self::Errors => format_share(value),
            Self::BacklogLength => format_trimmed(value, 1),
            Self::Load => format_flow(value),
        }
    }

    /// Returns the quantity whose panel shows the limit of `goal`.
    fn of_goal(goal: &Goal) -> Option<Self> {
        match goal.kind {
            GoalKind::BacklogAge => Some(Self::BacklogAge),
            GoalKind::BacklogLength => Some(Self::BacklogLength),
            _ if goal.class().is_some() => None,
            GoalKind::Latency { quantile: Some(_) } => Some(Self::Latency),
            GoalKind::ErrorRate => Some(Self::Errors),
            _ => None,
        }
    }

    fn title(self) -> Text {
        match self {
            Self::Latency => Text::TrendLatency,
            Self::Errors => Text::TrendErrors,
            Self::BacklogAge => Text::TrendBacklogAge,
            Self::BacklogLength => Text::TrendBacklog,
            Self::Load => Text::TrendLoad,
        }
    }

    /// Reads the quantity from `window`. A backlog is that of `tier`, and a latency is at `percentile`.
    fn read(self, window: &Window, tier: Option<usize>, percentile: &str) -> Option<f64> {
        Some(match self {
            Self::Latency if percentile != USUAL_PERCENTILE => {
                latency_at(&window.clients, percentile)?.as_secs_f64()
            }
            // Requests that were refused at once say nothing about latency.
            Self::Latency => {
                window.clients.p99.filter(|it| !it.latency.is_zero())?.latency.as_secs_f64()
            }
            Self::Errors => window.clients.error_rate()?,
            Self::BacklogAge => window.tiers[tier?].backlog_age.as_secs_f64(),
            Self::BacklogLength => window.tiers[tier?].backlog as f64,
            Self::Load => window.rate(window.clients.requests),
        })
    }
}

impl Panel {
    /// Returns the panels that apply to the run, from top to bottom.
    pub fn all(system: &SystemFrame, lang: Lang) -> Vec<Self> {
        use Quantity::{BacklogAge, BacklogLength, Errors, Latency, Load};
        let session = system.session.borrow();
        let mut panels = Vec::new();
        for quantity in [Latency, Errors, BacklogAge, BacklogLength, Load] {
            // A scenario loses its goals when its knob is turned, but its backlog still matters.
            let earlier: &[Goal] = match &system.previous {
                Some(run) if matches!(quantity, BacklogAge | BacklogLength) => &run.goals,
                _ => &[],
            };
            let mut goals = system.run.goals.iter().chain(earlier);
            let goal = goals.find(|goal| Quantity::of_goal(goal) == Some(quantity));
            let is_wanted = match quantity {
                Latency | Errors => true,
                BacklogAge | BacklogLength => goal.is_some(),
                Load => session.model().sources().any(|source| source.rate_table().is_some()),
            };
            if is_wanted {
                panels.push(Self::new(system, quantity, goal, lang));
            }
        }
        panels
    }

    /// Returns at most `count_max` of `panels`: those that say most about the run.
    pub fn choose(panels: &[Self], count_max: usize) -> Vec<&Self> {
        let mut panels: Vec<_> = panels.iter().collect();
        // Errors or a backlog within their goal never get a third panel.
        let count = panels.iter().filter(|panel| panel.importance() > 1).count().max(2);
        while panels.len() > count.min(count_max) {
            let dullest = (0..panels.len()).min_by_key(|index| panels[*index].importance());
            panels.remove(dullest.unwrap_or(0));
        }
        panels
    }

    fn new(system: &SystemFrame, quantity: Quantity, goal: Option<&Goal>, lang: Lang) -> Self {
        let class = goal.and_then(Goal::class).unwrap_or_default();
        // A design that meets its goal must not be drawn above the goal's line.
        let percentile = match goal.and_then(|goal| goal.metric.rsplit_once('.')) {
            Some((_, name)) if name.starts_with('p') => name,
            _ => USUAL_PERCENTILE,
        };
        let subject = if quantity == Quantity::Latency { percentile } else { class };
        let points = |history: &SystemHistory| -> Vec<(Time, f64)> {
            let tier = history.topology.tier_of_class(class);
            let windows = history.windows.iter();
            windows.filter_map(|it| Some((it.end, quantity.read(it, tier, percentile)?))).collect()
        };
        let ghost = match &system.previous {
            Some(run) if quantity != Quantity::Load => points(&run.history),
            _ => Vec::new(),
        };
        Self {
            quantity,
            title: lang.translate_with(quantity.title(), &[subject]),
            points: points(system.history()),
            ghost,
            limit: goal.map(|goal| goal.max),
        }
    }

    pub fn axis(&self) -> Axis {
        let highest = self.peak().max(self.limit.unwrap_or(0.0));
        let lowest = self.values().fold(self.limit.unwrap_or(highest), f64::min);
        let lowest = lowest.max(LOG_LATENCY_MIN);
        if self.quantity == Quantity::Latency && highest > LOG_RATIO_MIN * lowest {
            let ends = [lowest / 2.0, highest * 1.2];
            let anchor = self.limit.unwrap_or(1.0);
            let decades = (-6..=6).map(|power| anchor * 10_f64.powi(power));
            let ticks = decades.filter(|tick| (ends[0]..=ends[1]).contains(tick)).collect();
            return Axis { is_logarithmic: true, ends, ticks };
        }
        let top = if highest > 0.0 { axis_max(highest) } else { 1.0 };
        Axis { is_logarithmic: false, ends: [0.0, top], ticks: vec![top, 0.0, top / 2.0] }
    }

    fn values(&self) -> impl Iterator<Item = f64> {
        self.points.iter().chain(&self.ghost).map(|(_, value)| *value)
    }

    fn peak(&self) -> f64 {
        self.values().fold(0.0, f64::max)
    }

    fn importance(&self) -> u8 {
        let peak = self.peak();
        match self.quantity {
            Quantity::Errors if peak == 0.0 => 0,
            Quantity::Errors if peak > self.limit.unwrap_or(0.05) => 5,
            Quantity::Latency => 3,
            Quantity::Load => 2,
            _ if self.limit.is_some_and(|limit| peak > limit) => 4,
            _ => 1,
        }
    }
}

impl Axis {
    /// Converts `value` to the coordinate in which the axis is linear.
    pub fn linear(&self, value: f64) -> f64 {
        if self.is_logarithmic { value.ln() } else { value }
    }
}

/// Returns the latency at `percentile`, such as `p95`. If so many requests have failed that the
/// percentile lies among them, their timeouts must not look like quick answers.
fn latency_at(clients: &ClientWindow, percentile: &str) -> Option<Duration> {
    clients.latency_percentile(percentile).or_else(|| {
        let failed = clients.median_failed.map(|request| request.latency);
        clients.answered_p99().max(failed).filter(|latency| !latency.is_zero())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use switchyard_api::scenario::Scenario;

    #[test]
    fn a_run_that_meets_its_goal_stays_under_the_line_of_that_goal() {
        // The median is about 7 ms and the 99th percentile about 46 ms.
        let text = "{version: 1, until: 20s, nodes: [{name: web, count: 8}, {name: db, count: 8}], \
            workload: [{class: web, nodes: [web], arrivals: {poisson: {rate: 200}}, \
            service: {fixed: 100us}, threads: 100, calls: db}, \
            {class: db, nodes: [db], service: {exponential: {mean: 10ms}}}], \
            expect: {requests.latency.p50: {max: 0.025}}}";
        let mut player = Player::new(Scenario::parse(text).unwrap()).unwrap();
        player.set_lookahead_enabled(true);
        let frame = player.frame_after_lookahead();
        let latency = &Panel::all(frame.system().unwrap(), Lang::En)[0];
        assert_eq!(latency.title, "p50 latency");
        assert!((0.005..0.025).contains(&latency.peak()), "{}", latency.peak());
    }
}
