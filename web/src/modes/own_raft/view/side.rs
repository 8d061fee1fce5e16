//! The task and the rules, and their place. In a wide window they share the right side with the
//! picture. In a narrow one they take the place of the code.

use super::divider::Divider;
use super::verdict::cited_rule;
use super::{Button, View, task};
use crate::modes::own_raft::{DIVIDER_KEY, RaftRequest, Tab};
use switchyard_own_raft::{Rule, RuleKind, Stage};
use switchyard_view::text::Text;
use yew::{Html, html};

impl View<'_> {
    /// Renders the part below the verdict, and the divider at its left.
    pub(super) fn side(&self) -> Html {
        if !self.is_wide {
            return self.picture();
        }

        let mut tabs = self.text_tabs();
        if self.state.playback().is_some() {
            tabs.push(self.tab_button("tab-run", self.translate(Text::OwnRaftRunTab), Tab::Code));
        }
        let stored = self.scene.ui.storage.get(DIVIDER_KEY).and_then(|text| text.parse().ok());
        let onmove = self.send.reform(RaftRequest::MoveDivider);
        html! {
            <>
                <div class="raft-side">
                    <header>{ for tabs }</header>
                    { self.text_tab().unwrap_or_else(|| self.picture()) }
                </div>
                <Divider {stored} label={self.translate(Text::OwnRaftDivider)} {onmove} />
            </>
        }
    }

    /// Returns the tab that is shown. The task fills the right side while there is no run.
    pub(super) fn shown_tab(&self) -> Tab {
        let is_side_free = self.is_wide && self.state.playback().is_none();
        if self.state.tab == Tab::Code && is_side_free { Tab::Task } else { self.state.tab }
    }

    pub(super) fn tab_button(&self, name: &str, label: &str, tab: Tab) -> Html {
        let button = Button::new(name, "raft-tab").pressed(tab == self.shown_tab());
        self.button(button, Html::from(label), Some(RaftRequest::ShowTab(tab)))
    }

    /// Renders the buttons of the task and the rules.
    pub(super) fn text_tabs(&self) -> Vec<Html> {
        vec![
            self.tab_button("tab-task", self.translate(Text::OwnRaftTask), Tab::Task),
            self.tab_button("tab-rules", self.translate(Text::OwnRaftRules), Tab::Rules),
        ]
    }

    /// Renders the task or the rules, if one of them is shown.
    pub(super) fn text_tab(&self) -> Option<Html> {
        let (label, blocks) = match (self.shown_tab(), &self.state.task) {
            (Tab::Code, _) => return None,
            (Tab::Task, Some(Ok(text))) => {
                (Text::OwnRaftTask, task::render(text, self.state.stage))
            }
            (Tab::Task, Some(Err(message))) => (Text::OwnRaftTask, task::render_blocks(message)),
            (Tab::Task, None) => (Text::OwnRaftTask, Vec::new()),
            (Tab::Rules, _) => (Text::OwnRaftRules, task::render_blocks(&self.rules())),
        };
        let label = self.translate(label);
        Some(html! {
            <section key={label} class="raft-text" data-testid="raft-text" tabindex="0" aria-label={label}>{ for blocks }{ self.lesson_link() }</section>
        })
    }

    /// Returns the rules up to the selected stage in the markup of the task, the newest first.
    fn rules(&self) -> String {
        let mut text = self.translate(Text::OwnRaftRulesIntro).to_owned();
        for stage in Stage::ALL.into_iter().rev().filter(|it| *it <= self.state.stage) {
            text += &format!("\n\n## {} {}\n", stage.number(), stage.title(self.lang));
            let rules = Rule::ALL.iter().filter(|rule| rule.stage() == stage);
            let (slow, required): (Vec<_>, _) =
                rules.partition(|rule| rule.kind() == RuleKind::Speed);
            text += &self.list_rules(&required);
            if !slow.is_empty() {
                text += &format!("\n\n{}\n", self.translate(Text::OwnRaftSpeedRules));
                text += &self.list_rules(&slow);
            }
        }
        text
    }

    fn list_rules(&self, rules: &[&Rule]) -> String {
        rules.iter().map(|rule| format!("\n- {}", cited_rule(**rule, self.lang))).collect()
    }
}
