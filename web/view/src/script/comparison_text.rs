//! The text for the comparison of a policy script with built-in policies: formatted values, the
//! best values, and a summary sentence.

use super::comparison::{
    ComparedPolicy, ComparisonMetric, Outcome, PolicyComparison, Row, comparison_metrics,
};
use super::describe_script_error;
use crate::numbers::{NO_VALUE, format_trimmed};
use crate::text::{Lang, Text};
use switchyard_api::exercise::TestVerdict;
use switchyard_api::race::{WorkCounts, shortfalls};

/// Formats a metric's value. The comparison treats values with the same text as equal.
pub fn format_value(metric: &ComparisonMetric, value: f64) -> String {
    match value {
        _ if !metric.is_time => format_trimmed(value, 2),
        1e-6..0.1 => format!("{} ms", format_trimmed(value * 1e3, 1)),
        _ => format!("{} s", format_trimmed(value, if value < 2.0 { 2 } else { 1 })),
    }
}

/// Describes the value that an exercise's test measured and the bound that it requires.
pub fn describe_test_result(lang: Lang, verdict: &TestVerdict) -> String {
    if let Some(fault) = &verdict.fault {
        return describe_script_error(lang, fault);
    }
    // A value that misses its bound must not look equal to it.
    let is_distinguishable = |digits: &u32| {
        let formatted = |value: Option<f64>| value.map(|value| format_trimmed(value, *digits));
        verdict.passed
            || [verdict.min, verdict.max]
                .into_iter()
                .all(|bound| formatted(bound) != formatted(verdict.value))
    };
    let digits = (3..9).find(is_distinguishable).unwrap_or(3);
    let [value, min, max] =
        [verdict.value, verdict.min, verdict.max].map(|it| it.map(|it| format_trimmed(it, digits)));
    let bound = match (min, max) {
        (Some(min), Some(max)) if min == max => min,
        (Some(min), Some(max)) => lang.translate_with(Text::CodeBetween, &[&min, &max]),
        (Some(min), None) => lang.translate_with(Text::CodeAtLeast, &[&min]),
        (None, max) => lang.translate_with(Text::CodeAtMost, &[max.as_deref().unwrap_or(NO_VALUE)]),
    };
    lang.translate_with(
        Text::CodeMeasuredAndRequired,
        &[value.as_deref().unwrap_or(NO_VALUE), &bound],
    )
}

impl Row {
    /// Returns the row's value for the metric at `index`.
    pub fn value(&self, index: usize) -> Option<f64> {
        let Some(Outcome::Done { values, .. }) = &self.outcome else { return None };
        *values.get(index)?
    }

    /// Returns how much work the row's run was offered and how much it left undone.
    fn work(&self) -> Option<WorkCounts> {
        let Some(Outcome::Done { work, .. }) = &self.outcome else { return None };
        Some(*work)
    }
}

impl PolicyComparison {
    /// Returns the work totals of `row` if it leaves far more unfinished than another row, so
    /// that it cannot win.
    pub fn unfinished_work(&self, row: &Row) -> Option<WorkCounts> {
        let totals: Vec<_> =
            [row.work()?].into_iter().chain(self.rows.iter().filter_map(Row::work)).collect();
        shortfalls(&totals)[0]
    }

    /// Returns the value of `row` for the metric at `index`. A row with [`Self::unfinished_work`]
    /// has no times, because they would leave out the tasks that wait longest.
    pub fn shown_value(&self, row: &Row, index: usize) -> Option<f64> {
        if comparison_metrics(self.role)[index].is_time && self.unfinished_work(row).is_some() {
            return None;
        }
        row.value(index)
    }

    /// Returns whether `row` has the best value of the metric at `index`, and some other row does
    /// not.
    pub fn is_best(&self, row: &Row, index: usize) -> bool {
        // The metrics depend on the script's role: the kind of policy that it replaces.
        let text = |value| format_value(&comparison_metrics(self.role)[index], value);
        let eligible_value =
            |row: &Row| if self.unfinished_work(row).is_none() { row.value(index) } else { None };
        let best = self.rows.iter().filter_map(eligible_value).reduce(f64::min).map(text);
        eligible_value(row).is_some_and(|value| Some(text(value)) == best)
            && self.rows.iter().any(|other| eligible_value(other).map(text) != best)
    }

