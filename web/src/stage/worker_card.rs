//! The card that shows a worker's health, running and queued tasks, and resource usage.
//!
//! The card renders a [`WorkerModel`], which holds only visible data, rounded to distinguishable
//! steps. Most frames therefore produce an unchanged model and skip rendering.

use super::parts::{inspect_on_click, partition_icon};
use super::roving_focus;
use crate::state::{Command, SelectedItem, data_about_token};
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::card::{WorkerModel, container_css_class};
use switchyard_picture::numbers;
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::wording::container::status_text;
use yew::{Callback, Html, MouseEvent, Properties, classes, component, html};

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub model: WorkerModel,
    pub lang: Lang,
    /// Whether the user has selected this worker.
    pub chosen: bool,
    pub is_tab_stop: bool,
    /// Whether this worker's state differs in the compared branch (an alternative history of the
    /// run).
    pub differs: bool,
    /// The cluster diagram that the card belongs to, when several are shown side by side.
    pub side: StageSide,
    pub emit: Callback<Command>,
}

/// Renders a worker's card.
#[component]
pub(super) fn WorkerCard(props: &Props) -> Html {
    let Props { model, lang, chosen, is_tab_stop, differs, side, emit } = props;
    let (condition, condition_text) = model.health_label();
    let select = |subject| emit.reform(move |_: MouseEvent| Command::Select(subject));
    let subject = SelectedItem::Worker(model.id);
    let on_focus = roving_focus::on_focus(emit, subject);
    let mut label = lang.translate_with(
        Text::WorkerLabel,
        &[
            &model.name,
            lang.translate(condition_text),
            &model.running_count.to_string(),
            &model.waiting_count.to_string(),
            &model.busy_percent.to_string(),
        ],
    );
    if *differs {
        label = format!("{label}, {}", lang.translate(Text::Differs));
    }
    let state = model.state_label(*lang);
    // Each `data-about` attribute holds a token for the worker, task or container that its element
    // shows.
    html! {
        <article class={classes!("card", condition, chosen.then_some("chosen"), differs.then_some("differs"))} data-testid="card" data-site={format!("worker-{}", model.id.0)}
            data-about={data_about_token(SelectedItem::Worker(model.id))}
            ~style={format!("--busy:{}%", model.busy_percent)}>
            <button class="card-name" aria-label={label} aria-pressed={chosen.to_string()}
                data-testid={format!("worker-{}", model.name)} data-health={condition} id={side.element_id(&format!("at-worker-{}", model.id.0))} data-member=""
                tabindex={roving_focus::tabindex(*is_tab_stop)} onfocus={on_focus} onclick={inspect_on_click(emit, subject)}>
                { &model.name }
            </button>
            <span class="card-state">{ state }{ partition_icon(model.unreachable_label.as_deref()) }</span>
            <div class={classes!("runs", (model.running_count > 1).then_some("many"))}>
                // A chip is the small block for one task. `wait_level` grades its wait relative to
                // its work.
                { for model.running.iter().map(|chip| html! {
                    <div key={chip.id.0} class={format!("run c-{} age-{}", chip.class, chip.wait_level)} data-testid="run" data-name={chip.name.clone()}
                        data-about={data_about_token(SelectedItem::Task(chip.id))} onclick={select(SelectedItem::Task(chip.id))}>
                        <div class="run-done" data-run={format!("{}:{}", model.id.0, chip.id.0)}></div>
                    </div>
                }) }
            </div>
            <div class="slots">
                { for model.waiting.iter().map(|chip| html! {
                    <button key={chip.id.0} class={format!("chip c-{} age-{}", chip.class, chip.wait_level)} data-testid="slot" tabindex="-1"
                        data-name={chip.name.clone()} data-about={data_about_token(SelectedItem::Task(chip.id))} aria-label={chip.name.clone()} onclick={select(SelectedItem::Task(chip.id))} />
                }) }
                { for model.blocked.iter().map(|chip| html! {
                    <button key={chip.id.0} class={format!("chip c-{} io", chip.class)} data-testid="io" tabindex="-1"
                        data-name={chip.name.clone()} data-about={data_about_token(SelectedItem::Task(chip.id))} aria-label={format!("{} · {}", chip.name, lang.translate(Text::DoingIo))} onclick={select(SelectedItem::Task(chip.id))} />
                }) }
                { for (model.waiting.len() + model.blocked.len()..model.slots).map(|_| html! { <span class="chip vacant" /> }) }
                if model.waiting_count > model.waiting.len() {
                    <span class="more">
                        { lang.translate_with(Text::MoreTasks, &[&(model.waiting_count - model.waiting.len()).to_string()]) }
                    </span>
                }
            </div>
            if let Some(count) = model.container_count {
                <div class="crates">
                    { for model.containers.iter().map(|container| {
                        let status = lang.translate(status_text(container.status));
                        let title = format!("{}: {status}", container.name);
                        let select_container = select(SelectedItem::Container(container.id));
                        if model.shows_names {
                            return html! {
                                <button key={container.id.0} class="pod" data-testid="crate" tabindex="-1" data-name={title.clone()}
                                    data-about={data_about_token(SelectedItem::Container(container.id))} aria-label={title} onclick={select_container}>
                                    <span class={format!("crate c-{} {}", container.service, container_css_class(container.status))}></span>
                                    { &container.name }
                                </button>
                            };
                        }
                        html! {
                            <button key={container.id.0} class={format!("crate c-{} {}", container.service, container_css_class(container.status))}
                                data-testid="crate" tabindex="-1" data-name={title.clone()} data-about={data_about_token(SelectedItem::Container(container.id))} aria-label={title}
                                onclick={select_container} />
                        }
                    }) }
                    if count > model.containers.len() {
                        <span class="more">{ lang.translate_with(Text::MoreTasks, &[&(count - model.containers.len()).to_string()]) }</span>
                    }
                </div>
            }
            <div class="meters">{ meter(lang.translate(Text::Cpu), model.used_percent[0]) }{ meter(lang.translate(Text::Memory), model.used_percent[1]) }</div>
        </article>
    }
}

fn meter(name: &'static str, used: Option<u8>) -> Html {
    let Some(used) = used else { return html! {} };
    let fraction = numbers::format_decimal(f64::from(used) / 100.0, 2);
    html! {
        <div class="meter" title={format!("{name} {used} %")}><div ~style={format!("transform:scaleX({fraction})")} /></div>
    }
}
