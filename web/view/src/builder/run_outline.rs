//! The controls that the builder's panel offers for the clients, the run as a whole, and the
//! control plane.

use super::edit::Edit;
use super::outline::{Outline, OutlineWriter};
use super::system::{TieredSystem, UI_CONTROLS_MAX};
use crate::text::{Lang, Text};

impl TieredSystem {
    /// Returns the controls of the clients and of the run as a whole.
    pub fn clients_outline(&self, lang: Lang) -> Outline {
        let sources: Vec<_> = self.entry_sources().collect();
        let mut writer = OutlineWriter::new(self, lang);
        writer.for_sources(&sources, &|writer, source| {
            writer.add_of_source(source, "arrivals.table");
            writer.add_params(source, "arrivals");
            writer.add_timeout_and_retries(source);
        });
        writer.end_basics();
        writer.for_sources(&sources, &OutlineWriter::load);
        writer.end_summarised("load", Text::PanelLoad, "arrivals", Text::NoPolicy);
        writer.for_sources(&sources, &|writer, source| {
            let has_keys = self.scenario().workload[source].keys.is_some();
            writer.add_of_source(
                source,
                if has_keys { "keys.count keys.skew" } else { "keys.count" },
            );
        });
        writer.end_summarised("keys", Text::PanelKeys, "count skew", Text::PanelNoKeys);
        writer.for_sources(&sources, &OutlineWriter::add_backoff);
        writer.end_summarised("backoff", Text::SettingBackoff, "retry", Text::NoPolicy);
        writer.all_tiers();
        writer.add("", "until warm_up seed title");
        writer.end_summarised("run", Text::PanelRun, "until seed", Text::PanelRunSummary);
        writer.add("", "control");
        writer.end_summarised("control", Text::ControlPlane, "control", Text::PanelNotReplicated);
        writer.outline
    }

    /// Returns the controls of the control plane.
    pub fn control_outline(&self, lang: Lang) -> Outline {
        let mut writer = OutlineWriter::new(self, lang);
        writer.add_from_form("control", |it| it.path == "control" || it.path.ends_with(".nodes"));
        writer.end_basics();
        writer.add("", "control");
        writer.end_section("parameters", lang.translate(Text::Parameters), String::new());
        writer.outline
    }
}

impl OutlineWriter<'_> {
    /// Adds the arrival process of `source`, and the rows of its load table.
    fn load(&mut self, source: usize) {
        self.add_of_source(source, "arrivals");
        let Some(table) = self.system.scenario.workload[source].rate_table() else { return };
        let count = table.rows.len();
        for row in 0..count.min(UI_CONTROLS_MAX) {
            let number = (row + 1).to_string();
            self.heading(count, &self.lang.translate_with(Text::PanelLoadStep, &[&number]));
            let prefix = format!("workload.{source}.arrivals.table.{row}.");
            self.add(&prefix, "at rate");
            if row > 0 {
                self.add(&prefix, "ramp");
                let edit = Edit::RemoveLoadStep(source, row);
                self.button("remove-step-", Text::PanelRemoveLoadStep, &number, edit);
            }
        }
        if count < UI_CONTROLS_MAX {
            self.button("add-step", Text::PanelAddLoadStep, "", Edit::AddLoadStep(source));
        }
    }

    fn all_tiers(&mut self) {
        if self.system.has_latency_control() {
            self.add("network.", "latency.fixed");
        }
        self.add("policies.", "client.deadline client.propagate client.cancel detect heal");
        if self.system.scenario().redundancy.is_some() {
            self.add("policies.", "standby");
        }
        self.note(Text::PanelDefaultsHint);
        self.add("policies.", "client.timeout queue_limit balance queue");
        // An unset default would read as if no tier had such a policy.
        for path in ["policies.retry", "policies.admit", "policies.guard"] {
            if self.system.written_at(path).is_some() {
                self.add("", path);
            }
        }
        self.end_summarised("all-tiers", Text::PanelAllTiers, "", Text::PanelAllTiersSummary);
    }
}