    /// Returns a sentence on how the script performed, or `None` until all runs have finished.
    pub fn summary_sentence(&self, lang: Lang) -> Option<String> {
        if self.rows.iter().any(|row| row.outcome.is_none()) {
            return None;
        }

        let script_row = self.rows.first()?;
        match &script_row.outcome {
            Some(Outcome::Halted(fault)) => {
                return Some(
                    lang.translate_with(
                        Text::BenchmarkHalts,
                        &[&describe_script_error(lang, fault)],
                    ),
                );
            }
            Some(Outcome::TooLong) => {
                return Some(lang.translate(Text::BenchmarkTooLong).to_owned());
            }
            _ => {}
        }
        if let Some(work) = self.unfinished_work(script_row) {
            return Some(lang.translate_with(
                Text::BenchmarkUnfinishedWork,
                &[&format_trimmed(work.undone, 0), &format_trimmed(work.offered, 0)],
            ));
        }

        let name = |row: &Row| row.policy.name(self.role, lang);
        let builtin = || {
            self.rows.iter().filter(|row| {
                matches!(row.policy, ComparedPolicy::Builtin(_))
                    && row.work().is_some()
                    && self.unfinished_work(row).is_none()
            })
        };
        if let Some(equal_row) =
            builtin().find(|row| self.changes(lang, row, script_row).is_empty())
        {
            return Some(lang.translate_with(Text::BenchmarkSame, &[name(equal_row)]));
        }

        // Compare with the second built-in policy, or with the only one.
        let Some(rival) = builtin().take(2).last() else {
            return Some(lang.translate(Text::BenchmarkNoRival).to_owned());
        };
        let changes =
            self.changes(lang, rival, script_row).join(lang.translate(Text::BenchmarkSeparator));
        Some(lang.translate_with(Text::BenchmarkAgainst, &[name(rival), &changes]))
    }

