//! The markup of the embed dialog: options, preview and snippet.

use super::{
    EmbedDialog, HEIGHT_RANGE, Msg, PICTURE_FILE, PREVIEW_WIDTHS, PictureLocation, RUN_FILE,
};
use crate::state::{Scene, filter_callback};
use crate::widgets::draft_input::DraftInput;
use crate::widgets::form::{checkbox, labelled_select};
use crate::{page_url, panels};
use switchyard_view::embed::snippet::{SnippetForm, data_url, is_local_host};
use switchyard_view::numbers::{format_bytes, format_time};
use switchyard_view::panel::Tab;
use switchyard_view::share;
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::Theme;
use web_sys::{HtmlInputElement, HtmlTextAreaElement, Url};
use yew::{Context, Event, FocusEvent, Html, InputEvent, TargetCast, classes, html};

impl EmbedDialog {
    /// Renders the option controls. The stage is the animated picture of the run.
    pub(super) fn option_controls(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let option = |key: &str, text: Text| (key.to_owned(), scene.translate(text).to_owned());
        let forms = [
            ("element", Text::EmbedDialogElement),
            ("frame", Text::EmbedDialogFrame),
            ("picture", Text::EmbedDialogPicture),
        ]
        .map(|(key, text)| option(key, text));
        let tabs = panels::available_tabs(scene);
        let mut panel_options = vec![option("none", Text::EmbedDialogNoPanel)];
        panel_options.extend(tabs.iter().map(|tab| option(tab.key(), tab.label())));
        let start_options = [
            (
                "now".to_owned(),
                scene.translate_with(Text::EmbedDialogNow, &[&format_time(self.at)]),
            ),
            option("start", Text::EmbedDialogStart),
        ];
        let visitor_default = option("own", Text::EmbedDialogReaderSetting);
        let themes = [
            visitor_default.clone(),
            option("light", Text::EmbedDialogLight),
            option("dark", Text::EmbedDialogDark),
        ];
        let langs = [
            visitor_default,
            ("en".to_owned(), "English".to_owned()),
            ("zh".to_owned(), "简体中文".to_owned()),
        ];

        let panel = self.layout.panel.map_or("none", Tab::key);
        let theme = self.theme.map_or("own", Theme::key);
        let lang = self.lang.map_or("own", |lang| if lang == Lang::En { "en" } else { "zh" });

        let on_panel = link.callback(move |index: usize| {
            Msg::Panel(index.checked_sub(1).and_then(|index| tabs.get(index).copied()))
        });
        let on_theme = link.callback(|index: usize| {
            Msg::Theme([None, Some(Theme::Light), Some(Theme::Dark)][index.min(2)])
        });
        let on_lang = link.callback(|index: usize| {
            Msg::Lang([None, Some(Lang::En), Some(Lang::Zh)][index.min(2)])
        });

        let is_interactive = self.form != SnippetForm::Picture;
        html! {
            <>
                { labelled_select(scene, Text::EmbedDialogForm, "embed-form", &forms, self.form.key(), link.callback(|index: usize| Msg::Form(SnippetForm::ALL[index.min(2)]))) }
                <p class="soft">{ scene.translate(self.form_hint()) }</p>
                if self.brief.is_some() {
                    { checkbox(scene, Text::MakeAskForId, "embed-ask-id", self.asks_for_id, link.callback(Msg::AskForId)) }
                }
                if let (Some(form), true) = (&self.variant_form, is_interactive) {
                    { form.view(cx, self.variants.as_ref().err().map(|error| error.get(scene.ui.lang))) }
                }
                // A story chooses its own picture, start and controls.
                if self.story.is_none() && !self.layout.race {
                    { checkbox(scene, Text::EmbedDialogStage, "embed-stage", self.layout.stage, link.callback(Msg::Stage)) }
                    { labelled_select(scene, Text::EmbedDialogPanel, "embed-panel", &panel_options, panel, on_panel) }
                }
                if self.story.is_none() {
                    { labelled_select(scene, Text::EmbedDialogFrom, "embed-from", &start_options, if self.starts_now { "now" } else { "start" }, link.callback(|index: usize| Msg::StartAtCurrentTime(index == 0))) }
                }
                <div class="quote-two">
                    { labelled_select(scene, Text::EmbedDialogTheme, "embed-theme", &themes, theme, on_theme) }
                    { labelled_select(scene, Text::Language, "embed-language", &langs, lang, on_lang) }
                </div>
                if is_interactive {
                    <div class="quote-two">
                        { self.height_field(cx) }
                        if self.story.is_none() {
                            <div>
                                { checkbox(scene, Text::EmbedDialogControls, "embed-controls", self.layout.controls, link.callback(Msg::Controls)) }
                                { checkbox(scene, Text::EmbedDialogAutoplay, "embed-autoplay", self.autoplay, link.callback(Msg::Autoplay)) }
                            </div>
                        }
                    </div>
                }
                { self.file_controls(cx) }
            </>
        }
    }

