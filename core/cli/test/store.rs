//! Writes the files of a test run to `store/WORKLOAD/TIMESTAMP`, the same layout as Maelstrom's.

use crate::{output, wall_clock};
use anyhow::{Context as _, Result};
use std::path::{Path, PathBuf};
use std::{fs, io};
use switchyard_diagram::{JudgedRecording, Options, Theme, View};
use switchyard_history::workload::{history_edn, history_txt, results_edn};
use switchyard_laboratory::{workbench::FailureReason, workbench::Run, workbench::Verdict};

pub struct RunFolder {
    store: PathBuf,
    /// The path of the run's folder, relative to `store`.
    name: PathBuf,
}

impl RunFolder {
    /// Creates a folder for a new run and points the `current` symbolic link at it.
    pub fn create(store: &Path, workload: &str) -> Result<Self> {
        let stamp = timestamp(wall_clock::seconds_since_1970());
        let error_context = || format!("{} cannot be written", store.display());
        fs::create_dir_all(store.join(workload)).with_context(error_context)?;
        let mut name = Path::new(workload).join(&stamp);
        for number in 2.. {
            match fs::create_dir(store.join(&name)) {
                Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
                    name.set_file_name(format!("{stamp}-{number}"))
                }
                created => {
                    created.with_context(error_context)?;
                    break;
                }
            }
        }
        let folder = Self { store: store.to_owned(), name };
        fs::create_dir(folder.logs_path()).with_context(error_context)?;
        folder.link("current");
        Ok(folder)
    }

    pub fn path(&self) -> PathBuf {
        self.store.join(&self.name)
    }

    pub fn logs_path(&self) -> PathBuf {
        self.path().join("node-logs")
    }

    /// Writes all files except the node logs, and points the `latest` symbolic link at this folder.
    /// `verdict` is `None` for an aborted run.
    pub fn save(
        &self,
        run: &Run,
        verdict: Option<(&Verdict, Option<&FailureReason>)>,
        console: &str,
    ) -> Result<()> {
        let write = |name: &str, text: &str| output::write(Some(&self.path().join(name)), text);
        let reason = verdict.and_then(|(_, reason)| reason);
        verdict
            .map_or(Ok(()), |(verdict, _)| write("results.edn", &results_edn(&verdict.results)))?;
        write("history.edn", &history_edn(&run.history))?;
        write("history.txt", &history_txt(&run.history))?;
        write("script.json", &run.script.to_json())?;
        write("jepsen.log", console)?;
        write("recording.json", &run.recording(reason).to_json())?;
        // The diagram gets 120 pixels per node.
        let width = (120 * run.test.nodes.len() as u32).clamp(960, 2_400);
        let options =
            Options { view: View::Messages, theme: Theme::Light, width, ..Options::default() };
        // A `JudgedRecording` is a drawable recording with an optional consistency verdict. If a
        // broadcast value was lost, the diagram shows only how that value spread.
        write(
            "messages.svg",
            &JudgedRecording::new(run.lost_value_recording(reason), None)?.draw(&options).svg,
        )?;
        self.link("latest");
        Ok(())
    }

    /// Points the symbolic link `name` at this folder. Errors are ignored: the file system may not
    /// support links, another test may be setting the same link, and the results do not depend on
    /// it.
    fn link(&self, name: &str) {
        let link = self.store.join(name);
        if link.is_symlink() {
            let _ = fs::remove_file(&link);
        }
        let _ = std::os::unix::fs::symlink(&self.name, link);
    }
}

/// Formats a Unix time as a UTC timestamp such as `20270115T080000Z`.
fn timestamp(seconds: u64) -> String {
    let (year, month, day, hour, minute, second) = datealgo::secs_to_datetime(seconds as i64);
    format!("{year}{month:02}{day:02}T{hour:02}{minute:02}{second:02}Z")
}

#[cfg(test)]
mod tests {
    #[test]
    fn timestamp_handles_leap_years() {
        assert_eq!(
            [1_709_251_199, 1_800_000_000].map(super::timestamp),
            ["20240229T235959Z", "20270115T080000Z"]
        );
    }
}
