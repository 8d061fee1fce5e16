//! The settings that tell apart saved runs with the same title, such as several designs from one
//! template.

use crate::state::saved::SavedRun;
use switchyard_api::link::RunLink;
use switchyard_view::differences::SettingValues;

/// The maximum length of a link that is read. A longer one lists many tasks, and is slow to decode.
pub const LINK_LENGTH_MAX: usize = 8_000;

/// The settings of the runs whose links have been read, with each run's ID and title.
#[derive(Default)]
pub struct Namesakes(Vec<(String, String, SettingValues)>);

impl Namesakes {
    /// Reads the settings of `entry` from its `link`.
    pub fn add(&mut self, entry: &SavedRun, link: &str) {
        if link.len() <= LINK_LENGTH_MAX
            && let Ok(link) = RunLink::decode(link)
        {
            let values = SettingValues::new(&link.scenario);
            self.0.push((entry.id.clone(), entry.title.clone(), values));
        }
    }

    /// Returns the settings that tell `entry` from the other runs with its title.
    pub fn describe(&self, entry: &SavedRun) -> Vec<String> {
        let Some((.., settings)) = self.0.iter().find(|(id, ..)| *id == entry.id) else {
            return Vec::new();
        };
        let namesakes = self.0.iter().filter(|(_, title, _)| *title == entry.title);
        settings.describe_beside(&namesakes.map(|(.., values)| values).collect::<Vec<_>>())
    }
}
