//! The CPU and I/O bursts of one row in an imported table of jobs, and the unit of those that are
//! bare numbers.

use super::{EXPECTED_TIME, Row, is_placeholder};
use crate::table::devices::parse_burst_list;
use crate::table::number::NumberError;
use crate::table::units::{attach_units, split_unit};
use switchyard_scenario::{Bursts, ScenarioError};
use switchyard_text::{Phrase, message, phrase};

/// The unit, in seconds, of the first number in a burst such as `1:30`.
const MINUTE: f64 = 60.0;

/// The bursts of a row, and how their units were found.
pub(in crate::table) struct RowBursts {
    pub bursts: Bursts,
    pub units: BurstUnits,
}

/// The units of a row's bursts, each in seconds.
pub(in crate::table) struct BurstUnits {
    /// The units that cells or headings name.
    pub written: Vec<f64>,
    /// Whether a burst above 0 has no unit.
    pub has_bare_number: bool,
    /// The unit of the first CPU burst, if no burst names another. Bare numbers take it.
    pub inherited_unit: Option<f64>,
}

/// One burst as it is written.
struct BurstText<'a> {
    text: &'a str,
    heading_unit: Option<f64>,
    is_cpu: bool,
}

impl Row<'_> {
    /// Reads the bursts from their columns, or from a length such as `3 (2) 2`. Returns `None` for
    /// a plain length.
    pub fn bursts(&self) -> Result<Option<RowBursts>, ScenarioError> {
        if self.columns.bursts.is_empty() { self.listed_bursts() } else { self.column_bursts() }
    }

    fn listed_bursts(&self) -> Result<Option<RowBursts>, ScenarioError> {
        const EXPECTED: Phrase =
            phrase!("a list of bursts such as 3 (2) 2", "形如 3 (2) 2 的 CPU 与 I/O 时间序列");
        let cell = self.cell_text("length").filter(|cell| cell.contains(['(', '（']));
        let Some((cell, (index, column_unit))) = cell.zip(self.columns.position_of("length"))
        else {
            return Ok(None);
        };
        let list = attach_units(cell);
        let heading_unit = self.columns.has_unit(index).then_some(column_unit);
        let texts = list.split(['(', '（', ')', '）']).enumerate().filter_map(|(i, part)| {
            Some(BurstText {
                text: part.split_whitespace().last()?,
                heading_unit,
                is_cpu: i % 2 == 0,
            })
        });
        let units = self.burst_units(&texts.collect::<Vec<_>>());
        let unit = heading_unit.or(units.inherited_unit).unwrap_or(column_unit);
        let bursts = parse_burst_list(&list, |text| {
            self.conventions.number_format.parse_time(text, unit, MINUTE).ok()
        })
        .ok_or_else(|| self.number_error("length", cell, NumberError::NotANumber, EXPECTED))?;
        Ok(Some(RowBursts { bursts, units }))
    }

    fn column_bursts(&self) -> Result<Option<RowBursts>, ScenarioError> {
        let cells = self
            .columns
            .bursts
            .iter()
            .filter_map(|column| Some((column, self.record.get(column.index)?)));
        let cells = cells.filter(|(_, cell)| !is_placeholder(cell));
        let texts = cells.clone().map(|(column, text)| BurstText {
            text,
            heading_unit: column.unit,
            is_cpu: column.is_cpu(),
        });
        let units = self.burst_units(&texts.collect::<Vec<_>>());

        let mut bursts = Bursts::default();
        for (column, cell) in cells {
            let in_column = |error| ScenarioError { column: column.index as u32 + 1, ..error };
            let length = self.conventions.number_format.parse_time(
                cell,
                column.unit.or(units.inherited_unit).unwrap_or(1.0),
                MINUTE,
            );
            let length = length.map_err(|cause| {
                in_column(self.number_error("length", cell, cause, EXPECTED_TIME))
            })?;

            match &column.device {
                Some(device) => bursts.push_io(length, device),
                None => bursts.push_cpu(length),
            }
            if !bursts.is_alternating() {
                return Err(in_column(self.error(
                    "length",
                    message!(
                        "expected a CPU burst between two of I/O",
                        "两段 I/O 之间应有一段 CPU 时间"
                    ),
                )));
            }
        }
        Ok((bursts != Bursts::default()).then_some(RowBursts { bursts, units }))
    }

    fn burst_units(&self, bursts: &[BurstText]) -> BurstUnits {
        let unit =
            |burst: &BurstText| split_unit(burst.text).map(|(_, unit)| unit).or(burst.heading_unit);
        let is_positive = |text| {
            self.conventions.number_format.parse_number(text).is_ok_and(|number| number > 0.0)
        };
        let written: Vec<_> = bursts.iter().filter_map(unit).collect();
        // Only the first CPU burst passes its unit on, because `3 (500ms) 2` means 3 s and 2 s.
        let first = bursts.iter().find(|burst| burst.is_cpu).and_then(unit);
        BurstUnits {
            has_bare_number: bursts
                .iter()
                .any(|burst| burst.heading_unit.is_none() && is_positive(burst.text)),
            inherited_unit: first.filter(|first| written.iter().all(|unit| unit == first)),
            written,
        }
    }
}
