//! The figure: headline, choices, picture and reasons.

use super::{Displayed, Lab, Message, Origin};
use crate::address::{Query, view_key};
use crate::browser;
use crate::controls::{Select, icon_button, verdict_sign};
use crate::pager::Pager;
use crate::picture::Picture;
use crate::window::WindowMove;
use std::rc::Rc;
use switchyard_diagram::{Caption, Drawing, View};
use switchyard_text::translate;
use yew::{Context, Html, classes, html};

/// A picture with no more stops than this needs no closer look.
const UNZOOMED_STOPS_MAX: usize = 40;

impl Lab {
    /// The content of the main card.
    pub(super) fn figure(&self, cx: &Context<Self>) -> Html {
        let language = self.language;
        let Some(seen) = &self.displayed else {
            let words = match self.error {
                Some(_) => translate!(language, "There is nothing to show.", "没有可显示的内容。"),
                None => translate!(language, "Loading the laboratory …", "正在加载实验室……"),
            };
            return html! { <h2 id="headline" class="loading" tabindex="-1">{ words }</h2> };
        };
        let about = &seen.shown.about;
        let is_unrun = seen.shown.consistency.is_none()
            && seen.drawing.is_none()
            && (about.explorable || !about.conditions.is_empty());
        let Some(story) = seen.shown.story.as_ref().filter(|_| !is_unrun) else { return self.placeholder(seen) };
        html! {
            <>
                <div class="verdict" role="status">
                    <h2 id="headline" data-testid="headline" tabindex="-1">
                        if story.holds.is_some() { { verdict_sign(story.holds) } }
                        <span>{ &story.headline }</span>
                    </h2>
                    <p class="soft" data-testid="summary">{ &story.summary }</p>
                </div>
                if !self.embedded && story.holds != Some(false) && !about.conditions.is_empty() && seen.view_settings.origin != Origin::Search {
                    <p class="soft nudge">
                        { translate!(language, "This is one run of many. ", "这只是许多次运行中的一次。") }
                        <button class="link" onclick={|_| browser::press("#hunt.main")}>{ translate!(language, "Hunt through the others", "搜寻其他运行") }</button>
                    </p>
                }
                if !self.embedded { { self.choices(cx, seen) } }
                if let Some(drawing) = &seen.drawing {
                    <Picture id="picture" label={story.headline.clone()} drawing={Rc::clone(drawing)} {language}>{ reasons(story) }</Picture>
                } else {
                    { reasons(story) }
                }
            </>
        }
    }

