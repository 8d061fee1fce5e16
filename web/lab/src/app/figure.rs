//! Renders the main figure: the verdict, the display options, the picture and the explanation.

use super::{Displayed, InputOrigin, Lab, Message};
use crate::address::{Query, view_key};
use crate::browser;
use crate::controls::{Select, icon_button, verdict_icon};
use crate::pager::Pager;
use crate::picture::Picture;
use crate::playback::Playback;
use crate::time_window::WindowMove;
use std::rc::Rc;
use switchyard_diagram::{Caption, Drawing, View};
use switchyard_text::translate;
use yew::{Context, Html, classes, html};

/// The maximum number of selectable items (stops) for which a picture that shows its whole time
/// range needs no zoom controls.
const UNZOOMED_STOPS_MAX: usize = 40;

impl Lab {
    /// Renders the content of the main card.
    pub(super) fn figure(&self, cx: &Context<Self>) -> Html {
        let language = self.language;
        let Some(displayed) = &self.displayed else {
            let message = match self.error {
                Some(_) => translate!(language, "There is nothing to show.", "没有可显示的内容。"),
                None => translate!(language, "Loading the laboratory …", "正在加载实验室……"),
            };
            return html! { <h2 id="headline" class="loading" tabindex="-1">{ message }</h2> };
        };

        let input_info = &displayed.rendered.info;
        // There are two searches: exploring all interleavings, and a "hunt" through random seeds
        // for a run that meets one of `conditions`.
        let awaits_search = displayed.rendered.consistency.is_none()
            && displayed.drawing.is_none()
            && (input_info.explorable || !input_info.conditions.is_empty());
        let caption = match &displayed.rendered.caption {
            Some(caption) if !awaits_search => caption,
            _ => return self.placeholder(displayed),
        };

        html! {
            <>
                <div class="verdict" role="status">
                    <h2 id="headline" data-testid="headline" tabindex="-1">
                        if caption.holds.is_some() { { verdict_icon(caption.holds) } }
                        <span>{ &caption.headline }</span>
                    </h2>
                    <p class="soft" data-testid="summary">{ &caption.summary }</p>
                </div>
                if !self.embedded && caption.holds != Some(false) && !input_info.conditions.is_empty() && displayed.view_settings.origin != InputOrigin::Search {
                    <p class="soft nudge">
                        { translate!(language, "This is one run of many. ", "这只是许多次运行中的一次。") }
                        <button class="link" onclick={|_| browser::click_button("#hunt.main")}>{ translate!(language, "Search the other runs", "搜寻其他运行") }</button>
                    </p>
                }
                if self.embedded { { self.playback(cx, displayed) } } else { { self.display_controls(cx, displayed) } }
                if let Some(drawing) = &displayed.drawing {
                    <Picture id="picture" label={caption.headline.clone()} drawing={Rc::clone(drawing)} cards={displayed.rendered.cards.clone()} {language}>{ reasons(caption) }</Picture>
                } else {
                    { reasons(caption) }
                }
            </>
        }
    }

    /// Renders the playback controls if the picture shows a state of the cluster.
    fn playback(&self, cx: &Context<Self>, displayed: &Displayed) -> Html {
        let (Some(event), Some(drawing)) = (displayed.rendered.event.clone(), &displayed.drawing)
        else {
            return Html::default();
        };
        let last = drawing.whole.1;
        // The controls answer at once, before the worker has drawn the requested state.
        let index = self.requested.window.map_or(last, |(start, _)| start.min(last));
        let seek = cx
            .link()
            .callback(|index: u32| Message::SetTimeWindow(Some((index.into(), index.into()))));
        // The key ends the playback when another input is opened.
        let key = displayed.rendered.info.link.clone().unwrap_or_default();
        html! { <Playback {key} index={index as u32} last={last as u32} {event} language={self.language} {seek} /> }
    }

