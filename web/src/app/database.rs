//! Handling of requests about a database.

use super::App;
use crate::dialogs::database::truncate;
use crate::state::database::Request;
use crate::state::{Banner, Dialog};
use switchyard_database::ReplayOutcome;
use switchyard_picture::library;
use switchyard_picture::text::Text;
use yew::Context;

impl App {
    pub(super) fn change_database(&mut self, cx: &Context<Self>, request: Request) {
        let ui = self.ui_mut();
        // A banner would lie under the sheet.
        ui.dialog = Dialog::None;
        ui.banner = None;
        match request {
            Request::Show(opened) => {
                ui.database = Some(opened);
                ui.dialog = Dialog::Database;
            }
            Request::Refuse(name, refusal) => {
                ui.banner =
                    Some(Banner::error(ui.lang.fill(Text::FileFailed, &[&name]), refusal.describe(ui.lang, &name)));
            }
            Request::Run(number) => self.start_stored(cx, number),
        }
    }

    /// Begins a kept run's scenario, and says whether it takes the course that was kept.
    fn start_stored(&mut self, cx: &Context<Self>, number: i64) {
        let (lang, Some(opened)) = (self.ui.lang, self.ui.database.clone()) else { return };
        let Some(run) = opened.contents.runs.get(&number) else { return };
        let name = lang.fill(Text::DatabaseRun, &[&number.to_string(), &opened.name]);
        let scenario = library::parse(&run.scenario);
        let replay = scenario.as_ref().map_or(ReplayOutcome::Untried, |scenario| run.replay(scenario));
        if !self.begin_scenario(scenario, &name) {
            return;
        }
        let version = truncate(&run.version);
        let kept = truncate(&run.fingerprint);
        self.ui_mut().banner = Some(match replay {
            ReplayOutcome::Same => return self.show_note(cx, lang.fill(Text::DatabaseSame, &[&name])),
            ReplayOutcome::Other(here) => Banner::error(
                lang.translate(Text::DatabaseOther).to_owned(),
                lang.fill(Text::DatabaseFingerprints, &[&version, &kept, &here.to_string()]),
            ),
            ReplayOutcome::Untried => {
                Banner::notice(lang.fill(Text::Opened, &[&name]), lang.fill(Text::DatabaseUntried, &[&version]))
            }
        });
    }
}
