//! Performs the page's effects in the browser.

use super::{App, Msg};
use crate::page::{Answer, Effect, Event, HostMessage, Timer};
use crate::shell::host_messages;
use crate::shell::playback_bar::paint_playhead;
use crate::stage::focus::focus_part_soon;
use crate::state::Command;
use crate::{browser, page_url};
use gloo_timers::callback::Timeout;
use switchyard_view::theme::Theme;
use wasm_bindgen::JsValue;
use yew::Context;

/// The event by which a program asks the loader for the playground.
const PLAYGROUND_REQUEST_EVENT: &str = "switchyard-needs-playground";

impl App {
    /// Performs `effects`, and returns whether the page must be rendered.
    pub(super) fn perform_all(&mut self, cx: &Context<Self>, effects: Vec<Effect>) -> bool {
        let mut must_render = false;
        for effect in effects {
            must_render |= self.perform(cx, effect);
        }
        if must_render {
            self.is_paint_due = true;
            self.render_start_ms = browser::now_ms();
            self.apply_theme();
        }
        must_render
    }

    /// Asks the loader for the playground.
    pub fn ask_for_playground() {
        if let (Some(window), Ok(event)) =
            (browser::window(), web_sys::Event::new(PLAYGROUND_REQUEST_EVENT))
        {
            // The call fails only for an event that is already being dispatched.
            let _ = window.dispatch_event(&event);
        }
    }

    /// Performs `effect`, and returns whether the page must be rendered.
    fn perform(&mut self, cx: &Context<Self>, effect: Effect) -> bool {
        match effect {
            Effect::Render => return true,
            Effect::Animate => self.animate(),
            Effect::RequestTick => self.animation_frame.request(),
            Effect::StartTimer(timer, delay_ms) => self.start_timer(cx, timer, delay_ms),
            Effect::StopTimer(timer) => self.timers.retain(|(other, _)| *other != timer),

            Effect::Store(write) => {
                if let Some(rest) = browser::store_entries(write) {
                    return self.handle(cx, Event::NotStored(rest));
                }
            }
            // A fragment that the user has changed in the meantime is about to be opened.
            Effect::ReplaceAddress(_) if page_url::current().fragment != self.last_fragment => {}
            Effect::ReplaceAddress(fragment) => {
                self.write_address(page_url::replace_fragment, &fragment)
            }
            Effect::PushAddress(fragment) => self.write_address(page_url::push_fragment, &fragment),

            Effect::Focus(id) => self.next_focus = Some(id),
            Effect::FocusSoon(id) => browser::focus_soon(id.to_owned()),
            Effect::FocusIfLost(id) => self.fallback_focus = Some(id),
            Effect::FocusPart(part) => focus_part_soon(part),

            Effect::Copy { text, on_success, on_failure } => {
                let is_copied = browser::copy_to_clipboard(&text);
                cx.link().send_future(async move {
                    Command::ShowToast(if is_copied.await { on_success } else { on_failure })
                });
            }
            Effect::BrowseFiles => browser::click("open-file"),
            Effect::Fetch(url) => cx.link().send_future(async move {
                let text = browser::fetch_text(&url).await;
                Answer::Fetched(url, text)
            }),
            Effect::Post(HostMessage::Result(id, result)) => host_messages::post_result(id, result),
            Effect::Post(HostMessage::Event(fields)) => {
                let fields: Vec<_> =
                    fields.iter().map(|(name, value)| (*name, JsValue::from(value))).collect();
                host_messages::post(&fields);
            }
            Effect::Post(HostMessage::Splice(json)) => host_messages::post_splice(&json),
            Effect::PostHeight => {
                self.post_height();
                self.post_frame_size();
            }
            Effect::AskForPlayground => Self::ask_for_playground(),
            Effect::Job(job) => {
                cx.props().frontend.perform(job, &mut self.jobs, &self.page, cx.link())
            }
        }
        false
    }

    /// Repeats a new height for a host that speaks the SPLICE protocol. Other hosts are not told,
    /// because some would resize a frame whose height the teacher has chosen.
    fn post_frame_size(&mut self) {
        if self.page.common().has_splice_host() && self.splice_height != self.figure_height {
            self.splice_height = self.figure_height;
            host_messages::post_frame_size(self.figure_height);
        }
    }

    fn start_timer(&mut self, cx: &Context<Self>, timer: Timer, delay_ms: u32) {
        let link = cx.link().clone();
        let timeout =
            Timeout::new(delay_ms, move || link.send_message(Msg::from(Answer::Timer(timer))));
        self.timers.retain(|(other, _)| *other != timer);
        self.timers.push((timer, timeout));
    }

    fn write_address(&mut self, write: fn(&str), fragment: &str) {
        write(fragment);
        // A browser may refuse the write, or escape some characters.
        self.last_fragment = page_url::current().fragment;
    }

    /// Moves the playhead and redraws the pictures between two renderings of the page. The pictures
    /// use at most half of the wall-clock time.
    fn animate(&mut self) {
        let Some(document) = browser::document() else { return };
        let common = self.page.common();
        paint_playhead(&document, common.player.playhead(), common.frame.timeline_end);

        let start_ms = browser::now_ms();
        if start_ms >= self.next_picture_ms
            && self.picture_painter.has_pictures()
            && !common.player.is_catching_up()
            && !browser::prefers_reduced_motion()
        {
            self.picture_painter.paint(&document, &self.page.scene_for_animation());
            self.next_picture_ms = start_ms + 2.0 * (browser::now_ms() - start_ms);
        }
    }

    /// Sets the language and theme attributes on the root element, for style sheets and screen
    /// readers.
    fn apply_theme(&self) {
        let Some(root) = browser::root_element() else { return };
        let ui = &self.page.common().ui;
        let theme = Some(ui.shown_theme()).filter(|theme| *theme != Theme::Auto);
        let attributes = [
            ("lang", Some(ui.lang.tag())),
            ("data-theme", theme.map(Theme::key)),
            ("data-present", ui.presentation.map(|_| "")),
        ];
        for (name, value) in attributes {
            // The browser only rejects malformed attributes, so these calls cannot fail.
            let _ = match value {
                _ if root.get_attribute(name).as_deref() == value => continue,
                Some(value) => root.set_attribute(name, value),
                None => root.remove_attribute(name),
            };
        }
    }
}