    /// Returns the explanation of the chosen kind of snippet.
    fn form_hint(&self) -> Text {
        match self.form {
            SnippetForm::Element => Text::EmbedDialogElementDescription,
            SnippetForm::Iframe => Text::EmbedDialogFrameDescription,
            SnippetForm::Picture => Text::EmbedDialogPictureDescription,
        }
    }

    fn height_field(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let onchange =
            filter_callback(&cx.link().callback(Msg::Height), |event: Event| {
                let input = event.target_dyn_into::<HtmlInputElement>()?;
                Some(
                    input.value().parse().ok().map(|height: u32| {
                        height.clamp(*HEIGHT_RANGE.start(), *HEIGHT_RANGE.end())
                    }),
                )
            });
        // A height within the range counts at once, so that a reload does not lose it.
        let oninput = filter_callback(&cx.link().callback(Msg::Height), |event: InputEvent| {
            let height = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
            HEIGHT_RANGE.contains(&height).then_some(Some(height))
        });
        html! {
            <label>
                <span>{ scene.translate(Text::EmbedDialogHeight) }</span>
                <DraftInput value={self.height.map(|height| height.to_string()).unwrap_or_default()}>
                    <input type="number" inputmode="numeric" min="120" max="4000" step="10" data-testid="embed-height"
                        placeholder={scene.translate(Text::EmbedDialogHeightAuto)} {oninput} {onchange} />
                </DraftInput>
            </label>
        }
    }

    /// Renders the selector for the picture's location, and a button that saves the run if it needs
    /// a file of its own.
    fn file_controls(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let inline_size = self
            .svg
            .as_ref()
            .map_or_else(|| "…".to_owned(), |svg| format_bytes(data_url(svg).len()));
        let locations = self.locations();
        let location_options: Vec<_> = locations
            .iter()
            .map(|location| {
                (
                    location.key().to_owned(),
                    match location {
                        PictureLocation::Site => scene.translate(Text::EmbedDialogSite).to_owned(),
                        PictureLocation::Inline => {
                            scene.translate_with(Text::EmbedDialogInline, &[&inline_size])
                        }
                        PictureLocation::File => scene.translate(Text::EmbedDialogFile).to_owned(),
                    },
                )
            })
            .collect();

        let location = self.location();
        let on_location = link.callback(move |index: usize| {
            Msg::Location(locations.get(index).copied().unwrap_or(PictureLocation::File))
        });

        html! {
            <>
                if self.form != SnippetForm::Iframe {
                    { labelled_select(scene, Text::EmbedDialogPictureSource, "embed-picture", &location_options, location.key(), on_location) }
                }
                if self.needs_separate_run_file() {
                    <p class="bad" role="status">{ scene.translate_with(Text::EmbedDialogLinkTooLong, &[&self.run_link().len().to_string(), &share::FRAGMENT_LENGTH_MAX.to_string()]) }</p>
                    <button class="plain boxed" data-testid="save-run" onclick={link.callback(|_| Msg::SaveRun)}>
                        { scene.translate_with(Text::SaveNamedFile, &[RUN_FILE]) }
                    </button>
                }
            </>
        }
    }

