//! Comparison of two branches (alternative histories) of a run at the same simulated time: their
//! first difference, a stage (the animated diagram of the cluster) for each, and their current
//! differences.
//!
//! The view replaces the stage and the panels. The playback controls move both branches.

use crate::dialogs::branches::{branch_name_by_id, input_label, seek_to_pointer_callback};
use crate::shell::timeline::density_path;
use crate::shell::timeline_marks::{group_marks, mark_class_and_symbol};
use crate::stage::picture::picture;
use crate::state::{Command, Scene, SelectedItem, data_about_token};
use crate::widgets::icons::icon;
use crate::widgets::plot;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::clock::Time;
use switchyard_api::session::{BranchPoint, MetricDiff, ViewDiff};
use switchyard_api::trace::Event;
use switchyard_view::chart::gantt::Window;
use switchyard_view::frame::{ComparedBranch, Frame, StageSide};
use switchyard_view::numbers::{format_decimal, format_time};
use switchyard_view::text::Text;
use switchyard_view::wording;
use yew::{Html, html};

/// Maximum number of names in a list.
const NAMES_MAX: usize = 24;
/// Maximum number of differing tasks highlighted on the stages.
const HIGHLIGHTED_TASKS_MAX: usize = 200;
/// Number of columns in the event density chart.
const COLUMNS: usize = 120;

/// Renders the comparison of the current branch with `compared`. `scene` is the page's state, and
/// its `frame` is a snapshot of the run.
pub fn compare(scene: &Scene, compared: &ComparedBranch) -> Html {
    let compared_scene = Scene { frame: compared.frame.clone(), ..scene.clone() };
    let names = [scene.frame.branch, compared.frame.branch]
        .map(|id| branch_name_by_id(&scene.frame, scene.ui.lang, id));
    html! {
        <section class="race compare" id="stage" data-testid="compare-view" aria-label={scene.translate(Text::CompareTitle)} tabindex="-1">
            <Stylesheet text={include_str!("compare/style.css")} />
            <Stylesheet text={task_style(&scene.frame.branch_differences)} />
            <header class="strip">
                <h2>{ scene.translate(Text::CompareTitle) }</h2>
                { divergence(scene, compared, &names) }
                <button class="plain boxed" data-testid="close-compare" title={format!("{} (m)", scene.translate(Text::CompareClose))}
                    onclick={scene.command_callback(Command::Compare(None))}>{ icon("close") }<span class="word">{ scene.translate(Text::CompareClose) }</span></button>
            </header>
            <div class="compare-body">
                <div class="futures">
                    { branch_view(scene, compared, &names[0]) }
                    { branch_view(&compared_scene, compared, &names[1]) }
                </div>
                { differences(scene, &names) }
            </div>
        </section>
    }
}

/// Returns CSS that outlines the tasks whose location or running state differs between the
/// branches.
fn task_style(diff: &ViewDiff) -> String {
    // An element's `data-about` attribute lists tokens for the items that it shows.
    let marks = diff
        .tasks
        .iter()
        .take(HIGHLIGHTED_TASKS_MAX)
        .filter_map(|task| data_about_token(SelectedItem::Task(*task)));
    let selectors = marks.map(|token| format!(".compare .picture [data-about~=\"{token}\"]"));
    match selectors.collect::<Vec<_>>() {
        selectors if selectors.is_empty() => String::new(),
        selectors => selectors.join(",") + "{outline:1.5px dotted var(--ink);outline-offset:1px}",
    }
}

/// Renders the badge "A" or "B" for the branch at `index`.
fn side_badge(index: usize) -> Html {
    html! { <span class={format!("letter r-{index}")} aria-hidden="true">{ ["A", "B"][index] }</span> }
}

