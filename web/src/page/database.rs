//! Request handling for an opened database of stored runs.

use super::Common;
use crate::dialogs::database::truncate;
use crate::state::database::Request;
use crate::state::{Banner, Dialog};
use switchyard_database::ReplayOutcome;
use switchyard_view::library;
use switchyard_view::text::Text;

impl Common {
    pub(super) fn on_database_request(&mut self, request: Request) {
        let ui = self.ui_mut();
        // The dialog would cover the banner.
        ui.dialog = Dialog::None;
        ui.banner = None;
        match request {
            Request::Show(database) => {
                ui.database = Some(database);
                ui.dialog = Dialog::Database;
            }
            Request::Refuse(file_name, read_error) => {
                ui.banner = Some(Banner::error(
                    ui.lang.translate_with(Text::FileFailed, &[&file_name]),
                    read_error.describe(ui.lang, &file_name),
                ));
            }
            Request::Run(run_id) => self.start_stored_run(run_id),
        }
    }

    /// Starts the scenario of the stored run `run_id`, and reports whether it reproduces the stored
    /// fingerprint (the hash of the run's events).
    fn start_stored_run(&mut self, run_id: i64) {
        let (lang, Some(database)) = (self.ui.lang, self.ui.database.clone()) else { return };
        let Some(run) = database.contents.runs.get(&run_id) else { return };
        let name = lang.translate_with(Text::DatabaseRun, &[&run_id.to_string(), &database.name]);

        let scenario = library::parse(&run.scenario);
        let replay =
            scenario.as_ref().map_or(ReplayOutcome::Skipped, |scenario| run.replay(scenario));
        if !self.begin_scenario(scenario, &name) {
            return;
        }

        let version = truncate(&run.version);
        let stored_fingerprint = truncate(&run.fingerprint);
        self.ui_mut().banner = Some(match replay {
            ReplayOutcome::Same => {
                return self
                    .show_toast(lang.translate_with(Text::DatabaseFingerprintMatches, &[&name]));
            }
            ReplayOutcome::Different(actual_fingerprint) => Banner::error(
                lang.translate(Text::DatabaseFingerprintDiffers).to_owned(),
                lang.translate_with(
                    Text::DatabaseFingerprints,
                    &[&version, &stored_fingerprint, &actual_fingerprint.to_string()],
                ),
            ),
            ReplayOutcome::Skipped => Banner::notice(
                lang.translate_with(Text::Opened, &[&name]),
                lang.translate_with(Text::DatabaseFingerprintUnchecked, &[&version]),
            ),
        });
    }
}
