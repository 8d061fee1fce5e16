//! A setting: one value of a scenario with its label and control, and the reading of what a user
//! enters for it.

use crate::numbers::format_trimmed;
use crate::text::{Lang, Text};
use switchyard_api::clock::Duration;
use switchyard_api::quantity::parse_rate;

/// One value of a scenario, as a control shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct Setting {
    /// The path in the scenario, such as `nodes.0.count`, which identifies the setting.
    pub path: String,
    pub label: String,
    /// The text of a field with its unit, the key of a choice, or `true` or `false`. The text is
    /// empty if the value is unset.
    pub value: String,
    pub control: Control,
    pub(super) unit: Unit,
    /// Whether an empty field unsets the value.
    pub(super) is_optional: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Control {
    /// A number between a decrement and an increment button.
    Stepper {
        min: f64,
        max: f64,
    },
    Field,
    Switch,
    Select(Vec<Choice>),
}

/// An option of a [`Control::Select`].
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub key: String,
    pub name: String,
    pub yaml: String,
}

/// An override of the value at a path of the scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct Change {
    pub path: String,
    pub yaml: String,
}

/// The reason why an edit was not made.
#[derive(Clone, Debug, PartialEq)]
pub struct Refusal {
    /// The path of the edited setting, or an empty string if the edit has no setting.
    pub path: String,
    pub message: String,
}

/// The conversion between the text of a field and the value in the scenario.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Unit {
    Integer,
    Number,
    /// A number of retries, which the scenario stores as attempts.
    Retries,
    /// A duration, with the unit of a bare number that is typed into an empty field.
    Time(&'static str),
    Rate,
    /// A percentage, which the scenario stores as a fraction.
    Percent,
    /// Values that are separated by commas.
    List,
    Word,
    /// Any number with or without a unit, for a setting whose value the scenario leaves out.
    Unknown,
}

impl Setting {
    /// Creates a required setting whose value the scenario writes as `stored`.
    pub(super) fn new(path: &str, label: &str, stored: &str, control: Control, unit: Unit) -> Self {
        Self {
            path: path.to_owned(),
            label: label.to_owned(),
            value: unit.format(stored),
            control,
            unit,
            is_optional: false,
        }
    }

    /// Returns the value for reading, such as "20 ms", "none" or "Round robin".
    pub fn text(&self, lang: Lang) -> String {
        let text = match &self.control {
            Control::Select(choices) => {
                let chosen = choices.iter().find(|choice| choice.key == self.value);
                chosen.map_or(&self.value, |choice| &choice.name).as_str()
            }
            Control::Switch if self.value == "true" => lang.translate(Text::AutoscaleOn),
            Control::Switch => lang.translate(Text::AutoscaleOff),
            _ if self.value.is_empty() => lang.translate(Text::SettingNone),
            _ => &self.value,
        };
        text.to_owned()
    }

    /// Returns the text of the empty field, which names the unit that a bare number gets.
    pub fn placeholder(&self, lang: Lang) -> String {
        match self.unit {
            _ if !self.is_optional => String::new(),
            Unit::Time(unit) if self.value.is_empty() => {
                lang.translate_with(Text::SettingNoneWithUnit, &[unit])
            }
            _ => lang.translate(Text::SettingNone).to_owned(),
        }
    }

    /// Returns the change for `entered`, which has the form of [`Self::value`]. A bare number takes
    /// the unit that the field shows.
    ///
    /// # Errors
    /// Returns what the control expects if `entered` is something else.
    pub fn change(&self, entered: &str, lang: Lang) -> Result<Change, Refusal> {
        let yaml = self.read(entered.trim(), lang);
        let yaml = yaml.map_err(|message| Refusal { path: self.path.clone(), message })?;
        let path = match self.path.rsplit_once('.') {
            // A choice for one policy of a list replaces the whole list.
            Some((list, index)) if index.parse::<usize>().is_ok() => list,
            // Keys cannot exist without their count.
            Some((keys, "count")) if yaml == "null" => keys,
            _ => &self.path,
        };
        Ok(Change { path: path.to_owned(), yaml })
    }