/// Renders the point where the branches diverge: the input that causes it, and the first event that
/// differs.
fn divergence(scene: &Scene, compared: &ComparedBranch, names: &[String; 2]) -> Html {
    let input_labels = compared
        .differing_inputs
        .each_ref()
        .map(|step| step.as_ref().map(|step| input_label(&step.input)));
    let cause =
        match &input_labels {
            [Some(left), Some(right)] => Some(scene.translate_with(
                Text::DivergenceByBothActions,
                &[&names[0], left, &names[1], right],
            )),
            [Some(left), None] => {
                Some(scene.translate_with(Text::DivergenceByAction, &[&names[0], left]))
            }
            [None, Some(right)] => {
                Some(scene.translate_with(Text::DivergenceByAction, &[&names[1], right]))
            }
            [None, None] => None,
        };
    let Some(cause) = cause else {
        return html! { <p class="parting soft" data-testid="parting">{ scene.translate(Text::DivergenceNever) }</p> };
    };

    let at =
        compared.differing_inputs.iter().flatten().map(|step| step.at).min().unwrap_or_default();
    let events =
        compared.branch_point.iter().flat_map(|branch_point| branch_point.events.iter().flatten());
    let seq = events.map(|event| event.seq.0).min();
    let frames = [&scene.frame, &compared.frame];

    html! {
        <div class="parting" data-testid="parting" data-seq={seq.map(|seq| seq.to_string())} data-at={at.0.to_string()}>
            <p><button class="link" title={scene.translate(Text::DivergenceHint)} onclick={scene.command_callback(Command::Seek(at))}>{ scene.translate_with(Text::DivergenceAt, &[&format_time(at)]) }</button>
                { " " }{ cause }</p>
            if let Some(BranchPoint { events, at: diverged_at, .. }) = &compared.branch_point {
                <p class="firsts"><span class="soft">{ scene.translate_with(Text::DivergenceFirstEvent, &[&seq.unwrap_or_default().to_string()]) }</span>
                    { for events.iter().enumerate().map(|(index, event)| html! {
                        <span class="first-event">{ side_badge(index) }<span class="unseen">{ format!("{}: ", names[index]) }</span>{ describe_event(scene, frames[index], event.as_ref(), *diverged_at) }</span>
                    }) }
                </p>
            } else {
                <p class="soft">{ scene.translate(Text::DivergenceNoneYet) }</p>
            }
        </div>
    }
}

/// Describes `event` of the branch in `frame`, including its time if that differs from `diverged_at`.
fn describe_event(
    scene: &Scene,
    frame: &Frame,
    event: Option<&Event>,
    diverged_at: Time,
) -> String {
    let Some(event) = event else {
        return scene.translate(Text::DivergenceNotSimulated).to_owned();
    };
    let sentence = wording::sentence(frame, scene.ui.lang, event);
    if event.at == diverged_at {
        sentence
    } else {
        scene.translate_with(Text::DivergenceEventAt, &[&sentence, &format_time(event.at)])
    }
}

/// Renders one branch: its timeline, its stage, and a description of what happened last.
fn branch_view(scene: &Scene, compared: &ComparedBranch, name: &str) -> Html {
    let view = &scene.frame.view;
    let index = usize::from(scene.frame.side == StageSide::Compared);
    let tally = &view.tally;
    let counts = [tally.completed, tally.running, tally.waiting + tally.submitting]
        .map(|count| count.to_string());
    let label = scene
        .translate_with(Text::CompareBranchSummary, &[name, &counts[0], &counts[1], &counts[2]]);
    html! {
        <section class="future-column" data-testid={format!("column-{}", ["a", "b"][index])} data-now={view.now.0.to_string()} aria-label={label}>
            <h3>{ side_badge(index) }<span class="future-name">{ name }</span>
                if index == 1 {
                    <button class="plain boxed" data-testid="swap" onclick={scene.command_callback(Command::SwitchBranch(scene.frame.branch))}>{ scene.translate(Text::CompareSwap) }</button>
                }
            </h3>
            { branch_timeline(scene, compared) }
            { picture(scene) }
            <p class="narration" data-testid="narration">{ wording::narrate(&scene.frame, scene.ui.lang).text }</p>
        </section>
    }
}

/// Renders the timeline of one branch: event density, markers, the divergence point and the
/// playhead.
fn branch_timeline(scene: &Scene, compared: &ComparedBranch) -> Html {
    let end_time = scene.frame.timeline_end;
    let timeline = &scene.frame.timeline;
    let position_style =
        |at: Time| plot::left_style(Window { from: Time::ZERO, to: end_time }.percent(at));
    let seek = seek_to_pointer_callback(scene, ".compare-strip", end_time);
    let diverged_at = compared.branch_point.as_ref().map(|branch_point| branch_point.at);
    html! {
        <div class="compare-strip" onpointerdown={seek.clone()} onpointermove={seek}>
            <svg class="density" viewBox={format!("0 0 {COLUMNS} 20")} preserveAspectRatio="none" aria-hidden="true">
                <path d={density_path(&timeline.density_heights(end_time, COLUMNS))} />
            </svg>
            <div class="rail"></div>
            { for group_marks(timeline.marks(), end_time.0 as f64 / 30.0).map(|group| {
                let (class, sign) = mark_class_and_symbol(group);
                html! { <span key={group[0].seq.0} {class} ~style={position_style(group[0].at)} aria-hidden="true">{ sign }</span> }
            }) }
            if let Some(at) = diverged_at { <span class="parted-line" ~style={position_style(at)} title={scene.translate_with(Text::DivergenceAt, &[&format_time(at)])}></span> }
            <span class="compare-now" ~style={position_style(scene.frame.view.now)} aria-hidden="true"></span>
        </div>
    }
}

