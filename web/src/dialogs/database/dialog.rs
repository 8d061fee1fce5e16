//! The dialog for a database of saved results. It lists the parameter sweeps, at most one of them
//! expanded, and the runs, newest first.

use super::{chart, runs, truncate};
use crate::state::Scene;
use crate::widgets::dialog::Modal;
use crate::widgets::form::labelled_select;
use crate::widgets::icons::icon;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_database::{RunState, Sweep};
use switchyard_view::text::Text;
use yew::{Component, Context, Html, html};

/// The total number of chart rows above which a sweep shows one metric at a time.
const ROWS_AT_ONCE: usize = 100;

pub enum Msg {
    /// Expands or collapses the sweep with this number.
    Toggle(i64),
    /// Shows the metric at this index.
    Metric(usize),
}

pub struct DatabaseDialog {
    /// The number of the expanded sweep.
    expanded: Option<i64>,
    metric_index: usize,
}

impl Component for DatabaseDialog {
    type Message = Msg;
    /// The page's state and its command callback.
    type Properties = Scene;

    fn create(cx: &Context<Self>) -> Self {
        let without_runs =
            cx.props().ui.database.as_ref().filter(|database| database.contents.runs.is_empty());
        Self {
            expanded: without_runs
                .and_then(|database| database.contents.sweeps.keys().next_back().copied()),
            metric_index: 0,
        }
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Toggle(number) => {
                *self = Self {
                    expanded: (self.expanded != Some(number)).then_some(number),
                    metric_index: 0,
                }
            }
            Msg::Metric(index) => self.metric_index = index,
        }
        true
    }

    fn changed(&mut self, cx: &Context<Self>, old: &Scene) -> bool {
        if cx.props().ui.database != old.ui.database {
            *self = Self::create(cx);
        }
        // New frames of the run behind the dialog do not affect it.
        cx.props().ui != old.ui
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let Some(database) = &scene.ui.database else { return html! {} };
        let runs = &database.contents.runs;
        let sweeps = &database.contents.sweeps;
        let unlisted = database.contents.omitted_count;
        let may_be_incomplete = runs.values().any(|run| run.state == RunState::Unfinished)
            || sweeps.values().any(|sweep| sweep.comparisons.is_empty())
            || runs.is_empty() && sweeps.is_empty();

        html! {
            <Modal scene={scene.clone()} title={Text::Database} name="database-sheet">
                <Stylesheet text={include_str!("style.css")} />
                <p class="db-name soft">{ &*database.name }</p>
                if runs.is_empty() && sweeps.is_empty() {
                    <p class="soft saved-none">{ scene.translate(Text::DatabaseHasNoEntries) }</p>
                }
                if may_be_incomplete && !database.has_wal {
                    <p class="db-hint" data-testid="database-log">{ scene.translate_with(Text::DatabaseWalHint, &[&database.name]) }</p>
                }
                if !sweeps.is_empty() {
                    <section>
                        <h3>{ scene.translate(Text::DatabaseSweeps) }</h3>
                        <ul class="db-list">{ for sweeps.iter().rev().map(|(number, sweep)| self.sweep(cx, *number, sweep)) }</ul>
                    </section>
                }
                if !runs.is_empty() {
                    <section>
                        <h3>{ scene.translate(Text::DatabaseRuns) }</h3>
                        <ul class="db-list">{ for runs.iter().rev().map(|(number, run)| runs::row(scene, *number, run)) }</ul>
                    </section>
                }
                if unlisted > 0 {
                    <p class="soft">{ scene.translate_with(Text::DatabaseUnlisted, &[&unlisted.to_string()]) }</p>
                }
            </Modal>
        }
    }
}

impl DatabaseDialog {
    fn sweep(&self, cx: &Context<Self>, number: i64, sweep: &Sweep) -> Html {
        let scene = cx.props();
        // The design lists the settings, metrics and seeds. A trial runs one setting with one seed.
        let design = &sweep.design;
        let is_expanded = self.expanded == Some(number);
        let trials = scene.translate_with(
            Text::DatabaseTrials,
            &[&sweep.trials.to_string(), &design.max_trials().to_string()],
        );
        html! {
            <li>
                <button class="db-line" data-testid={format!("database-sweep-{number}")} aria-expanded={is_expanded.to_string()}
                    onclick={cx.link().callback(move |_| Msg::Toggle(number))}>
                    <span class="db-number">{ number }</span>
                    <strong>{ truncate(&design.title) }</strong>
                    <span class="db-facts">
                        <span>{ scene.ui.lang.translate_count(design.settings.len() as u64, Text::DatabaseSetting, Text::DatabaseSettings) }</span>
                        <span>{ trials }</span>
                        if sweep.trials_failing_expectations > 0 { <span class="bad">{ scene.translate_with(Text::DatabaseTrialsFailingExpectations, &[&sweep.trials_failing_expectations.to_string()]) }</span> }
                        <span>{ scene.translate_with(Text::DatabaseVersion, &[&truncate(&design.version)]) }</span>
                    </span>
                    <span class="db-verb">{ icon(if is_expanded { "up" } else { "down" }) }</span>
                </button>
                if is_expanded {
                    <div class="db-result" data-testid="database-result">{ self.result(cx, sweep) }</div>
                }
            </li>
        }
    }

    fn result(&self, cx: &Context<Self>, sweep: &Sweep) -> Html {
        let scene = cx.props();
        let comparisons = &sweep.comparisons;
        let Some(chosen) = comparisons.get(self.metric_index) else {
            return html! { <p class="soft">{ scene.translate(Text::DatabaseNoResult) }</p> };
        };
        let is_long = comparisons.len() > 1 && comparisons.len() * chosen.rows.len() > ROWS_AT_ONCE;
        let metric_options: Vec<_> = comparisons
            .iter()
            .map(|comparison| (comparison.metric.clone(), truncate(&comparison.metric)))
            .collect();
        html! {
            <>
                if is_long {
                    { labelled_select(scene, Text::DatabaseMetric, "database-figure", &metric_options, &chosen.metric, cx.link().callback(Msg::Metric)) }
                    { chart::chart(scene, sweep, chosen) }
                } else {
                    { for comparisons.iter().map(|comparison| chart::chart(scene, sweep, comparison)) }
                }
                <p class="soft db-key">{ scene.translate(Text::DatabaseLegend) }</p>
            </>
        }
    }
}
