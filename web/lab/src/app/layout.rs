//! The layout of the laboratory page, whose root component is `Lab`: the header, the input
//! selector, the figure, and the search panels next to it.

use super::{Displayed, InputOrigin, Lab, Message, SearchTarget};
use crate::address::Query;
use crate::browser;
use crate::chooser::Chooser;
use crate::controls::{error_alert, icon};
use crate::editor::Editor;
use crate::explore::Explore;
use crate::futures::Futures;
use crate::hunt::Hunt;
use crate::share::Share;
use std::rc::Rc;
use switchyard_browser::header_html;
use switchyard_navigation::{SiteSection, header};
use switchyard_text::translate;
use web_sys::HtmlInputElement;
use yew::{Context, Event, Html, MouseEvent, TargetCast, html};

impl Lab {
    /// Renders the whole page.
    pub(super) fn page(&self, cx: &Context<Self>) -> Html {
        let language = self.language;
        let (editor_error, page_error) = match &self.error {
            Some((InputOrigin::Editor, error)) if self.editing => (Some(error.clone()), None),
            error => (None, error.as_ref().map(|(_, error)| error)),
        };
        let unsaved = translate!(
            language,
            "This browser cannot save your work. It may be lost when you leave or reload the page.",
            "此浏览器无法保存你的内容，离开或刷新页面后可能丢失。"
        );

        html! {
            <>
                { self.top_bar(cx) }
                <main class="parts">
                    <div class="bench">
                        { self.introduction() }
                        { self.source_picker(cx) }
                        if let Some(error) = page_error { { error_alert("error", error) } }
                        if let Some(InputOrigin::File { note: Some(note), .. }) = self.displayed.as_ref().map(|displayed| &displayed.view_settings.origin) {
                            <p class="soft" role="status" data-testid="sheet-note">{ note }</p>
                        }
                        if self.drafts.has_unsaved_work() { { error_alert("unsaved", &unsaved) } }
                        if self.editing { { self.editor(cx, editor_error) } }
                        <section class="card" aria-labelledby="headline" aria-busy={self.pending.is_some().to_string()}>
                            <div ref={&self.picture_ref}>{ self.figure(cx) }</div>
                        </section>
                        if let (Some(displayed), Some(target)) = (&self.displayed, &self.search_target) { { self.futures_panel(displayed, target) } }
                    </div>
                    <div class="side">
                        if let Some(target) = &self.search_target { { self.search_panels(cx, target) } }
                        if let Some(displayed) = &self.displayed { { self.share_panel(cx, displayed) } }
                        { self.file_formats_help() }
                    </div>
                </main>
            </>
        }
    }

    /// Renders only the figure, for an iframe in another page.
    pub(super) fn embedded_page(&self, cx: &Context<Self>) -> Html {
        html! {
            <main class="embedded">
                <div ref={&self.picture_ref}>
                    if let Some((_, error)) = &self.error { { error_alert("error", error) } }
                    { self.figure(cx) }
                    if let Some(address) = self.current_url() {
                        <p class="open"><a href={address} target="_blank" rel="noopener" data-testid="open-lab">
                            { translate!(self.language, "Open in Switchyard", "在 Switchyard 中打开") }
                        </a></p>
                    }
                </div>
            </main>
        }
    }

    fn editor(&self, cx: &Context<Self>, error: Option<String>) -> Html {
        let input = self.input_text();
        let text = self.drafts.typed().unwrap_or(input);
        html! {
            <Editor text={text.to_owned()} is_changed={text != input} has_earlier={self.drafts.has_earlier(input)}
                {error} language={self.language} request={cx.link().callback(Message::Editor)} />
        }
    }

