//! The traffic on an edge at the playhead, as rates and labels.

use super::graph::Link;
use super::label::{Label, list_facts};
use crate::frame::SystemFrame;
use crate::numbers::format_flow;
use crate::pictures::system::marks::{RETRY, WAITING, WORKING};
use crate::text::{Lang, Text};
use switchyard_api::failure::Failure;
use switchyard_api::system::{FailureCounts, PoolWindow, SystemHistory};
use switchyard_diagram::svg::Colour;

/// The traffic on an edge. Labels that do not apply are empty.
pub(super) struct Flow {
    pub name: String,
    pub requests: Rate,
    pub retries: Rate,
    pub failures: Rate,
    pub pool: Label,
    /// The colour of the pool's outline, which shows whether calls wait for it.
    pub pool_colour: Colour,
    /// The word for a call that is asynchronous or optional.
    pub manner: Label,
    pub is_async: bool,
}

#[derive(Default)]
pub(super) struct Rate {
    pub per_second: f64,
    pub label: Label,
}

impl Flow {
    pub fn new(system: &SystemFrame, index: usize, lang: Lang) -> Self {
        let topology = &system.history().topology;
        let edge = &topology.edges[index];
        let now = &system.window.edges[index];
        let caller = edge.from.map_or(lang.translate(Text::ParticipantClients), |tier| {
            topology.tiers[tier].name.as_str()
        });

        let remark = |applies: bool, text: Text| {
            Label::muted(if applies { lang.translate(text) } else { "" })
        };
        let rate = |count: u64, colour: Colour, sign: &str, noun: Text| {
            if count == 0 {
                return Rate::default();
            }
            let per_second = system.window.rate(count);
            let number = Label::bold(colour, &format!("{sign}{}", format_flow(per_second)));
            Rate {
                per_second,
                label: number.and(Label::bold(colour, lang.translate(noun)).optional()),
            }
        };

        let per_second = system.window.rate(now.requests);
        let condition = remark(edge.is_on_miss, Text::EdgeOnMiss).optional().optional();
        let is_pool_short = now.pool.is_some_and(|pool| pool.waiting > 0);
        Self {
            name: lang.translate_with(Text::EdgeName, &[caller, &topology.tiers[edge.to].name]),
            requests: Rate {
                per_second,
                label: condition.and(Label::bold(WORKING, &format_flow(per_second))),
            },
            retries: rate(now.retries, RETRY, "+", Text::EdgeRetries),
            failures: rate(
                now.failed_tries.total(),
                Colour::Bad,
                "",
                failure_word(now.failed_tries),
            ),
            pool: now.pool.map(|pool| pool_label(pool, lang)).unwrap_or_default(),
            pool_colour: if is_pool_short { WAITING } else { Colour::StrongLine },
            manner: remark(edge.is_async, Text::EdgeAsync)
                .and(remark(edge.is_optional, Text::EdgeOptional)),
            is_async: edge.is_async,
        }
    }

    /// Returns the requests and the retries on one line.
    pub fn tries(&self) -> Label {
        self.requests.label.clone().and(self.retries.label.clone().optional())
    }

    pub fn describe(&self, lang: Lang) -> String {
        let labels = [&self.manner, &self.tries(), &self.failures.label, &self.pool];
        list_facts(lang, &self.name, labels.map(Label::text).into())
    }
}

/// Returns the highest rate of tries on any of `links` in the run, which gets the thickest arrow.
pub(super) fn peak_rate(history: &SystemHistory, links: &[Link]) -> f64 {
    let peaks = history.windows.iter().map(|window| {
        window.rate(links.iter().map(|link| window.edges[link.edge].tries()).max().unwrap_or(0))
    });
    peaks.fold(f64::MIN_POSITIVE, f64::max)
}

/// Returns the word that is true of at least nine in ten of the `failures`.
fn failure_word(failures: FailureCounts) -> Text {
    match failures.most_common().filter(|kind| 10 * failures.count(*kind) >= 9 * failures.total()) {
        Some(Failure::Timeout | Failure::Deadline) => Text::EdgeTimedOut,
        Some(Failure::Shed | Failure::RateLimited) => Text::EdgeRejected,
        Some(Failure::BreakerOpen | Failure::BudgetSpent | Failure::ConcurrencyLimit) => {
            Text::EdgeNotSent
        }
        _ => Text::FailedShort,
    }
}

fn pool_label(pool: PoolWindow, lang: Lang) -> Label {
    let [in_use, size, waiting] =
        [pool.in_use, pool.size, pool.waiting].map(|count| count.to_string());
    let part =
        |text: Text, value: &str| Label::bold(Colour::Text, &lang.translate_with(text, &[value]));
    let label = part(Text::EdgePool, &in_use).and(part(Text::TierOfLimit, &size));
    if pool.waiting == 0 {
        return label;
    }
    let waiting = lang.translate_with(Text::EdgeAndWaiting, &[&waiting]);
    label.and(Label::plain(Colour::Text, &waiting).optional())
}