    /// In the place of a picture: a setting has no run before a search finds one, and the playground shows the scheduler's.
    fn placeholder(&self, seen: &Displayed) -> Html {
        let language = self.language;
        let about = &seen.shown.about;
        let is_finding = seen.view_settings.origin == Origin::Search;
        let (headline, words) = match (&about.playground, is_finding) {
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
                translate!(language, "Let the search look for a run in which it does.", "让搜索去找一次出错的运行。"),
            ),
        };
        let offered = !is_finding && !self.embedded;
        let hunted = !about.conditions.is_empty();
        // Only the button of a search that is not running has the class `main`.
        html! {
            <div class="verdict invitation">
                <h2 id="headline" data-testid="headline" tabindex="-1">{ headline }</h2>
                <p class="soft">{ words }</p>
                <p class="row">
                    if offered && hunted {
                        <button class="main" onclick={|_| browser::press("#hunt.main")}>{ translate!(language, "Hunt for a run", "搜寻一次运行") }</button>
                    }
                    if offered && about.explorable {
                        <button class={(!hunted).then_some("main")} onclick={|_| browser::press("#explore.main")}>{ translate!(language, "Explore all interleavings", "遍历所有交错") }</button>
                    }
                    if let Some(link) = &about.playground {
                        <a class={classes!("button", is_finding.then_some("main"))} href={format!("../play/#{link}")}>{ translate!(language, "Open in the playground", "在演练场中打开") }</a>
                    }
                </p>
            </div>
        }
    }

    fn choices(&self, cx: &Context<Self>, seen: &Displayed) -> Html {
        let language = self.language;
        let shown = &seen.shown;
        // The address may have an alias, which the worker resolves.
        let model = [&self.requested.query.consistency, &shown.consistency]
            .into_iter()
            .find_map(|key| self.catalogue.models.iter().find(|model| Some(&model.key) == key.as_ref()))
            .filter(|_| shown.consistency.is_some());
        // Under some models the summary is the definition.
        let summary = shown.story.as_ref().map_or("", |story| &story.summary);
        let definition = model.map(|it| it.definition.of(language)).filter(|definition| !summary.contains(definition));
        let moves = seen.drawing.as_ref().and_then(|drawing| self.zoom_controls(cx, drawing));
        let pager = seen.drawing.as_ref().and_then(|it| Pager::new(&shown.pages, self.requested.window, it.window));
        if shown.views.len() < 2 && model.is_none() && moves.is_none() {
            return Html::default();
        }
        html! {
            <div class="choices">
                <div class="row">
                    if shown.views.len() > 1 {
                        <div class="views" role="group" aria-label={translate!(language, "View", "视图")}>
                            { for shown.views.iter().map(|view| self.view_button(cx, *view, shown.view)) }
                        </div>
                    }
                    if let Some(model) = model { { self.model_field(cx, &model.key) } }
                    if shown.keys.len() > 1 && shown.view == Some(View::Operations) { { self.key_field(cx, &shown.keys) } }
                    { moves }
                </div>
                if let Some(definition) = definition { <p class="soft" data-testid="definition">{ definition }</p> }
                if let Some(pager) = pager { { pager.view(language, &cx.link().callback(|page| Message::Window(Some(page)))) } }
            </div>
        }
    }

    fn model_field(&self, cx: &Context<Self>, chosen: &str) -> Html {
        let language = self.language;
        let query = self.requested.query.clone();
        let choose = cx.link().callback(move |key| Message::Choose(Query { consistency: Some(key), ..query.clone() }));
        html! {
            <span class="field">
                <label for="consistency">{ translate!(language, "Consistency model", "一致性模型") }</label>
                <Select id="consistency" value={chosen.to_owned()} {choose}>
                    { for self.catalogue.models.iter().map(|it| html! { <option value={it.key.clone()}>{ it.name.of(language) }</option> }) }
                </Select>
            </span>
        }
    }

    fn key_field(&self, cx: &Context<Self>, keys: &[String]) -> Html {
        let language = self.language;
        let query = self.requested.query.clone();
        let value = query.key.clone().filter(|key| keys.contains(key)).unwrap_or_default();
        let choose = cx.link().callback(move |key: String| {
            Message::Choose(Query { key: Some(key).filter(|key| !key.is_empty()), ..query.clone() })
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

    fn view_button(&self, cx: &Context<Self>, view: View, shown: Option<View>) -> Html {
        let query = Query { view: Some(view), ..self.requested.query.clone() };
        let onclick = cx.link().callback(move |_| Message::Choose(query.clone()));
        let name = match view {
            View::Operations => translate!(self.language, "Operations", "操作"),
            View::Messages => translate!(self.language, "Messages", "消息"),
        };
        html! { <button data-testid={view_key(view)} aria-pressed={(shown == Some(view)).to_string()} {onclick}>{ name }</button> }
    }

    fn zoom_controls(&self, cx: &Context<Self>, drawing: &Drawing) -> Option<Html> {
        let language = self.language;
        let is_whole = WindowMove::ZoomOut.apply(drawing.window, drawing.whole).is_none();
        if is_whole && drawing.stops.len() <= UNZOOMED_STOPS_MAX && self.requested.window.is_none() {
            return None;
        }
        let button = |id, label, path, window: Option<Option<(i64, i64)>>| {
            icon_button(id, label, path, window.map(|window| cx.link().callback(move |_| Message::Window(window))))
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

fn reasons(story: &Caption) -> Html {
    let reason = |(question, answer): &(String, String)| html! { <div><dt>{ question }</dt><dd>{ answer }</dd></div> };
    html! {
        <>
            if !story.reasons.is_empty() {
                <dl class="reasons" data-testid="reasons">{ for story.reasons.iter().map(reason) }</dl>
            }
            if !story.facts.is_empty() {
                <ul class="facts" data-testid="facts">{ for story.facts.iter().map(|fact| html! { <li>{ fact }</li> }) }</ul>
            }
        </>
    }
}
