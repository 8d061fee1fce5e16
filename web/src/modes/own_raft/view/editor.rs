//! The card with the code, and with the fields of the selected step.

use super::verdict::SENTENCE_CHARS_MAX;
use super::{Button, View, open_file};
use crate::browser;
use crate::modes::own_raft::{RaftRequest, Status, Tab};
use crate::shell::files::take_picked_files;
use crate::state::{Command, filter_callback};
use crate::widgets::code::{CodeField, LineMark, Subject};
use crate::widgets::icons::icon;
use switchyard_drafts::draft::DraftEdit;
use switchyard_own_raft::{Clue, Failure};
use switchyard_text::truncate_with_ellipsis;
use switchyard_view::own_raft::field_rows;
use switchyard_view::text::Text;
use yew::{Callback, Event, Html, html};

/// The maximum number of clues or lines that are listed. A link may have any number.
const EVIDENCE_ROWS_MAX: usize = 40;

impl View<'_> {
    pub(super) fn editor(&self) -> Html {
        let mut tabs = Vec::new();
        if self.is_wide {
            tabs.push(html! { <h3 id="raft-tab-code" tabindex="-1">{ "raft.js" }</h3> });
        } else {
            tabs.push(self.tab_button("tab-code", "raft.js", Tab::Code));
            tabs.extend(self.text_tabs());
        }
        let text_tab = if self.is_wide { None } else { self.text_tab() };
        let is_stored = self.draft.as_ref().is_some_and(|draft| draft.is_stored());
        let emit = self.scene.emit.clone();
        let onchange = move |event: Event| open_file(take_picked_files(&event).pop(), emit.clone());

        html! {
            <div class="raft-editor">
                <header>
                    <>{ for tabs }</>
                    <small data-testid="raft-saved">{ if is_stored { self.translate(Text::OwnRaftSaved) } else { "" } }</small>
                    <>{ for self.tools() }</>
                    <input type="file" id="raft-file" data-testid="raft-file" hidden=true accept=".js,.mjs,.txt" {onchange} />
                </header>
                { self.editor_notice() }
                // The field stays while it is hidden, so that it keeps its history of edits.
                <div class="raft-code" hidden={!self.shows_code()}>{ self.code_field() }</div>
                // An absent child would shift the others, and so replace the focused field.
                { text_tab.unwrap_or_default() }
                { self.step_fields().unwrap_or_default() }
            </div>
        }
    }

    fn tools(&self) -> Vec<Html> {
        let square =
            |name, label| Button::new(name, "plain square").labelled(self.translate(label));
        let tool = |name, icon_name, label, request: Option<RaftRequest>| {
            self.button(square(name, label), icon(icon_name), request)
        };
        let mut tools = Vec::new();
        if let Some(draft) = &self.draft {
            let restore = draft.has_earlier().then_some(RaftRequest::RestoreEarlier);
            let start_over = (!draft.is_starter()).then_some(RaftRequest::StartOver);
            tools.push(tool("restore", "undo", Text::OwnRaftRestore, restore));
            tools.push(tool("start-over", "start", Text::OwnRaftStartOver, start_over));
            let browse = Callback::from(|_| browser::click("raft-file"));
            tools.push(square("open", Text::OwnRaftOpen).render(icon("open"), Some(browse)));
        }
        if self.source.is_some() {
            let download = Some(RaftRequest::Download);
            tools.push(tool("download", "download", Text::OwnRaftDownload, download));
        }
        tools
    }

    /// Renders the line above the code, which says what matters most about it.
    fn editor_notice(&self) -> Html {
        let mut buttons = Vec::new();
        let mut offer = |name, label, request| buttons.push(self.link_button(name, label, request));

        let is_unsaved = self.draft.as_ref().is_some_and(|draft| draft.is_unsaved());
        let was_replaced = self.state.replacement == self.source;
        let text = if is_unsaved {
            self.translate(Text::OwnRaftUnsaved)
        } else if was_replaced && self.draft.as_ref().is_some_and(|draft| draft.has_earlier()) {
            offer("undo", Text::OwnRaftRestore, RaftRequest::RestoreEarlier);
            self.translate(Text::OwnRaftReplaced)
        } else if let Some(exercise) = &self.state.exercise {
            let label =
                if self.state.shows_hint { Text::OwnRaftHideHint } else { Text::OwnRaftShowHint };
            offer("hint", label, RaftRequest::ToggleHint);
            (if self.state.shows_hint { &exercise.hint } else { &exercise.title }).get(self.lang)
        } else if self.state.is_link() {
            let has_code = self.source.is_some();
            if has_code {
                offer("adopt", Text::OwnRaftAdopt, RaftRequest::AdoptLink);
            }
            offer("draft", Text::OwnRaftMyDraft, RaftRequest::OpenDraft);
            self.translate(if has_code { Text::OwnRaftFromLink } else { Text::OwnRaftNoSource })
        } else {
            ""
        };

        html! {
            <div class={if is_unsaved { "raft-notice bad" } else { "raft-notice" }} data-testid="raft-notice">
                <p role="status">{ text }</p><>{ for buttons }</>
            </div>
        }
    }

    fn shows_code(&self) -> bool {
        self.is_wide || self.state.tab == Tab::Code
    }

    fn code_field(&self) -> Option<Html> {
        let text = self.source.clone()?;
        let mark = if self.shows_code() && !self.is_edited() { self.line_mark() } else { None };
        // Each draft gets a field of its own, so that undo never brings in the code of another.
        let id = self.draft.as_ref().map(|draft| draft.id().clone());
        let key = id.as_ref().map(|id| id.key("")).unwrap_or_default();
        let onedit = filter_callback(&self.scene.emit, move |text| {
            Some(Command::Draft(id.clone()?, DraftEdit::Type(text)))
        });
        Some(html! {
            <CodeField {key} id="script" subject={Subject::RaftNode} {text} {mark} is_read_only={self.draft.is_none()} lang={self.lang} {onedit} />
        })
    }

    fn line_mark(&self) -> Option<LineMark> {
        let (line, note, callers) = match &self.state.status {
            Status::Problem(problem) => (problem.line?, &problem.reason, Vec::new()),
            Status::Shown(playback) => {
                let line = playback.failure()?.line.as_ref()?;
                (line.number, &line.note, line.callers.clone())
            }
            _ => return None,
        };

        // A helper that sets a timer or saves is often right, and the mistake is in calling it.
        let mut sentences = vec![truncate_with_ellipsis(note.get(self.lang), SENTENCE_CHARS_MAX)];
        let caller = callers.first();
        sentences.extend(caller.map(|line| self.numbered(Text::OwnRaftCaller, *line as usize)));
        Some(LineMark { line, note: self.lang.join_sentences(sentences), callers, culprit: None })
    }

    /// Renders the fields of the selected step. In a free run that is the selected node's last one.
    fn step_fields(&self) -> Option<Html> {
        if !self.shows_code() {
            return None;
        }
        let playback = self.state.playback()?;
        let (run, failure) = (playback.run(), playback.failure_at_step());
        let steps = &run.steps[..playback.step()];
        let node = match steps.last() {
            Some(event) if playback.free.is_none() || failure.is_some() => event.node,
            _ => self.state.selected_node,
        };
        let step = steps.iter().rposition(|event| event.node == node).map_or(0, |index| index + 1);

        let name = truncate_with_ellipsis(run.nodes.get(node)?, 20);
        let title = match step {
            0 => self.lang.translate_with(Text::OwnRaftStartOf, &[&name]),
            _ => self.lang.translate_with(Text::OwnRaftStepOn, &[&step.to_string(), &name]),
        };
        let wrong_field =
            failure.filter(|it| it.node == Some(node)).and_then(|it| it.field.as_deref());
        let shows_all = self.state.shows_all_fields;
        let mut rows = Vec::new();
        for row in field_rows(run, (node, step), wrong_field, shows_all, self.lang) {
            rows.push(html! { <div><dt>{ row.label }</dt><dd class={row.is_wrong.then_some("bad")}>{ row.value }</dd></div> });
        }

        let toggle = if shows_all { Text::OwnRaftChangedFields } else { Text::OwnRaftAllFields };
        Some(html! {
            <section class="raft-fields" data-testid="raft-fields" tabindex="0" aria-labelledby="raft-step-title">
                <h3 id="raft-step-title">{ title }</h3>
                { self.link_button("all-fields", toggle, RaftRequest::ToggleAllFields) }
                // The panel is short, so the likeliest cause comes before the fields.
                if let Some(clue) = failure.and_then(|it| it.clues.first()) {
                    <p class="raft-clue" data-testid="raft-clue">{ self.describe_clue(clue) }</p>
                }
                <dl translate="no">{ for rows }</dl>
                { failure.map(|failure| self.evidence(failure)).unwrap_or_default() }
            </section>
        })
    }

    /// Renders the further clues of `failure`, and the values that each line of its last step read.
    fn evidence(&self, failure: &Failure) -> Html {
        let mut clues = Vec::new();
        for clue in failure.clues.iter().skip(1).take(EVIDENCE_ROWS_MAX) {
            clues.push(html! { <li>{ self.describe_clue(clue) }</li> });
        }

        let mut rows = Vec::new();
        let statements = failure.statements.iter().filter(|statement| !statement.values.is_empty());
        for statement in statements.take(EVIDENCE_ROWS_MAX) {
            let label = self.numbered(Text::OwnRaftLine, statement.line as usize);
            let values = truncate_with_ellipsis(&statement.values.join(", "), SENTENCE_CHARS_MAX);
            rows.push(html! { <div><dt>{ label }</dt><dd translate="no">{ values }</dd></div> });
        }

        html! {
            <>
                if !clues.is_empty() {
                    <h4>{ self.translate(Text::OwnRaftClues) }</h4><ul data-testid="raft-clues">{ for clues }</ul>
                }
                if !rows.is_empty() {
                    <h4>{ self.translate(Text::OwnRaftReads) }</h4><dl>{ for rows }</dl>
                }
            </>
        }
    }

    /// Returns the note of `clue`, after its line if it has one.
    pub(super) fn describe_clue(&self, clue: &Clue) -> String {
        let note = truncate_with_ellipsis(clue.note.get(self.lang), SENTENCE_CHARS_MAX);
        let Some(line) = clue.line else { return note };
        let label = self.numbered(Text::OwnRaftLine, line as usize);
        self.lang.translate_with(Text::LabelAndValue, &[&label, &note])
    }
}