    fn read(&self, text: &str, lang: Lang) -> Result<String, String> {
        let expected = |hint: Text| lang.translate(hint).to_owned();
        let is_none = text.is_empty() || text == lang.translate(Text::SettingNone);
        match (&self.control, self.unit) {
            (Control::Select(choices), _) => {
                let chosen = choices.iter().find(|choice| choice.key == text);
                Ok(chosen.ok_or_else(|| expected(Text::SettingExpectsChoice))?.yaml.clone())
            }
            (Control::Switch, _) => Ok((text == "true").to_string()),
            _ if is_none && self.is_optional => Ok("null".to_owned()),
            (_, Unit::Word) if text.is_empty() => Err(expected(Text::SettingExpectsName)),
            (_, Unit::Word) => Ok(quoted(text)),
            (_, Unit::Unknown) => Ok(to_yaml_scalar(text)),
            (_, Unit::List) if is_none => Ok("[]".to_owned()),
            (_, Unit::List) => {
                let entries = text.split([',', '，']);
                let entries = entries.map(|entry| to_yaml_scalar(&with_unit(entry, &self.value)));
                Ok(format!("[{}]", entries.collect::<Vec<_>>().join(", ")))
            }
            (_, Unit::Time(unit)) => {
                let shown = if self.value.is_empty() { unit } else { &self.value };
                let time = with_unit(text, shown).parse::<Duration>();
                Ok(time.map_err(|_| expected(Text::SettingExpectsTime))?.to_string())
            }
            _ => Ok(self.read_number(text, lang)?.to_string()),
        }
    }

    fn read_number(&self, text: &str, lang: Lang) -> Result<f64, String> {
        let (number, hint) = match self.unit {
            Unit::Integer | Unit::Retries => {
                let number = without_separators(text).parse::<f64>().ok();
                (number.filter(|number| number.fract() == 0.0), Text::SettingExpectsInteger)
            }
            Unit::Rate => (parse_rate(&text.replace(' ', "")), Text::SettingExpectsRate),
            Unit::Percent => {
                (text.trim_end_matches(['%', ' ']).parse().ok(), Text::SettingExpectsNumber)
            }
            _ => (text.parse().ok(), Text::SettingExpectsNumber),
        };
        let number = number.filter(|it| it.is_finite()).ok_or_else(|| lang.translate(hint))?;
        let (min, max) = match (&self.control, self.unit) {
            (Control::Stepper { min, max }, _) => (*min, *max),
            (_, Unit::Percent) => (0.0, 100.0),
            _ => (f64::MIN, f64::MAX),
        };
        match self.unit {
            _ if number < min => Err(lang.translate_with(Text::SettingTooLow, &[&min.to_string()])),
            _ if number > max => {
                Err(lang.translate_with(Text::SettingTooHigh, &[&max.to_string()]))
            }
            Unit::Retries => Ok(number + 1.0),
            Unit::Percent => Ok(number / 100.0),
            _ => Ok(number),
        }
    }
}

impl Choice {
    pub(super) fn new(key: &str, name: &str, yaml: String) -> Self {
        Self { key: key.to_owned(), name: name.to_owned(), yaml }
    }
}

impl Unit {
    fn format(self, stored: &str) -> String {
        match (self, stored.parse::<f64>()) {
            (Self::Retries, Ok(attempts)) => (attempts - 1.0).to_string(),
            (Self::Percent, Ok(share)) => format!("{} %", format_trimmed(share * 100.0, 4)),
            (Self::Rate, Ok(rate)) => format!("{} /s", format_trimmed(rate, 6)),
            (Self::Time(_), _) if !stored.is_empty() => {
                let (number, unit) = split_unit(stored);
                format!("{number} {}", unit.replace('u', "µ"))
            }
            _ => stored.to_owned(),
        }
    }
}

/// Returns `typed`, followed by the unit of `shown` if `typed` is a bare number.
pub fn with_unit(typed: &str, shown: &str) -> String {
    let typed = typed.trim();
    let unit = if typed.parse::<f64>().is_ok() { split_unit(shown).1 } else { "" };
    format!("{typed}{unit}")
}

/// Returns `text` as one YAML scalar, whatever it contains. Empty text is `null`.
pub(super) fn to_yaml_scalar(text: &str) -> String {
    match text.trim() {
        "" => "null".to_owned(),
        number if number.parse::<f64>().is_ok_and(f64::is_finite) => number.to_owned(),
        text => quoted(text),
    }
}

pub(super) fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

fn split_unit(text: &str) -> (&str, &str) {
    text.split_at(text.trim_end_matches(char::is_alphabetic).len())
}

/// Removes the commas of a number such as 8,500. A decimal comma stays, so that it is refused.
fn without_separators(text: &str) -> String {
    let is_grouped = text.split(',').skip(1).all(|group| group.len() == 3);
    if is_grouped { text.replace(',', "") } else { text.to_owned() }
}