    fn top_bar(&self, cx: &Context<Self>) -> Html {
        let language = self.language;
        // The URL fragment identifies the input, so move the focus without navigating.
        let skip = |event: MouseEvent| {
            event.prevent_default();
            browser::focus_first("#headline");
        };
        let theme = translate!(language, "Light or dark", "浅色或深色");
        html! {
            <header class="top">
                <a class="skip" href="#headline" onclick={skip}>{ translate!(language, "Skip to the picture", "跳到图") }</a>
                { header_html(header::navigation("../", language, Some(SiteSection::Laboratory))) }
                { header_html(header::search_button(language)) }
                <div class="tools">
                    <button data-testid="language" lang={language.other().tag()} onclick={cx.link().callback(|_| Message::ToggleLanguage)}>
                        { translate!(language, "中文", "English") }
                    </button>
                    <details class="site-menu">
                        { header_html(header::menu_summary(language)) }
                        <div>
                            { header_html(header::site_map("../", language)) }
                            <button data-testid="theme" onclick={|_| browser::toggle_theme()}>{ theme }</button>
                        </div>
                    </details>
                </div>
            </header>
        }
    }

    /// Renders the page's title and its purpose.
    fn introduction(&self) -> Html {
        html! {
            <div class="purpose" data-testid="purpose">
                <h1>{ SiteSection::Laboratory.name(self.language) }</h1>
                <p>{ translate!(
                    self.language,
                    "Find out whether a design can go wrong: search thousands of runs for one that breaks a rule, and cut it down to a few steps. Some examples are flawed on purpose.",
                    "检验一个设计会不会出错：从成千上万次运行中找出违反规则的那一次，再把它精简到几步。有些示例是故意留了缺陷的。"
                ) }</p>
            </div>
        }
    }

    /// Renders the chooser of built-in examples, the open and edit buttons, and the input's
    /// summary.
    fn source_picker(&self, cx: &Context<Self>) -> Html {
        let language = self.language;
        let chosen = match self.requested.origin {
            InputOrigin::Chooser => self.requested.source.as_string(),
            _ => self.url_fragment().map(str::to_owned),
        };
        let mut builtins = self.catalogue.groups.iter().flat_map(|(_, members)| members);
        let value = chosen
            .filter(|chosen| builtins.any(|example| example.name == *chosen))
            .unwrap_or_default();

        let choose =
            cx.link().callback(|name: String| Message::Open(name.into(), InputOrigin::Chooser));
        let onchange = cx.link().batch_callback(|event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let file = input.files()?.get(0);
            // Clear the input, so that the same file can be chosen again after it has been edited.
            input.set_value("");
            file.map(Message::OpenFile)
        });

        let summary = self
            .displayed
            .as_ref()
            .map_or("", |displayed| displayed.rendered.info.summary.get(language));
        let is_search_result = self
            .displayed
            .as_ref()
            .is_some_and(|displayed| displayed.view_settings.origin == InputOrigin::Search);
        let target = if is_search_result { self.search_target.as_ref() } else { None };

