//! Handling of requests about the table of jobs. The page always runs what the table contains.

use super::{App, known};
use crate::browser;
use crate::modes::jobs::copied;
use crate::state::Selected;
use crate::state::jobs::{Jobs, JobsRequest};
use switchyard_picture::player::Player;
use switchyard_picture::text::Text;
use yew::Context;

impl App {
    pub(super) fn change_jobs(&mut self, cx: &Context<Self>, request: JobsRequest) {
        match request {
            JobsRequest::Open => {
                let own = Jobs::of_config(self.player.session().borrow().config(), "");
                self.lay_out(own.unwrap_or_else(Jobs::example));
                browser::focus_soon("stage".to_owned());
            }
            JobsRequest::Close => {
                self.ui_mut().jobs = None;
                self.player.seek(switchyard::clock::Time::ZERO);
                self.player.set_playing(true);
            }
            JobsRequest::Copy => {
                let text = self.ui.jobs.as_ref().and_then(|jobs| copied(self.ui.lang, jobs));
                let taken = text.is_some_and(|text| browser::copy(&text).is_some());
                self.show_note(
                    cx,
                    self.ui.lang.translate(if taken { Text::QuoteCopied } else { Text::QuoteNotCopied }).to_owned(),
                );
            }
            JobsRequest::Paste(row, text) => self.paste_table(row, text),
            request => self.edit_jobs(request),
        }
    }

    pub(super) fn edit_jobs(&mut self, request: JobsRequest) {
        let Some(mut jobs) = self.ui.jobs.clone() else { return };
        jobs.change(request);
        self.lay_out(jobs);
    }

    /// Shows this table and lets its jobs be the run; a table without jobs leaves the run as it is.
    fn lay_out(&mut self, jobs: Jobs) {
        let (plan, _) = jobs.plan();
        if !plan.jobs.is_empty()
            && let Ok(player) = Player::new(plan.scenario())
        {
            self.player.replace(player);
            self.player.set_playing(false);
            self.player.seek(switchyard::clock::Time::NEVER);
        }
        self.open_race(false);
        let known = known::known(&self.player);
        let ui = self.ui_mut();
        (ui.builtin, ui.scale) = known;
        ui.subject = Selected::System;
        ui.forget_event();
        ui.banner = None;
        (ui.jobs, ui.cluster, ui.writing) = (Some(jobs), None, None);
    }
}
