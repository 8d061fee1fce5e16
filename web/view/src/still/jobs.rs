//! The Gantt chart of a table of jobs as a textbook prints it: the policy's name, a strip for each
//! CPU with the times at which its bars begin and end, and the times of each job.

use super::text_fit::wrap;
use crate::chart::strip::{Strip, StripSize, job_colour};
use crate::drawing::draw_label;
use crate::frame::Frame;
use crate::numbers::format_mean;
use crate::text::{Lang, Text};
use switchyard_api::clock::Time;
use switchyard_api::jobs::table::format_micros;
use switchyard_api::jobs::{FeedbackLevel, JOBS_MAX, JobSet, Schedule, SchedulingMethod, Settings};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

const MARGIN: f64 = 24.0;
const HEADING_SIZE: f64 = 22.0;
/// The size of the results, which must be legible on a slide.
const FONT_SIZE: f64 = 17.0;
const ROW_HEIGHT: f64 = 28.0;

/// A run that schedules a table of jobs under one method, and has no inputs.
pub struct TableOfJobs {
    set: JobSet,
    method: SchedulingMethod,
}

impl TableOfJobs {
    /// Returns the table that the run of `frame` schedules, if there is one.
    pub fn from_frame(frame: &Frame) -> Option<Self> {
        let session = frame.session();
        // Reading a table copies its tasks, of which another scenario may have a million.
        let count: usize = session.model().sources().map(|source| source.tasks.len()).sum();
        if !(1..=JOBS_MAX).contains(&count) || !session.inputs().is_empty() {
            return None;
        }

        // The knob describes its change in the summary, which a table's run does not have.
        let mut scenario = session.scenario().clone();
        if JobSet::is_table_run(&scenario) {
            scenario.summary.clear();
        }
        let (set, method) = JobSet::from_scenario(&scenario, Settings::default())?;
        Some(Self { set, method })
    }

    /// Returns the method and its quantum for the name of a file, such as `rr-3`.
    pub fn file_key(&self) -> String {
        match self.quantum() {
            Some(quantum) => format!("{}-{quantum}", self.method.key()),
            None => self.method.key().to_owned(),
        }
    }

    /// Returns the name of the method, with the settings that shape its chart.
    pub(super) fn title(&self, lang: Lang) -> String {
        let settings = &self.set.settings;
        let mut parts = vec![self.method.name(lang).to_owned()];
        if let Some(quantum) = self.quantum() {
            parts.push(lang.translate_with(Text::JobsQuantumOf, &[&quantum]));
        }
        if matches!(self.method, SchedulingMethod::Feedback | SchedulingMethod::Multilevel) {
            let levels = FeedbackLevel::format_all(&settings.levels);
            parts.push(lang.translate_with(Text::JobsLevelsOf, &[&levels]));
        }
        if settings.next_burst {
            parts.push(lang.translate(Text::JobsByNextBurst).to_owned());
        }

        let switch = settings.context_switch;
        for (name, value) in [
            (Text::JobsContextSwitch, (!switch.is_zero()).then(|| format_micros(switch.0))),
            (Text::JobsCpus, (settings.cpus > 1).then(|| settings.cpus.to_string())),
            (Text::JobsMemoryLimit, settings.memory_limit.map(|limit| limit.to_string())),
        ] {
            if let Some(value) = value {
                parts.push(
                    lang.translate_with(Text::LabelAndValue, &[lang.translate(name), &value]),
                );
            }
        }
        parts.join(" · ")
    }

    fn quantum(&self) -> Option<String> {
        let settings = &self.set.settings;
        let has_turns = self.method == SchedulingMethod::RoundRobin || settings.equals_take_turns;
        has_turns.then(|| format_micros(settings.quantum.0))
    }
}

/// Draws the chart up to the time of `frame`, and returns its height. Draws nothing and returns
/// `None` unless the run is a table of jobs that has a schedule.
pub fn draw(svg: &mut SvgBuilder, frame: &Frame, lang: Lang, width: f64) -> Option<f64> {
    let table = TableOfJobs::from_frame(frame)?;
    let set = &table.set;
    let solution = set.solve(table.method).ok()??;
    let now = frame.view.now;
    let inner_width = width - 2.0 * MARGIN;

    let mut y = 12.0;
    // Bold letters are up to a tenth wider than the plain ones that `wrap` measures.
    for line in wrap(&table.title(lang), 1.1 * HEADING_SIZE, inner_width, 3) {
        y += 30.0;
        svg.text(MARGIN, y, TextStyle::new(HEADING_SIZE, Colour::Text).bold(), &line);
    }

    // The axis spans the whole schedule, so that it stands still in a clip.
    let span = (set.first_arrival(), solution.schedule.end());
    let names: Vec<_> = set.jobs.iter().map(|job| job.name.clone()).collect();
    y += 18.0;
    for bars in &solution.bars_by_cpu() {
        let strip = Strip { bars, names: &names, span, now, size: StripSize::SLIDE };
        strip.draw(svg, (MARGIN, y), inner_width);
        y += strip.size.height() + 2.0;
    }

    let first_row = Area::new(MARGIN, y, inner_width, ROW_HEIGHT);
    Some(draw_results(svg, set, &solution.schedule, now, lang, first_row))
}