        html! {
            <div class="subject">
                <div class="row">
                    <Chooser catalogue={Rc::clone(&self.catalogue)} name={value.clone()} title={self.title().to_owned()} {language} {choose} />
                    <label class="button">
                        { icon("M2 12.5v-9h4l1.5 2H14v7z") }{ translate!(language, "Open a file", "打开文件") }
                        <input class="unseen" type="file" data-testid="open" {onchange} />
                    </label>
                    <button data-testid="edit" aria-expanded={self.editing.to_string()} onclick={cx.link().callback(|_| Message::ToggleEditor)}>
                        { icon("M2.5 13.5l.8-3.2 7.7-7.8 2.5 2.5-7.8 7.7z") }{ translate!(language, "Edit", "编辑") }
                    </button>
                </div>
                <p class="soft" data-testid="about">
                    if let Some(source) = target.map(|target| target.source.clone()) {
                        { translate!(language, "The search found this run. ", "这是搜索找到的运行。") }
                        <button class="link" data-testid="back" onclick={cx.link().callback(move |_| Message::Open(source.clone(), InputOrigin::Address))}>
                            { translate!(language, "Back to the scenario", "返回原场景") }
                        </button>
                    } else if !summary.is_empty() {
                        { summary }
                    }
                </p>
                <switchyard-related of={(!value.is_empty()).then(|| format!("lab/#{value}"))} lang={language.tag()} />
            </div>
        }
    }

    /// Renders `Hunt`, the search for a seed under which a condition holds, and `Explore`, the
    /// model checker.
    fn search_panels(
        &self,
        cx: &Context<Self>,
        SearchTarget { source, about: input_info, condition, typed: is_user_typed, generation }: &SearchTarget,
    ) -> Html {
        let language = self.language;
        let show =
            cx.link().callback(|text: String| Message::Open(text.into(), InputOrigin::Search));
        let choose = cx.link().callback(Message::SetCondition);
        html! {
            <div key={*generation} class="searches">
                if !input_info.conditions.is_empty() {
                    <Hunt source={source.clone()} conditions={input_info.conditions.clone()} condition={condition.clone()} typed={*is_user_typed} {language} {choose} show={&show} />
                }
                if input_info.explorable { <Explore source={source.clone()} {language} {show} /> }
            </div>
        }
    }

    /// Renders the panel that samples continuations of a randomised run. The first suggested
    /// condition is a violation, so the panel is hidden if that condition is selected and the run
    /// has no violation.
    fn futures_panel(
        &self,
        displayed: &Displayed,
        SearchTarget { about: input_info, condition, .. }: &SearchTarget,
    ) -> Html {
        let has_no_violation = displayed
            .rendered
            .caption
            .as_ref()
            .map_or(displayed.view_settings.origin != InputOrigin::Search, |caption| {
                caption.holds != Some(false)
            });
        let is_first = input_info.conditions.first().is_some_and(|first| first.en == *condition);
        if displayed.rendered.info.conditions.is_empty()
            || condition.is_empty()
            || (has_no_violation && is_first)
        {
            return Html::default();
        }
        let suggested = input_info.conditions.iter().find(|suggestion| suggestion.en == *condition);
        let condition_label = suggested
            .map_or(condition.as_str(), |suggestion| suggestion.get(self.language))
            .to_owned();
        html! { <Futures source={displayed.view_settings.source.clone()} condition={condition.clone()} {condition_label} options={self.draw_options(&displayed.view_settings)} /> }
    }

    fn share_panel(&self, cx: &Context<Self>, displayed: &Displayed) -> Html {
        // A snippet names a diagram, so that of the cluster embeds the first one instead.
        let view = displayed.rendered.view.or(displayed.rendered.views.first().copied());
        let query = Query { view, ..displayed.view_settings.query.clone() };
        let link = if displayed.drawing.is_some() { self.url_fragment() } else { None };
        let snippet = link.map(|link| {
            query.embed_snippet(&browser::page_url(), link, self.title(), self.language)
        });
        let save_figure =
            displayed.drawing.as_ref().map(|_| cx.link().callback(|_| Message::SaveFigure));
        let save_text = cx.link().callback(|_| Message::SaveText);
        let lacks_edit = self.drafts.typed().is_some_and(|text| text != self.input_text());
        html! { <Share address={self.current_url()} {snippet} {save_figure} {save_text} {lacks_edit} language={self.language} /> }
    }

    fn file_formats_help(&self) -> Html {
        html! {
            <section aria-labelledby="files-title">
                <h2 id="files-title">{ translate!(self.language, "Your own files", "你自己的文件") }</h2>
                <p class="soft">{ translate!(
                    self.language,
                    "Drop one anywhere on this page: a history of Jepsen, Elle or porcupine, a CSV or xlsx table, a ShiViz log, an OpenTelemetry or Jaeger trace, or a scenario. A cluster or a workload goes on to the playground. It is read in this browser and sent nowhere.",
                    "把文件拖到本页任意位置：Jepsen、Elle 或 porcupine 的历史，CSV 或 xlsx 表格，ShiViz 日志，OpenTelemetry 或 Jaeger 追踪数据，或者场景文件。集群和工作负载文件会转到演练场打开。文件只在本浏览器中读取，不会发往别处。"
                ) }</p>
            </section>
        }
    }
}