    /// Renders a placeholder for an input without a picture: an experiment for which no search has
    /// found a run yet, or a scheduler run, which only the playground (the simulator's main page)
    /// can show.
    fn placeholder(&self, displayed: &Displayed) -> Html {
        let language = self.language;
        let input_info = &displayed.rendered.info;
        let is_search_result = displayed.view_settings.origin == InputOrigin::Search;
        let (headline, message) = match (&input_info.playground_link, is_search_result) {
            (Some(_), true) => (
                translate!(language, "The hunt has found a run.", "已找到一次运行。"),
                translate!(
                    language,
                    "It is a run of the scheduler, which the playground shows.",
                    "这是调度器的运行，可以在演练场中观看。"
                ),
            ),
            _ => (
                translate!(language, "Can it go wrong?", "它会出错吗？"),
                translate!(
                    language,
                    "Let the search look for a run in which it does.",
                    "让搜索去找一次出错的运行。"
                ),
            ),
        };

        let offers_search = !is_search_result && !self.embedded;
        let can_hunt = !input_info.conditions.is_empty();
        // Only the button of a search that is not running has the class `main`.
        html! {
            <div class="verdict invitation">
                <h2 id="headline" data-testid="headline" tabindex="-1">{ headline }</h2>
                <p class="soft">{ message }</p>
                <p class="row">
                    if offers_search && can_hunt {
                        <button class="main" onclick={|_| browser::click_button("#hunt.main")}>{ translate!(language, "Hunt for a run", "搜寻一次运行") }</button>
                    }
                    if offers_search && input_info.explorable {
                        <button class={(!can_hunt).then_some("main")} onclick={|_| browser::click_button("#explore.main")}>{ translate!(language, "Explore all interleavings", "遍历所有交错") }</button>
                    }
                    if let Some(link) = &input_info.playground_link {
                        <a class={classes!("button", is_search_result.then_some("main"))} href={format!("../play/#{link}")}>{ translate!(language, "Open in the playground", "在演练场中打开") }</a>
                    }
                </p>
            </div>
        }
    }

    fn display_controls(&self, cx: &Context<Self>, displayed: &Displayed) -> Html {
        let language = self.language;
        let rendered = &displayed.rendered;
        // The URL may use an alias of the consistency model, which the web worker resolves.
        let model = if rendered.consistency.is_some() {
            [&self.requested.query.consistency, &rendered.consistency].into_iter().find_map(|key| {
                self.catalogue.models.iter().find(|model| Some(&model.key) == key.as_ref())
            })
        } else {
            None
        };

        // Omit the model's definition if the summary already contains it.
        let summary = rendered.caption.as_ref().map_or("", |caption| &caption.summary);
        let definition = model
            .map(|model| model.definition.get(language))
            .filter(|definition| !summary.contains(definition));

        let zoom_controls = match &displayed.drawing {
            Some(drawing) if rendered.event.is_none() => self.zoom_controls(cx, drawing),
            _ => None,
        };
        let pager = displayed
            .drawing
            .as_ref()
            .and_then(|drawing| Pager::new(&rendered.pages, self.requested.window, drawing.window));
        let has_several_views = rendered.views.len() + usize::from(rendered.has_cluster) > 1;
        if !has_several_views
            && rendered.event.is_none()
            && model.is_none()
            && zoom_controls.is_none()
        {
            return Html::default();
        }

        html! {
            <div class="choices">
                <div class="row">
                    if has_several_views {
                        <div class="views" role="group" aria-label={translate!(language, "View", "视图")}>
                            if rendered.has_cluster { { self.view_button(cx, None, rendered.view) } }
                            { for rendered.views.iter().map(|view| self.view_button(cx, Some(*view), rendered.view)) }
                        </div>
                    }
                    if let Some(model) = model { { self.model_field(cx, &model.key) } }
                    if rendered.keys.len() > 1 && rendered.view == Some(View::Operations) { { self.key_field(cx, &rendered.keys) } }
                    { zoom_controls }
                </div>
                if let Some(definition) = definition { <p class="soft" data-testid="definition">{ definition }</p> }
                { self.playback(cx, displayed) }
                if let Some(pager) = pager { { pager.view(language, &cx.link().callback(|page| Message::SetTimeWindow(Some(page)))) } }
            </div>
        }
    }