/// Draws a row for each job, with its results once it has ended, and then their averages. Returns
/// the y below the last row.
fn draw_results(
    svg: &mut SvgBuilder,
    set: &JobSet,
    schedule: &Schedule,
    now: Time,
    lang: Lang,
    mut row: Area,
) -> f64 {
    let plain = TextStyle::new(FONT_SIZE, Colour::Text);
    let headings = [
        Text::JobsJob,
        Text::JobsArrival,
        Text::JobsBurst,
        Text::JobsEnd,
        Text::JobsTurnaround,
        Text::JobsWaiting,
    ];
    draw_row(svg, row, plain.bold(), &headings.map(|text| lang.translate(text).to_owned()));

    for (index, (job, times)) in set.jobs.iter().zip(&schedule.times).enumerate() {
        let mut cells = vec![job.name.clone()];
        cells.extend([job.arrival.0, job.burst.0].map(format_micros));
        if times.end <= now {
            cells.extend([times.end.0, times.turnaround.0, times.waiting.0].map(format_micros));
        }
        row.y += ROW_HEIGHT;
        let swatch = Area::centred_at((row.x + 7.0, row.middle().1), 14.0, 14.0);
        svg.rect(swatch, 3.0, Style::fill(job_colour(index)));
        draw_row(svg, row, plain, &cells);
    }

    let mut cells = vec![String::new(); 4];
    lang.translate(Text::JobsAverage).clone_into(&mut cells[0]);
    if schedule.end() <= now {
        let means = [schedule.mean(|job| job.turnaround), schedule.mean(|job| job.waiting)];
        cells.extend(means.map(format_mean));
    }
    row.y += ROW_HEIGHT;
    draw_row(svg, row, plain.bold(), &cells);
    row.bottom()
}

/// Draws a name, which leaves space for a swatch, and up to five numbers above a rule.
fn draw_row(svg: &mut SvgBuilder, row: Area, style: TextStyle, cells: &[String]) {
    let y = row.middle().1 + 0.35 * FONT_SIZE;
    let (name, numbers) = row.split_left(row.width / 4.0, 0.0);
    draw_label(svg, (name.x + 22.0, y), style, name.width - 22.0, &cells[0]);
    for (index, text) in cells[1..].iter().enumerate().filter(|(_, text)| !text.is_empty()) {
        let cell = numbers.cell(index, [5, 1], 4.0);
        draw_label(svg, (cell.right(), y), style.right_aligned(), cell.width, text);
    }
    svg.line([row.x, row.bottom(), row.right(), row.bottom()], Style::line(Colour::Line, 1.0));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use crate::still::{self, FigureKind, FigureOptions};
    use switchyard_api::clock::Duration;
    use switchyard_api::jobs::table::{parse_jobs_with_io, split_pasted_rows};

    /// Returns the texts that the figure of four jobs shows, with a `|` on both sides of each.
    fn texts(method: SchedulingMethod, kind: FigureKind, at: Time) -> String {
        let rows = split_pasted_rows("Editor 0 7\nCompiler 1 4\nBackup 3 9\nShell 6 2");
        let (parsed, io) = parse_jobs_with_io(&rows);
        let jobs = parsed.jobs.into_iter().map(|(_, job)| job).collect();
        let rules = Settings { quantum: Duration::from_secs(3), ..Default::default() };
        let set = JobSet { jobs, io, settings: rules };

        let mut player = Player::new(set.scenario(method)).unwrap();
        let svg = still::draw(&mut player, at, &FigureOptions { kind, ..Default::default() });
        let texts = svg.split("</text>").map(|part| part.rsplit('>').next().unwrap());
        format!("|{}", texts.collect::<Vec<_>>().join("|"))
    }

    #[test]
    fn the_chart_names_the_policy_and_every_bar_and_time() {
        let texts = texts(SchedulingMethod::RoundRobin, FigureKind::Gantt, Time::NEVER);
        for expected in [
            "|Round robin (RR) · quantum 3|",
            "|Editor|Compiler|Backup|Editor|Shell|Compiler|Backup|Editor|Backup|",
            "|0|3|6|9|12|14|15|18|19|22|",
            "|Editor|0|7|19|19|12|Compiler|1|4|15|14|10|Backup|3|9|22|19|10|Shell|6|2|14|8|6|",
            "|Average|15|9.5|",
        ] {
            assert!(texts.contains(expected), "{expected} is not in {texts}");
        }
    }

    #[test]
    fn the_chart_shows_nothing_after_its_time() {
        let texts = texts(SchedulingMethod::Srtf, FigureKind::Gantt, Time(5_500_000));
        assert!(texts.contains("|0|1|5|Job|"), "{texts}");
        assert!(
            texts.contains("|Editor|0|7|Compiler|1|4|5|4|0|Backup|3|9|Shell|6|2|Average|Short")
        );
    }

    #[test]
    fn every_figure_names_the_policy_and_no_other() {
        for kind in FigureKind::ALL {
            let texts = texts(SchedulingMethod::Srtf, kind, Time::NEVER);
            assert!(texts.contains("|Shortest remaining time first (SRTF) · "), "{texts}");
            assert!(!texts.contains("Round robin"), "{texts}");
        }
    }

    #[test]
    fn the_picture_gives_every_completion_its_time() {
        let texts = texts(SchedulingMethod::RoundRobin, FigureKind::TopicPicture, Time::NEVER);
        for label in ["|✓ 19 s|", "|✓ done at 15 s|", "|✓ 22 s|", "|✓ done at 14 s|"] {
            assert!(texts.contains(label), "{label} is not in {texts}");
        }
    }
}