fn differences(scene: &Scene, names: &[String; 2]) -> Html {
    let diff = &scene.frame.branch_differences;
    if diff.is_empty() {
        return html! { <p class="soft" data-testid="no-difference">{ scene.translate(Text::CompareNoDifference) }</p> };
    }
    let control = diff.control.iter().map(|id| scene.frame.replica_name(*id));
    let nodes = control
        .chain(diff.workers.iter().map(|id| scene.frame.node_name(*id)))
        .take(NAMES_MAX)
        .collect();
    let tasks =
        diff.tasks.iter().take(NAMES_MAX).map(|task| scene.frame.task_name(*task)).collect();
    html! {
        <section class="differences" aria-label={scene.translate(Text::CompareMetrics)}>
            <h3>{ scene.translate(Text::CompareMetrics) }</h3>
            <ul class="gaps">{ for diff.figures.iter().map(|metric| metric_difference(scene, metric, names)) }</ul>
            { name_list(scene, Text::CompareNodes, nodes, diff.control.len() + diff.workers.len()) }
            { name_list(scene, Text::CompareTasks, tasks, diff.tasks.len()) }
        </section>
    }
}

/// Renders `names`, which are the first of `count` items, and the number omitted. Renders nothing
/// if there are none.
fn name_list(scene: &Scene, label: Text, names: Vec<String>, count: usize) -> Html {
    if names.is_empty() {
        return html! {};
    }
    let omitted_count = count - names.len();
    html! {
        <p><span class="soft">{ scene.translate(label) }{ ": " }</span>{ names.join(", ") }
            if omitted_count > 0 { { " " }{ scene.translate_with(Text::AndMore, &[&omitted_count.to_string()]) } }
        </p>
    }
}

/// Renders the value of a metric (`figure`) in the current branch (`here`) and the compared one
/// (`there`), and the signed difference of the second from the first.
fn metric_difference(scene: &Scene, metric: &MetricDiff, names: &[String; 2]) -> Html {
    let value = |value: f64| {
        if value.fract() == 0.0 { format_decimal(value, 0) } else { format_decimal(value, 3) }
    };
    let (sign, gap) = if metric.there > metric.here {
        ("+", metric.there - metric.here)
    } else {
        ("−", metric.here - metric.there)
    };
    html! {
        <li key={metric.figure} data-testid="figure-differs">
            <span class="soft">{ metric_name(scene, metric.figure) }</span>
            { for [metric.here, metric.there].into_iter().enumerate().map(|(index, branch_value)| html! {
                <>{ side_badge(index) }<span class="unseen">{ format!("{}: ", names[index]) }</span><b>{ value(branch_value) }</b></>
            }) }
            <i>{ sign }{ value(gap) }</i>
        </li>
    }
}

/// Renders the translated name of `metric`, or its key as used in scenario files if there is no
/// translation.
fn metric_name(scene: &Scene, metric: &'static str) -> Html {
    let text = match metric {
        "control.term" => Text::CompareTerm,
        "control.offices" => Text::CompareLeadersElected,
        "control.entries" => Text::CompareEntries,
        "tally.arrived" => Text::CompareArrived,
        "tally.waiting" => Text::CompareWaiting,
        "tally.running" => Text::CompareRunning,
        "tally.completed" => Text::CompareCompleted,
        "tally.rejected" => Text::CompareRejected,
        "tally.requeued" => Text::CompareRequeued,
        "all.wait.mean" => Text::CompareWaitMean,
        "all.turnaround.mean" => Text::CompareTurnaroundMean,
        "all.turnaround.p99" => Text::CompareTurnaroundP99,
        "throughput" => Text::CompareThroughput,
        "utilisation" => Text::CompareUtilisation,
        "missed" => Text::CompareMissed,
        _ => return html! { <code>{ metric }</code> },
    };
    html! { { scene.translate(text) } }
}