    fn model_field(&self, cx: &Context<Self>, chosen: &str) -> Html {
        let language = self.language;
        let query = self.requested.query.clone();
        let choose = cx.link().callback(move |key| {
            Message::SetQuery(Query { consistency: Some(key), ..query.clone() })
        });
        html! {
            <span class="field">
                <label for="consistency">{ translate!(language, "Consistency model", "一致性模型") }</label>
                <Select id="consistency" value={chosen.to_owned()} {choose}>
                    { for self.catalogue.models.iter().map(|model| html! { <option value={model.key.clone()}>{ model.name.get(language) }</option> }) }
                </Select>
            </span>
        }
    }

    fn key_field(&self, cx: &Context<Self>, keys: &[String]) -> Html {
        let language = self.language;
        let query = self.requested.query.clone();
        let value = query.key.clone().filter(|key| keys.contains(key)).unwrap_or_default();
        let choose = cx.link().callback(move |key: String| {
            Message::SetQuery(Query {
                key: Some(key).filter(|key| !key.is_empty()),
                ..query.clone()
            })
        });
        html! {
            <span class="field">
                <label for="key">{ translate!(language, "Key", "键") }</label>
                <Select id="key" {value} {choose}>
                    <option value="">{ translate!(language, "automatic", "自动") }</option>
                    { for keys.iter().map(|key| html! { <option value={key.clone()}>{ key }</option> }) }
                </Select>
            </span>
        }
    }

    /// Renders the button for a diagram or, if `view` is `None`, for the cluster.
    fn view_button(&self, cx: &Context<Self>, view: Option<View>, current: Option<View>) -> Html {
        let query = Query { view, ..self.requested.query.clone() };
        let onclick = cx.link().callback(move |_| Message::SetQuery(query.clone()));
        let name = match view {
            None => translate!(self.language, "Cluster", "集群"),
            Some(View::Operations) => translate!(self.language, "Operations", "操作"),
            Some(View::Messages) => translate!(self.language, "Messages", "消息"),
        };
        html! { <button data-testid={view.map_or("cluster", view_key)} aria-pressed={(current == view).to_string()} {onclick}>{ name }</button> }
    }

    fn zoom_controls(&self, cx: &Context<Self>, drawing: &Drawing) -> Option<Html> {
        let language = self.language;
        // `window` is the visible time range, and `whole` is that of the entire run.
        let is_zoomed_out = WindowMove::ZoomOut.apply(drawing.window, drawing.whole).is_none();
        if is_zoomed_out
            && drawing.stops.len() <= UNZOOMED_STOPS_MAX
            && self.requested.window.is_none()
        {
            return None;
        }
        let button = |id, label, path, window: Option<Option<(i64, i64)>>| {
            icon_button(
                id,
                label,
                path,
                window.map(|window| cx.link().callback(move |_| Message::SetTimeWindow(window))),
            )
        };
        let after = |change: WindowMove| change.apply(drawing.window, drawing.whole).map(Some);
        Some(html! {
            <div class="moves" role="group" aria-label={translate!(language, "Time", "时间")}>
                { button("earlier", translate!(language, "Earlier", "更早"), "M7 4 3 8l4 4M3 8h10", after(WindowMove::Earlier)) }
                { button("later", translate!(language, "Later", "更晚"), "M9 4l4 4-4 4M13 8H3", after(WindowMove::Later)) }
                { button("wider", translate!(language, "Zoom out", "缩小"), "M3 8h10", after(WindowMove::ZoomOut)) }
                { button("closer", translate!(language, "Zoom in", "放大"), "M3 8h10M8 3v10", after(WindowMove::ZoomIn)) }
                { button("reset", translate!(language, "Reset zoom", "恢复初始范围"), "M3 2.5V6h3.5M3.4 6A5 5 0 1 1 3.2 9.5", self.requested.window.map(|_| None)) }
            </div>
        })
    }
}

fn reasons(caption: &Caption) -> Html {
    let reason = |(question, answer): &(String, String)| html! { <div><dt>{ question }</dt><dd>{ answer }</dd></div> };
    html! {
        <>
            if !caption.reasons.is_empty() {
                <dl class="reasons" data-testid="reasons">{ for caption.reasons.iter().map(reason) }</dl>
            }
            if !caption.facts.is_empty() {
                <ul class="facts" data-testid="facts">{ for caption.facts.iter().map(|fact| html! { <li>{ fact }</li> }) }</ul>
            }
        </>
    }
}
