//! The table of a race as a file, which the background worker writes.

use serde::{Deserialize, Serialize};
use std::error::Error;
use switchyard_api::export::document::ReportProvenance;
use switchyard_api::export::race_report::{RaceFormat, RaceReport, RaceResults};
use switchyard_api::link::RunLink;
use switchyard_api::race::{self, Curves, Goals, Race};
use switchyard_api::scenario::model::Model;

/// A request for the file that `switchyard race` writes for a link.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TableRequest {
    /// The link to the race, or to a comparison of protocols. The file names it as its source.
    pub link: String,
    /// The results of a load sweep of these lanes, if they are wanted instead of the race's table.
    pub curves: Option<Curves>,
    /// The format of the file.
    pub format: RaceFormat,
}

impl TableRequest {
    /// Returns the file. Without curves, the race is first run to its end.
    ///
    /// # Errors
    /// Returns an error if the link has no valid race, or if a lane fails.
    pub fn render(self) -> Result<String, String> {
        self.write().map_err(|error| error.to_string())
    }

    fn write(self) -> Result<String, Box<dyn Error>> {
        let link = RunLink::decode(&self.link)?;
        let scenario = link.to_scenario();
        let settings = if link.lanes.is_empty() {
            race::settings_from_protocols(&scenario)
        } else {
            race::settings_from_link(&link.lanes, &link.lane_sets)
        };

        let lanes = race::lanes(&scenario, &settings)?;
        let variants: Vec<_> = lanes.iter().map(|lane| (&lane.setting, &lane.scenario)).collect();
        let notes = race::lane_notes(&[], &variants);
        // The page names its lanes by letters, which mean nothing in a file.
        let names = lanes.into_iter().map(|lane| lane.setting.name).collect();

        let results = match self.curves {
            Some(curves) => RaceResults::Curves(Curves { lanes: names, ..curves }),
            None => {
                let race = Race::from_config(&scenario, &settings, 1)?;
                let goals = Goals::new(&scenario);
                RaceResults::Table(race::run_for_report(race, &[], &goals, false, &|_| ())?)
            }
        };

        let made_by = ReportProvenance::new(&self.link, Vec::new(), Some(&Model::new(&scenario)));
        let footer = made_by.footer_line(&self.link);
        let report = RaceReport {
            scenario: &scenario,
            results,
            notes: &notes,
            made_by: &made_by,
            footer: &footer,
        };
        let mut file = Vec::new();
        report.write(self.format, &mut file)?;
        Ok(String::from_utf8(file)?)
    }
}
