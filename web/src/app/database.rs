//! Request handling for an opened database of stored runs.

use super::App;
use crate::dialogs::database::truncate;
use crate::state::database::Request;
use crate::state::{Banner, Dialog};
use switchyard_database::ReplayOutcome;
use switchyard_picture::library;
use switchyard_picture::text::Text;
use yew::Context;

impl App {
    /*>>on_database_request*/ pub(super) fn change_database(&mut self, cx: &Context<Self>, request: Request) {
        let ui = self.ui_mut();
        // The dialog would cover the banner.
        ui.dialog = Dialog::None;
        ui.banner = None;
        match request {
            Request::Show(database) => {
                ui.database = Some(database);
                ui.dialog = Dialog::Database;
            }
            Request::Refuse(name, error) => {
                ui.banner = Some(Banner::error(
                    ui.lang.fill(Text::FileFailed, &[&name]),
                    error.describe(ui.lang, &name),
                ));
            }
            Request::Run(run_id) => self.start_stored(cx, run_id),
        }
    }

    /// Starts the scenario of the stored run `run_id`, and reports whether it reproduces the stored
    /// fingerprint.
    /*>>start_stored_run*/ fn start_stored(&mut self, cx: &Context<Self>, run_id: i64) {
        let (lang, Some(database)) = (self.ui.lang, self.ui.database.clone()) else { return };
        let Some(run) = database.contents.runs.get(&run_id) else { return };
        let name = lang.fill(Text::DatabaseRun, &[&run_id.to_string(), &database.name]);
        let scenario = library::parse(&run.scenario);
        let replay =
            scenario.as_ref().map_or(ReplayOutcome::Untried, |scenario| run.replay(scenario));
        if !self.begin_scenario(scenario, &name) {
            return;
        }
        let version = truncate(&run.version);
        let stored_fingerprint = truncate(&run.fingerprint);
        self.ui_mut().banner = Some(match replay {
            ReplayOutcome::Same => {
                return self.show_note(cx, lang.fill(Text::DatabaseSame, &[&name]));
            }
            ReplayOutcome::Other(actual_fingerprint) => Banner::error(
                lang.translate(Text::DatabaseOther).to_owned(),
                lang.fill(
                    Text::DatabaseFingerprints,
                    &[&version, &stored_fingerprint, &actual_fingerprint.to_string()],
                ),
            ),
            ReplayOutcome::Untried => Banner::notice(
                lang.fill(Text::Opened, &[&name]),
                lang.fill(Text::DatabaseUntried, &[&version]),
            ),
        });
    }
}
