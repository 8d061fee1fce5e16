//! The bar below a run: its buttons, and its list of steps or its timeline.

use super::{Button, View};
use crate::modes::own_raft::RaftRequest;
use crate::modes::own_raft::playback::Playback;
use crate::widgets::icons::icon;
use switchyard_api::clock::Time;
use switchyard_text::truncate_with_ellipsis;
use switchyard_view::actions::Verb;
use switchyard_view::numbers::format_clock;
use switchyard_view::own_raft::FreePlay;
use switchyard_view::speed::Speed;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Callback, Html, InputEvent, MouseEvent, TargetCast, html};

/// The number of steps that the list has on each side of the selected one. A link may have 5,000.
const LISTED_STEPS: usize = 80;
/// The maximum number of characters in the summary of a step.
const SUMMARY_CHARS_MAX: usize = 60;

impl View<'_> {
    pub(super) fn transport(&self) -> Html {
        // A failure at a node's start has no steps to move through.
        let has_steps = |it: &&Playback| it.free.is_some() || !it.run().steps.is_empty();
        let Some(playback) = self.state.playback().filter(has_steps) else {
            return Html::default();
        };
        let button = |name, icon_name, label, verb, is_possible: bool| {
            let class = if verb == Verb::Play { "round primary" } else { "round" };
            let button = Button::new(name, class).labelled(self.translate(label));
            self.button(button, icon(icon_name), is_possible.then_some(RaftRequest::Playback(verb)))
        };
        let (play_icon, play_label) =
            if playback.is_playing() { ("pause", Text::Pause) } else { ("play", Text::Play) };
        let can_play = !playback.is_at_end() || playback.step() > 0;
        let buttons = [
            button("back", "step-back", Text::StepBack, Verb::StepBack, playback.step() > 0),
            button("play", play_icon, play_label, Verb::Play, can_play),
            button("step", "step", Text::Step, Verb::Step, !playback.is_at_end()),
        ];

        html! {
            <div class="transport" role="group" aria-label={self.translate(Text::PlaybackControls)}>
                <div class="buttons">{ for buttons }</div>
                { playback.free.as_ref().map_or_else(|| self.step_list(playback), |play| self.timeline(play)) }
            </div>
        }
    }

    fn step_list(&self, playback: &Playback) -> Html {
        let (steps, selected) = (&playback.run().steps, playback.step());
        let summary = |step: usize| match step.checked_sub(1) {
            Some(index) => {
                truncate_with_ellipsis(steps[index].summary.get(self.lang), SUMMARY_CHARS_MAX)
            }
            None => self.translate(Text::OwnRaftStart).to_owned(),
        };

        // The start is listed only while it is selected, because it rarely matters.
        let first = selected.saturating_sub(LISTED_STEPS).max(usize::from(selected > 0));
        let mut items = Vec::new();
        for step in first..=steps.len().min(selected + LISTED_STEPS) {
            let id = format!("raft-step-{step}");
            let onclick = self.send.reform(move |_: MouseEvent| RaftRequest::GoToStep(step));
            items.push(html! {
                <button key={step} id={id.clone()} data-testid={id} class={(step == steps.len()).then_some("bad")} aria-current={(step == selected).then_some("step")}
                    tabindex={if step == selected { "0" } else { "-1" }} {onclick}><b>{ step }</b>{ " " }{ summary(step) }</button>
            });
        }

        let [number, count] = [selected, steps.len()].map(|number| number.to_string());
        let original = playback.failure().map_or(0, |failure| failure.shortened_from);
        let shortened =
            (original > steps.len()).then(|| self.numbered(Text::OwnRaftShortened, original));
        html! {
            <>
                <div class="raft-steps" role="group" aria-label={self.translate(Text::OwnRaftSteps)}>{ for items }</div>
                <div class="time">
                    <span class="clock" role="status" data-testid="raft-position">
                        { self.lang.translate_with(Text::OwnRaftStepCount, &[&number, &count]) }<span class="unseen">{ " " }{ summary(selected) }</span>
                    </span>
                    <small>{ shortened }</small>
                </div>
            </>
        }
    }

    fn timeline(&self, play: &FreePlay) -> Html {
        let on_slide = |request: fn(u64) -> RaftRequest| -> Callback<InputEvent> {
            self.send.reform(move |event: InputEvent| {
                let value = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
                request(value as u64)
            })
        };
        let set_speed = on_slide(|index| RaftRequest::SetSpeed(Speed::from_index(index as usize)));
        let seek = on_slide(|millis| RaftRequest::Seek(1_000 * millis));
        let [now, end] =
            [play.now(), play.known_until()].map(|time| time.div_ceil(1_000).to_string());
        let (speed, clock) = (self.state.speed.label(), format_clock(Time(play.now())));

        html! {
            <>
                <label class="raft-speed">
                    { self.translate(Text::Speed) }<b aria-hidden="true">{ speed.as_str() }</b>
                    <input type="range" max={Speed::default().index().to_string()} value={self.state.speed.index().to_string()} aria-valuetext={speed.clone()} data-testid="raft-speed" oninput={set_speed} />
                </label>
                <input type="range" class="raft-timeline" max={end} value={now} aria-label={self.translate(Text::Scrubber)} aria-valuetext={clock.clone()} data-testid="raft-timeline" oninput={seek} />
                <div class="time clock" data-testid="raft-time">{ clock }</div>
            </>
        }
    }
}