    /// Renders the section for downloading everything as one offline HTML file.
    pub(super) fn offline_section(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let size_label =
            self.sizes.map(|sizes| format!(" ({})", format_bytes(sizes.offline as usize)));
        let disabled = self.svg.is_none() || self.is_fetching_template || self.variants.is_err();
        html! {
            <section class="quote-offline" aria-label={scene.translate(Text::EmbedDialogOffline)}>
                <div>
                    <h3>{ scene.translate(Text::EmbedDialogOffline) }</h3>
                    <p class="soft">{ scene.translate(Text::EmbedDialogOfflineDescription) }</p>
                </div>
                <button class="plain boxed" data-testid="save-html" {disabled} aria-busy={self.is_fetching_template.to_string()}
                    onclick={cx.link().callback(|_| Msg::SaveOfflinePage)}>{ scene.translate(Text::EmbedDialogSaveAll) }{ size_label }</button>
            </section>
        }
    }

    /// Renders the preview of the embedded player.
    pub(super) fn preview(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let width = |width: Option<u32>| {
            let pressed = self.width == width;
            let label = width.map_or_else(
                || scene.translate(Text::EmbedDialogFullWidth).to_owned(),
                |width| width.to_string(),
            );
            html! {
                <button class={classes!("plain", pressed.then_some("pressed"))} aria-pressed={pressed.to_string()}
                    data-testid={format!("embed-width-{}", width.unwrap_or(0))} onclick={link.callback(move |_| Msg::Width(width))}>{ label }</button>
            }
        };

        let is_interactive = self.form != SnippetForm::Picture;
        let running = is_interactive && self.is_preview_running && self.variants.is_ok();
        let label = if running { Text::EmbedDialogStop } else { Text::EmbedDialogRun };
        let width_style = self.width.map(|width| format!("width: {width}px"));
        html! {
            <section class="quote-preview" aria-label={scene.translate(Text::EmbedDialogPreview)}>
                <header>
                    <h3>{ scene.translate(Text::EmbedDialogPreview) }</h3>
                    <span class="quote-widths" role="group" aria-label={scene.translate(Text::EmbedDialogWidth)}>{ for PREVIEW_WIDTHS.map(width) }</span>
                    if is_interactive {
                        <button class="plain boxed" data-testid="embed-run"
                            onclick={link.callback(move |_| Msg::RunPreview(!running))}>{ scene.translate(label) }</button>
                    }
                </header>
                <div class="quote-page" tabindex="0" role="group" aria-label={scene.translate(Text::EmbedDialogPreview)}>
                    <div ~style={width_style} data-testid="embed-preview" aria-busy={(self.pending_count > 0).to_string()}>
                        if running { { self.preview_iframe() } } else { { self.picture(scene) } }
                    </div>
                </div>
            </section>
        }
    }

    /// Renders the player in an iframe. The iframe is keyed by its URL, because a running player
    /// does not pick up new options.
    fn preview_iframe(&self) -> Html {
        let src = format!("{}embed/#{}", page_url::site_root_url(), self.inline_options().query());
        let height = self.height.unwrap_or(self.preview_height.max(*HEIGHT_RANGE.start()));
        html! { <iframe key={src.clone()} {src} title={self.title.clone()} ~style={format!("height: {height}px")} /> }
    }

