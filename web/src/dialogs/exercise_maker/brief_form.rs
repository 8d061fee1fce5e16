//! The form fields of a design brief: its goals, the settings that may change, and the budget.

use super::brief::BriefDraft;
use super::draft::ExerciseDraft;
use super::form::{edit_callback, text_callback};
use super::{Edit, ExerciseMaker, Msg};
use crate::widgets::draft_input::DraftInput;
use crate::widgets::form::named_checkbox;
use crate::widgets::setting::{self, SettingControl};
use switchyard_api::exercise::{DesignBrief, Test};
use switchyard_view::builder::brief::{
    entered_number, goal_label, goal_limit, offered_change, offered_goals, range_ends,
    set_goal_limit,
};
use switchyard_view::builder::{Change, Refusal, Setting, TieredSystem};
use switchyard_view::text::Text;
use yew::{Context, Html, html};

/// The fields of a brief about `system`.
pub struct BriefForm<'a> {
    pub cx: &'a Context<ExerciseMaker>,
    pub brief: &'a BriefDraft,
    pub system: &'a TieredSystem,
    pub refusal: Option<&'a Refusal>,
}

/// A number in the form, by the index of its goal or change in the draft.
#[derive(Clone, Copy)]
enum Number {
    GoalLimit(usize),
    RangeMin(usize),
    RangeMax(usize),
}

impl BriefForm<'_> {
    pub fn render(&self) -> Html {
        let scene = self.cx.props();
        let cores = DesignBrief::cores(self.system.scenario()).to_string();
        let budget = self.brief.budget.map(|budget| budget.to_string()).unwrap_or_default();
        let on_budget = text_callback(
            self.cx,
            edit_brief(|brief, text: String| brief.budget = text.parse().ok()),
        );
        html! {
            <>
                { setting::styles() }
                <fieldset>
                    <legend>{ scene.translate(Text::MakeGoals) }</legend>
                    { for offered_goals(self.system).into_iter().map(|goal| self.goal_row(goal)) }
                </fieldset>
                <fieldset>
                    <legend>{ scene.translate(Text::MakeChanges) }</legend>
                    { for (0..self.system.tiers.len()).map(|tier| self.tier(tier)) }
                </fieldset>
                <label class="tick">{ scene.translate_with(Text::MakeBudget, &[&cores]) }
                    <DraftInput value={budget}><input type="number" min="0" step="any" data-testid="make-budget" onchange={on_budget} /></DraftInput></label>
            </>
        }
    }

    fn goal_row(&self, offered: Test) -> Html {
        let index = self.brief.goals.iter().position(|goal| goal.metric == offered.metric);
        let goal = index.map_or(&offered, |index| &self.brief.goals[index]);
        let label = goal_label(goal, self.cx.props().ui.lang);
        let id = format!("make-goal-{}", goal.metric);
        let limit = index.zip(goal_limit(goal)).map(|(index, limit)| {
            self.field(&limit, &label, Text::MakeLimit, Number::GoalLimit(index))
        });
        let toggle = edit_brief(move |brief, is_chosen: bool| {
            brief.goals.retain(|goal| goal.metric != offered.metric);
            if is_chosen {
                brief.goals.push(offered.clone());
            }
        });
        row(named_checkbox(&label, id, index.is_some(), edit_callback(self.cx, toggle)), limit)
    }

    /// Renders the settings of a tier, folded below its name and the labels of the allowed ones.
    fn tier(&self, tier: usize) -> Html {
        let settings = self.system.tier_settings(tier, self.cx.props().ui.lang);
        let allowed = settings.iter().filter(|setting| self.change_index(setting).is_some());
        let labels: Vec<_> = allowed.map(|setting| setting.label.as_str()).collect();
        html! {
            <details class="maker-tier" name="maker-tier">
                <summary data-testid={format!("make-tier-{tier}")}><b>{ &self.system.tiers[tier].name }</b>{ labels.join(" · ") }</summary>
                <div class="maker-actions">{ for settings.iter().filter_map(|setting| self.change_row(setting)) }</div>
            </details>
        }
    }

    fn change_index(&self, setting: &Setting) -> Option<usize> {
        self.brief.changes.iter().position(|change| change.path == setting.path)
    }

    fn change_row(&self, setting: &Setting) -> Option<Html> {
        let offered = offered_change(setting, self.cx.props().ui.lang)?;
        let index = self.change_index(setting);
        let label = &setting.label;
        let range = index.and_then(|index| {
            let [min, max] = range_ends(setting, &self.brief.changes[index])?;
            let from = self.field(&min, label, Text::MakeFrom, Number::RangeMin(index));
            let to = self.field(&max, label, Text::MakeTo, Number::RangeMax(index));
            Some(html! { <>{ from }{ to }</> })
        });
        let toggle = edit_brief(move |brief, is_allowed| brief.set_allowed(&offered, is_allowed));
        let id = format!("may-{}", setting.path);
        Some(row(named_checkbox(label, id, index.is_some(), edit_callback(self.cx, toggle)), range))
    }

    /// Renders the field of `number`, which belongs to the goal or setting called `subject`.
    fn field(&self, setting: &Setting, subject: &str, label: Text, number: Number) -> Html {
        let lang = self.cx.props().ui.lang;
        let emit = &self.cx.link().callback(move |entry: Result<Change, Refusal>| match entry {
            Ok(change) => Msg::Edit(Edit(Box::new(move |draft| _ = number.set(draft, &change)))),
            Err(refusal) => Msg::Refuse(refusal),
        });
        let name = &lang.translate_with(Text::SettingLabelled, &[subject, lang.translate(label)]);
        let control =
            SettingControl { setting, lang, name, refusal: self.refusal, emit, prepare: None }
                .render();
        html! { <><span class="soft">{ lang.translate(label) }</span>{ control }</> }
    }
}

impl Number {
    /// Writes the entered value into the draft, unless the number's row no longer exists.
    fn set(self, draft: &mut ExerciseDraft, entry: &Change) -> Option<()> {
        let brief = draft.brief.as_mut()?;
        let value = entered_number(entry)?;
        match self {
            Self::GoalLimit(index) => set_goal_limit(brief.goals.get_mut(index)?, value),
            Self::RangeMin(index) => {
                let range = brief.changes.get_mut(index)?.range.as_mut()?;
                range.min = Some(value);
                range.max = Some(range.max?.max(value));
            }
            Self::RangeMax(index) => {
                let range = brief.changes.get_mut(index)?.range.as_mut()?;
                range.min = Some(range.min?.min(value));
                range.max = Some(value);
            }
        }
        Some(())
    }
}

fn row(checkbox: Html, fields: Option<Html>) -> Html {
    html! { <div class="maker-row">{ checkbox }{ fields }</div> }
}

/// Returns an edit of the draft that applies `edit` to its brief, if it still has one.
fn edit_brief<T>(
    edit: impl Fn(&mut BriefDraft, T) + Clone,
) -> impl Fn(&mut ExerciseDraft, T) + Clone {
    move |draft, value| {
        if let Some(brief) = &mut draft.brief {
            edit(brief, value);
        }
    }
}