    /// Returns a clause for each metric in which two rows differ.
    fn changes(&self, lang: Lang, from: &Row, to: &Row) -> Vec<String> {
        let change = |(index, metric): (usize, &ComparisonMetric)| {
            let values = [from.value(index), to.value(index)];
            let [old, new] = values.map(|value| {
                value.map_or_else(|| NO_VALUE.to_owned(), |value| format_value(metric, value))
            });
            let text =
                if values[1] < values[0] { Text::BenchmarkFalls } else { Text::BenchmarkRises };
            (old != new)
                .then(|| lang.translate_with(text, &[lang.translate(metric.label), &old, &new]))
        };
        comparison_metrics(self.role).iter().enumerate().filter_map(change).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::sample_scenario;
    use switchyard_api::scenario::Scenario;
    use switchyard_api::script::{Role, Script};

    fn finished_comparison(scenario: &Scenario, role: Role, source: &str) -> PolicyComparison {
        let mut comparison =
            PolicyComparison::new(&scenario.with_script(role, Script::new(source)), role, None);
        assert!(comparison.summary_sentence(Lang::En).is_none());
        assert!(comparison.advance(|| false));
        comparison
    }

    fn compare_queue_key(key: &str) -> PolicyComparison {
        finished_comparison(
            &sample_scenario(Role::Queue).0,
            Role::Queue,
            &format!("fn key(task, now) {{\n{key}\n}}"),
        )
    }

    #[test]
    fn the_table_has_the_textbook_values_and_marks_the_best() {
        switchyard_script::install();
        let comparison = compare_queue_key("task.work");
        let cell = |row: &Row, index| {
            let mark = if comparison.is_best(row, index) { "*" } else { "" };
            format!(
                "{mark}{}",
                format_value(&comparison_metrics(Role::Queue)[index], row.value(index).unwrap())
            )
        };
        let rows: Vec<_> = comparison
            .rows
            .iter()
            .map(|row| format!("{}, {}", cell(row, 0), cell(row, 1)))
            .collect();
        assert_eq!(
            rows,
            ["5.6 s, 20 s", "10.3 s, *15 s", "5.6 s, 20 s", "*4.5 s, 20 s", "5.1 s, 21 s"]
        );
        assert_eq!(comparison.rows[4].policy, ComparedPolicy::Optimum);
    }

    #[test]
    fn verdict_names_an_equal_policy_a_difference_or_an_error() {
        switchyard_script::install();
        let verdict = |key| compare_queue_key(key).summary_sentence(Lang::En).unwrap();
        assert_eq!(
            verdict("task.work"),
            "Your policy has the same results as “Shortest job first”."
        );
        assert_eq!(
            verdict("if now - task.arrival > 10 { task.arrival - now } else { task.work }"),
            "Against “Shortest job first”: mean wait rises from 5.6 s to 7.9 s; longest wait falls from 20 s to 13 s."
        );
        assert!(verdict("loop {}").contains("Line 2: "));
    }

    #[test]
    fn a_policy_that_leaves_work_undone_has_no_times() {
        switchyard_script::install();
        let text = "{version: 1, until: 12s, nodes: [{count: 4}], workload: [{limit: 40,
            arrivals: {deterministic: {every: 250ms}}, service: {fixed: 900ms}}]}";
        let scenario = Scenario::parse(text).unwrap();
        let comparison =
            finished_comparison(&scenario, Role::Balance, "fn pick(task, nodes) { nodes[0] }");

        assert_eq!(comparison.shown_value(&comparison.rows[0], 0), None);
        let round_robin = comparison.shown_value(&comparison.rows[1], 0).unwrap();
        assert!((round_robin - 0.9).abs() < 1e-9, "{round_robin}");
    }

    #[test]
    fn a_failed_test_shows_a_value_that_differs_from_its_bound() {
        switchyard_script::install();
        let assignment = switchyard_api::exercise::Assignment::parse("write-shortest").unwrap();
        let coding = assignment.coding().unwrap();
        let failed = coding.judge(&coding.starter_script(), &[1]).remove(0);
        let describe = |value, min, max| {
            let mut verdict = failed.clone();
            verdict.value = Some(value);
            verdict.min = min;
            verdict.max = max;
            describe_test_result(Lang::En, &verdict)
        };
        assert_eq!(describe(10.25, None, Some(5.625)), "Measured 10.25, required at most 5.625.");
        assert_eq!(
            describe(0.99996, Some(1.0), Some(2.0)),
            "Measured 0.99996, required from 1 to 2."
        );
    }

    #[test]
    fn every_role_has_rivals_with_all_their_values() {
        switchyard_script::install();
        for role in Role::ALL {
            let comparison = finished_comparison(
                &sample_scenario(role).0,
                role,
                role.examples().next().unwrap().source,
            );
            assert!(
                comparison.rows.len() > crate::script::comparison::builtin_policy_keys(role).len(),
                "{role:?}"
            );
            for row in &comparison.rows {
                assert!(!row.policy.name(role, Lang::Zh).is_ascii(), "{:?}", row.policy);
                assert!(
                    (0..comparison_metrics(role).len()).all(|index| row.value(index).is_some()),
                    "{:?}",
                    row.policy
                );
            }
        }
    }

    #[test]
    fn an_edit_runs_only_the_script_again() {
        switchyard_script::install();
        let scenario = sample_scenario(Role::Queue)
            .0
            .with_script(Role::Queue, Script::new("fn key(task, now) { 1 }"));
        let rerun =
            PolicyComparison::new(&scenario, Role::Queue, Some(&compare_queue_key("task.work")));
        let has_outcome: Vec<_> = rerun.rows.iter().map(|row| row.outcome.is_some()).collect();
        assert_eq!(has_outcome, [false, true, true, true, true]);
    }

    #[test]
    fn there_is_no_optimum_outside_its_model() {
        switchyard_script::install();
        for (path, value) in
            [("nodes.0.cpu", "2"), ("script", "[{at: 2s, pause: cpu}, {at: 3s, resume: cpu}]")]
        {
            let scenario = sample_scenario(Role::Queue).0.with(&[(path, value)]).unwrap();
            let comparison = finished_comparison(&scenario, Role::Queue, "fn key(task, now) { 1 }");
            assert!(
                comparison.rows.iter().all(|row| row.policy != ComparedPolicy::Optimum),
                "{path}"
            );
        }
    }
}