    fn picture(&self, scene: &Scene) -> Html {
        // The site's stills are not cached for offline use.
        let is_online = crate::browser::window().is_some_and(|window| window.navigator().on_line());
        match (&self.error, &self.svg) {
            (Some(error), _) => {
                html! { <p class="bad" role="alert">{ scene.translate_with(Text::ExportFailed, &[error]) }</p> }
            }
            (None, Some(_)) if is_online && self.location() == PictureLocation::Site => {
                html! { <img src={self.picture_url()} alt={self.title.clone()} /> }
            }
            (None, Some(svg)) => html! { <img src={data_url(svg)} alt={self.title.clone()} /> },
            (None, None) => {
                html! { <p class="soft" role="status">{ scene.translate(Text::ExportDrawing) }</p> }
            }
        }
    }

    /// Renders the snippet, its length and the download sizes.
    pub(super) fn snippet_section(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let markup = self.markup(scene.ui.lang);
        let char_count = markup.chars().count();
        let url_length =
            page_url::site_root_url().len() + "embed/#".len() + self.options().query().len();

        let definition = |label: Text, id: &'static str, value: String| {
            html! {
                <div><dt>{ scene.translate(label) }</dt><dd data-testid={id}>{ value }</dd></div>
            }
        };
        let characters =
            |count: usize| scene.translate_with(Text::EmbedDialogCharacters, &[&count.to_string()]);

        // `sizes.element` is the size of the embed script, and `sizes.figure` that of the player it
        // loads.
        let sizes = if self.form == SnippetForm::Picture { None } else { self.sizes };
        let download_sizes = sizes.map(|sizes| {
            let picture_bytes = match &self.svg {
                Some(svg) if self.location() != PictureLocation::Inline => svg.len(),
                _ => 0,
            };
            let initial_download = if self.form == SnippetForm::Element {
                format_bytes(sizes.element as usize + picture_bytes)
            } else {
                scene.translate(Text::EmbedDialogStartsInView).to_owned()
            };
            html! {
                <>
                    { definition(Text::EmbedDialogLoadedBeforeStart, "embed-before", initial_download) }
                    { definition(Text::EmbedDialogLoadedOnStart, "embed-after", format_bytes(sizes.figure as usize)) }
                </>
            }
        });

        let copy_status = match self.copied {
            Some(true) => scene.translate(Text::EmbedDialogCopied),
            Some(false) => scene.translate(Text::EmbedDialogNotCopied),
            None => "",
        };
        let onfocus = |event: FocusEvent| {
            if let Some(area) = event.target_dyn_into::<HtmlTextAreaElement>() {
                area.select();
            }
        };

        html! {
            <section class="quote-result" aria-label={scene.translate(Text::EmbedDialogSnippet)}>
                <header>
                    <h3>{ scene.translate(Text::EmbedDialogSnippet) }</h3>
                    <span class="soft" role="status" data-testid="embed-copied">{ copy_status }</span>
                    <div class="quote-actions">
                        if self.form != SnippetForm::Iframe && self.location() == PictureLocation::File {
                            <button class="plain boxed" data-testid="save-picture" disabled={self.svg.is_none()} onclick={link.callback(|_| Msg::SavePicture)}>
                                { scene.translate_with(Text::SaveNamedFile, &[PICTURE_FILE]) }
                            </button>
                        }
                        <button class="plain main" data-testid="embed-copy" disabled={self.variants.is_err()} onclick={link.callback(|_| Msg::Copy)}>{ scene.translate(Text::EmbedDialogCopy) }</button>
                    </div>
                </header>
                if Url::new(&page_url::site_root_url()).is_ok_and(|site| is_local_host(&site.hostname())) {
                    <p class="bad" data-testid="embed-local">{ scene.translate(Text::EmbedDialogLocalAddress) }</p>
                }
                <textarea readonly=true rows="6" spellcheck="false" data-testid="embed-snippet" aria-label={scene.translate(Text::EmbedDialogSnippet)} value={markup} {onfocus} />
                <dl class="quote-facts">
                    { definition(Text::EmbedDialogSnippet, "embed-length", characters(char_count)) }
                    if self.form != SnippetForm::Picture { { definition(Text::EmbedDialogAddress, "embed-address", characters(url_length)) } }
                    { download_sizes }
                </dl>
            </section>
        }
    }
}
