//! The box above the picture: what to do, the progress of a test, or its verdict.

use super::{Button, View};
use crate::modes::own_raft::playback::Playback;
use crate::modes::own_raft::searches::{Defeat, Standing};
use crate::modes::own_raft::{RaftRequest, Status};
use switchyard_own_raft::{Failure, PROVISIONAL_WALKS, Remark, Rule, Stage, WALKS_PER_TEST};
use switchyard_text::truncate_with_ellipsis;
use switchyard_view::own_raft::{EXERCISE_COUNT, RaftAddress};
use switchyard_view::text::{Lang, Text};
use yew::{Html, html};

/// The maximum number of characters in a sentence, which may come from a link or an exception.
pub const SENTENCE_CHARS_MAX: usize = 500;

/// The content of the box.
#[derive(Default)]
struct Verdict {
    /// The name by which the style sheet and the tests know the state.
    kind: &'static str,
    headline: String,
    detail: String,
    remark: String,
    controls: Html,
}

impl View<'_> {
    pub(super) fn verdict(&self) -> Html {
        let mut verdict = match &self.state.status {
            Status::Idle => self.introduction(),
            Status::Testing => self.progress(),
            Status::Cancelled => self.notice("cancelled", Text::OwnRaftCancelled, ""),
            Status::Passed(events, remarks) => self.pass(*events, remarks),
            Status::Problem(problem) => {
                self.notice("problem", problem.headline, problem.reason.get(self.lang))
            }
            Status::Shown(playback) => match playback.failure() {
                Some(failure) => self.failure(playback, failure),
                None if playback.is_at_end() => {
                    self.notice("full", Text::OwnRaftFull, self.translate(Text::OwnRaftFullHelp))
                }
                None => Verdict {
                    kind: "free",
                    controls: self.fault_controls(playback),
                    ..Verdict::default()
                },
            },
        };
        if self.is_edited() {
            verdict.remark = self.translate(Text::OwnRaftEdited).to_owned();
        }

        let Verdict { kind, headline, detail, remark, controls } = verdict;
        let [headline, detail] =
            [headline, detail].map(|it| truncate_with_ellipsis(&it, SENTENCE_CHARS_MAX));
        html! {
            <div class="raft-verdicts">
                <div role="alert">{ self.late_defeat_notice().unwrap_or_default() }</div>
                <div role="alert">{ self.partial_link_notice().unwrap_or_default() }</div>
                <div class="raft-verdict" data-testid="raft-verdict" data-kind={kind}>
                    <div role="status"><strong>{ headline }</strong><p>{ detail }</p><p class="soft">{ remark }</p></div>
                    { controls }
                </div>
            </div>
        }
    }

    /// Renders the news that a test has failed in the background.
    fn late_defeat_notice(&self) -> Option<Html> {
        let late = self.state.late_defeats.first()?;
        let (news, label) = match late.defeat {
            Defeat::Rule(_) => (Text::OwnRaftLateBug, Text::OwnRaftShowConsequence),
            Defeat::Code(_) => (Text::OwnRaftLateProblem, Text::OwnRaftShowReason),
        };
        Some(html! {
            <div class="raft-notice bad" data-testid="raft-late">
                <p>{ self.numbered(news, late.stage.number()) }</p>
                { self.link_button("show-late", label, RaftRequest::ShowLateDefeat) }
            </div>
        })
    }

    /// Renders the question before a link is copied that lacks the run on the screen.
    fn partial_link_notice(&self) -> Option<Html> {
        self.state.offers_partial_link.then(|| html! {
            <div class="raft-notice" data-testid="raft-partial-link">
                <p>{ self.translate(Text::OwnRaftLinkWithoutRun) }</p>
                { self.link_button("copy", Text::OwnRaftCopyWithoutRun, RaftRequest::ConfirmPartialLink(true)) }
                { self.link_button("cancel-copy", Text::Cancel, RaftRequest::ConfirmPartialLink(false)) }
            </div>
        })
    }

    fn notice(&self, kind: &'static str, headline: Text, detail: &str) -> Verdict {
        let headline = self.translate(headline).to_owned();
        Verdict { kind, headline, detail: detail.to_owned(), ..Verdict::default() }
    }

    fn introduction(&self) -> Verdict {
        let goal = match self.state.stage {
            _ if !self.state.can_run() => {
                let is_link = self.state.is_link();
                let reason = if is_link { Text::OwnRaftNoSource } else { Text::OwnRaftLoading };
                return self.notice("idle", reason, "");
            }
            Stage::Election => Text::OwnRaftGoalElection,
            Stage::Replication => Text::OwnRaftGoalReplication,
            Stage::Persistence => Text::OwnRaftGoalPersistence,
        };
        let mut verdict = self.notice("idle", goal, self.translate(Text::OwnRaftIntro));
        if let Some(exercise) = &self.state.exercise {
            verdict.headline = exercise.title.get(self.lang).to_owned();
            verdict.detail = self.translate(Text::OwnRaftBugIntro).to_owned();
        }
        Verdict { controls: self.lesson_link(), ..verdict }
    }

    /// Renders the link to the lesson, which is read beside this page.
    pub(super) fn lesson_link(&self) -> Html {
        let href = format!("{}learn/{}/own-raft.html", self.state.site_root, self.lang.code());
        html! { <a {href} target="_blank" rel="noopener">{ self.translate(Text::OwnRaftLesson) }</a> }
    }

    fn progress(&self) -> Verdict {
        let search = self.state.watched_search();
        let walks = search.map_or(0, |search| search.walks.walks());
        if search.is_some_and(|search| search.standing == Standing::PassedSoFar) {
            // A test that has started again has passed its first walks before.
            return self.provisional_pass(walks.max(PROVISIONAL_WALKS));
        }

        let label = self.translate(Text::Cancel);
        let cancel = self.verdict_button("cancel", label, RaftRequest::Cancel);
        let controls = html! { <>{ self.progress_bar(walks) }{ cancel }</> };
        let headline = self.numbered(Text::OwnRaftTesting, self.state.stage.number());
        Verdict { kind: "testing", headline, controls, ..Verdict::default() }
    }

    fn provisional_pass(&self, walks: u32) -> Verdict {
        // An exercise counts as solved only after the whole search.
        let next = if self.state.exercise.is_none() { self.next_button() } else { Html::default() };
        Verdict {
            kind: "provisional",
            headline: self.numbered(Text::OwnRaftStagePassedSoFar, self.state.stage.number()),
            detail: self.translate(Text::OwnRaftSearchGoesOn).to_owned(),
            remark: String::new(),
            controls: html! { <>{ self.progress_bar(walks) }{ next }</> },
        }
    }

    /// Renders the count of walks. It stands outside the status, which a screen reader would read at
    /// every change.
    fn progress_bar(&self, walks: u32) -> Html {
        let [walks, total] = [walks, WALKS_PER_TEST].map(|count| count.to_string());
        let text = self.lang.translate_with(Text::OwnRaftProgress, &[&walks, &total]);
        html! { <label>{ text }<progress max={total} value={walks} /></label> }
    }

    /// Renders the button that leads on from a pass.
    fn next_button(&self) -> Html {
        let number = self.state.stage.number();
        let run_freely = RaftRequest::RunFreely(self.state.node_count);
        let (label, request) = match (&self.state.address, Stage::ALL.get(number)) {
            (RaftAddress::Exercise(_), _) if self.scene.ui.embed.is_some() => {
                (Text::OwnRaftRun, run_freely)
            }
            (RaftAddress::Exercise(EXERCISE_COUNT), _) => {
                (Text::OwnRaftTitle, RaftRequest::OpenDraft)
            }
            (RaftAddress::Exercise(open), _) => {
                (Text::OwnRaftNextBug, RaftRequest::OpenExercise(open + 1))
            }
            (_, Some(next)) => (Text::OwnRaftNextStage, RaftRequest::NextStage(*next)),
            (_, None) => (Text::OwnRaftRun, run_freely),
        };
        self.verdict_button("next", &self.numbered(label, number + 1), request)
    }

    fn pass(&self, events: u64, remarks: &[Remark]) -> Verdict {
        let counts = [WALKS_PER_TEST.to_string(), events.to_string()];
        let evidence = self.lang.translate_with(Text::OwnRaftPassDetail, &[&counts[0], &counts[1]]);
        let remarks = remarks.iter().map(|remark| remark.describe().get(self.lang).to_owned());
        let controls = self.next_button();
        match &self.state.exercise {
            Some(exercise) => Verdict {
                remark: evidence,
                controls,
                ..self.notice("passed", Text::OwnRaftBugSolved, exercise.explanation.get(self.lang))
            },
            None => Verdict {
                kind: "passed",
                headline: self.numbered(Text::OwnRaftStagePassed, self.state.stage.number()),
                detail: evidence,
                remark: self.lang.join_sentences(remarks.collect::<Vec<_>>()),
                controls,
            },
        }
    }

    fn failure(&self, playback: &Playback, failure: &Failure) -> Verdict {
        // The rule that code must run says less about an error than its first clue does.
        let detail = match (failure.rule.kind().explanation(self.lang), failure.clues.first()) {
            (None, Some(clue)) => self.describe_clue(clue),
            (None, None) => cited_rule(failure.rule, self.lang),
            (Some(kind), _) => {
                self.lang.join_sentences(vec![cited_rule(failure.rule, self.lang), kind.to_owned()])
            }
        };
        let remark = if self.state.is_failure_late {
            self.numbered(Text::OwnRaftLateWalk, failure.walks as usize)
        } else if self.state.watched_search().is_some() {
            self.translate(Text::OwnRaftSafetySearch).to_owned()
        } else {
            String::new()
        };
        let headline = failure.headline.get(self.lang).to_owned();
        let mut verdict =
            Verdict { kind: "failed", headline, detail, remark, ..Verdict::default() };

        if let Some(other) = &playback.other {
            let mut label = Text::OwnRaftShowFirst;
            if !playback.is_switched {
                let steps = other.run.steps.len().to_string();
                let property = other.rule.property_name(self.lang).unwrap_or_default();
                let harm = self.lang.translate_with(Text::OwnRaftConsequence, &[&steps, property]);
                verdict.remark = self.lang.join_sentences(vec![verdict.remark, harm]);
                label = Text::OwnRaftShowConsequence;
            }
            verdict.controls =
                self.verdict_button("switch", self.translate(label), RaftRequest::SwitchRun);
        }
        verdict
    }

    fn verdict_button(&self, name: &str, label: &str, request: RaftRequest) -> Html {
        self.button(Button::new(name, "lead-do secondary"), label.into(), Some(request))
    }
}

/// Returns the statement of `rule` with its citation, after its name if it is a safety property.
pub fn cited_rule(rule: Rule, lang: Lang) -> String {
    let statement = rule.statement(lang);
    let cited = rule.citation(lang).map_or(statement.to_owned(), |citation| {
        lang.translate_with(
            Text::OwnRaftCitation,
            &[statement.trim_end_matches(['.', '。']), &citation],
        )
    });
    match rule.property_name(lang) {
        Some(name) => lang.translate_with(Text::LabelAndValue, &[name, &cited]),
        None => cited,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_citation_stands_before_the_full_stop() {
        assert_eq!(
            cited_rule(Rule::TermsRise, Lang::En),
            "A node's term never falls (Raft, §5.1)."
        );
        assert!(cited_rule(Rule::ElectionSafety, Lang::Zh).ends_with("领导者（Raft 论文 §5.2）。"));
    }
}
