//! The markup of the embed dialog: options, preview and snippet.

use super::{EmbedDialog, HEIGHTS, Msg, PICTURE_FILE, PictureLocation, RUN_FILE, WIDTHS};
use crate::state::{Scene, filter_callback};
use crate::widgets::draft::DraftInput;
use crate::widgets::form::{checkbox, chooser};
use crate::{address, panels};
use switchyard_picture::embed::snippet::{SnippetForm, data_url};
use switchyard_picture::numbers::{format_bytes, format_time};
use switchyard_picture::panel::Tab;
use switchyard_picture::share;
use switchyard_picture::text::{Lang, Text};
use switchyard_picture::theme::Theme;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::{Context, Event, FocusEvent, Html, TargetCast, classes, html};

impl EmbedDialog {
    /// What can be chosen.
    pub(super) fn choices(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let said = |key: &str, text: Text| (key.to_owned(), scene.translate(text).to_owned());
        let forms = [("element", Text::QuoteElement), ("frame", Text::QuoteFrame), ("picture", Text::QuotePicture)]
            .map(|(key, text)| said(key, text));
        let tabs = panels::available_tabs(scene);
        let mut below = vec![said("none", Text::QuoteNoPanel)];
        below.extend(tabs.iter().map(|tab| said(tab.key(), tab.label())));
        let moments =
            [("now".to_owned(), scene.fill(Text::QuoteNow, &[&format_time(self.at)])), said("start", Text::QuoteStart)];
        let own = said("own", Text::QuoteOwn);
        let themes = [own.clone(), said("light", Text::QuoteLight), said("dark", Text::QuoteDark)];
        let langs = [own, ("en".to_owned(), "English".to_owned()), ("zh".to_owned(), "简体中文".to_owned())];
        let panel = self.embed.panel.map_or("none", Tab::key);
        let theme = self.theme.map_or("own", Theme::key);
        let lang = self.lang.map_or("own", |lang| if lang == Lang::En { "en" } else { "zh" });
        let of_panel = link
            .callback(move |place: usize| Msg::Panel(place.checked_sub(1).and_then(|place| tabs.get(place).copied())));
        let of_theme =
            link.callback(|place: usize| Msg::Theme([None, Some(Theme::Light), Some(Theme::Dark)][place.min(2)]));
        let of_lang = link.callback(|place: usize| Msg::Lang([None, Some(Lang::En), Some(Lang::Zh)][place.min(2)]));
        let live = self.form != SnippetForm::Picture;
        html! {
            <>
                { chooser(scene, Text::QuoteForm, "embed-form", &forms, self.form.key(), link.callback(|place: usize| Msg::Form(SnippetForm::ALL[place.min(2)]))) }
                <p class="soft">{ scene.translate(self.form_hint()) }</p>
                { checkbox(scene, Text::QuoteStage, "embed-stage", self.embed.stage, link.callback(Msg::Stage)) }
                { chooser(scene, Text::QuotePanel, "embed-panel", &below, panel, of_panel) }
                { chooser(scene, Text::QuoteFrom, "embed-from", &moments, if self.starts_now { "now" } else { "start" }, link.callback(|place: usize| Msg::Now(place == 0))) }
                <div class="quote-two">
                    { chooser(scene, Text::QuoteTheme, "embed-theme", &themes, theme, of_theme) }
                    { chooser(scene, Text::Language, "embed-language", &langs, lang, of_lang) }
                </div>
                if live {
                    <div class="quote-two">
                        { self.height(cx) }
                        <div>
                            { checkbox(scene, Text::QuoteControls, "embed-controls", self.embed.controls, link.callback(Msg::Controls)) }
                            { checkbox(scene, Text::QuoteAutoplay, "embed-autoplay", self.autoplay, link.callback(Msg::Autoplay)) }
                        </div>
                    </div>
                }
                { self.files(cx) }
            </>
        }
    }

    /// What the chosen form is for.
    fn form_hint(&self) -> Text {
        match self.form {
            SnippetForm::Element => Text::QuoteElementTold,
            SnippetForm::Frame => Text::QuoteFrameTold,
            SnippetForm::Picture => Text::QuotePictureTold,
        }
    }

    fn height(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let onchange = filter_callback(&cx.link().callback(Msg::Height), |event: Event| {
            let input = event.target_dyn_into::<HtmlInputElement>()?;
            Some(input.value().parse().ok().map(|height: u32| height.clamp(*HEIGHTS.start(), *HEIGHTS.end())))
        });
        html! {
            <label>
                <span>{ scene.translate(Text::QuoteHeight) }</span>
                <DraftInput value={self.height.map(|height| height.to_string()).unwrap_or_default()}>
                    <input type="number" inputmode="numeric" min="120" max="4000" step="10" data-testid="embed-height"
                        placeholder={scene.translate(Text::QuoteHeightAuto)} {onchange} />
                </DraftInput>
            </label>
        }
    }

    /// What is saved as a file.
    fn files(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let picture = self.svg.as_ref().map_or(0, |drawn| data_url(drawn).len());
        let places = self.locations();
        let said: Vec<_> = places
            .iter()
            .map(|place| {
                (
                    place.key().to_owned(),
                    match place {
                        PictureLocation::Site => scene.translate(Text::QuoteSite).to_owned(),
                        PictureLocation::Inline => scene.fill(Text::QuoteInline, &[&format_bytes(picture)]),
                        PictureLocation::File => scene.translate(Text::QuoteFile).to_owned(),
                    },
                )
            })
            .collect();
        let place = self.location();
        let chosen = link
            .callback(move |number: usize| Msg::Location(places.get(number).copied().unwrap_or(PictureLocation::File)));
        let none = self.svg.is_none();
        html! {
            <>
                if self.form != SnippetForm::Frame {
                    { chooser(scene, Text::QuotePictureIs, "embed-picture", &said, place.key(), chosen) }
                    if place == PictureLocation::File {
                        <button class="plain boxed" data-testid="save-picture" disabled={none} onclick={link.callback(|_| Msg::SavePicture)}>
                            { scene.fill(Text::QuoteSave, &[PICTURE_FILE]) }
                        </button>
                    }
                }
                if self.is_sibling_file() {
                    <p class="bad" role="status">{ scene.fill(Text::QuoteLong, &[&self.run().len().to_string(), &share::FRAGMENT_MAX.to_string()]) }</p>
                    <button class="plain boxed" data-testid="save-run" onclick={link.callback(|_| Msg::SaveRun)}>
                        { scene.fill(Text::QuoteSave, &[RUN_FILE]) }
                    </button>
                }
            </>
        }
    }

    /// All of it as one file.
    pub(super) fn offline(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let weight = self.sizes.map(|sizes| format!(" ({})", format_bytes(sizes.offline as usize)));
        let disabled = self.svg.is_none() || self.packing;
        html! {
            <section class="quote-offline" aria-label={scene.translate(Text::QuoteOffline)}>
                <div>
                    <h3>{ scene.translate(Text::QuoteOffline) }</h3>
                    <p class="soft">{ scene.translate(Text::QuoteOfflineTold) }</p>
                </div>
                <button class="plain boxed" data-testid="save-html" {disabled} aria-busy={self.packing.to_string()}
                    onclick={cx.link().callback(|_| Msg::SaveAll)}>{ scene.translate(Text::QuoteSaveAll) }{ weight }</button>
            </section>
        }
    }

    /// The figure as it will be.
    pub(super) fn preview(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let width = |width: Option<u32>| {
            let pressed = self.width == width;
            let label = width.map_or_else(|| scene.translate(Text::QuoteFull).to_owned(), |width| width.to_string());
            html! {
                <button class={classes!("plain", pressed.then_some("pressed"))} aria-pressed={pressed.to_string()}
                    data-testid={format!("embed-width-{}", width.unwrap_or(0))} onclick={link.callback(move |_| Msg::Width(width))}>{ label }</button>
            }
        };
        let live = self.form != SnippetForm::Picture;
        let running = live && self.is_preview_running;
        let label = if running { Text::QuoteStop } else { Text::QuoteRun };
        let narrow = self.width.map(|width| format!("width: {width}px"));
        html! {
            <section class="quote-preview" aria-label={scene.translate(Text::QuotePreview)}>
                <header>
                    <h3>{ scene.translate(Text::QuotePreview) }</h3>
                    <span class="quote-widths" role="group" aria-label={scene.translate(Text::QuoteWidth)}>{ for WIDTHS.map(width) }</span>
                    if live {
                        <button class="plain boxed" data-testid="embed-run"
                            onclick={link.callback(move |_| Msg::Run(!running))}>{ scene.translate(label) }</button>
                    }
                </header>
                <div class="quote-page" tabindex="0" role="group" aria-label={scene.translate(Text::QuotePreview)}>
                    <div ~style={narrow} data-testid="embed-preview" aria-busy={(self.pending_count > 0).to_string()}>
                        if running { { self.frame() } } else { { self.picture(scene) } }
                    </div>
                </div>
            </section>
        }
    }

    /// The figure itself. Another request is another frame: one that runs takes no other.
    fn frame(&self) -> Html {
        let src = format!("{}embed/#{}", address::site(), self.inline_options().query());
        let height = self.height.unwrap_or(self.preview_height.max(*HEIGHTS.start()));
        html! { <iframe key={src.clone()} {src} title={self.title.clone()} ~style={format!("height: {height}px")} /> }
    }

    fn picture(&self, scene: &Scene) -> Html {
        match (&self.problem, &self.svg) {
            (Some(why), _) => html! { <p class="bad" role="alert">{ scene.fill(Text::ExportFailed, &[why]) }</p> },
            (None, Some(_)) if self.location() == PictureLocation::Site => {
                html! { <img src={self.picture_url()} alt={self.title.clone()} /> }
            }
            (None, Some(drawn)) => html! { <img src={data_url(drawn)} alt={self.title.clone()} /> },
            (None, None) => html! { <p class="soft" role="status">{ scene.translate(Text::ExportDrawing) }</p> },
        }
    }

    /// The markup, and what it weighs.
    pub(super) fn result(&self, cx: &Context<Self>) -> Html {
        let scene = cx.props();
        let link = cx.link();
        let markup = self.markup(scene.ui.lang);
        let letters = markup.chars().count();
        let address = address::site().len() + "embed/#".len() + self.options().query().len();
        let fact = |label: Text, id: &'static str, value: String| {
            html! {
                <div><dt>{ scene.translate(label) }</dt><dd data-testid={id}>{ value }</dd></div>
            }
        };
        let characters = |count: usize| scene.fill(Text::QuoteCharacters, &[&count.to_string()]);
        let weights = self.sizes.filter(|_| self.form != SnippetForm::Picture).map(|sizes| {
            let beside =
                self.svg.as_ref().filter(|_| self.location() != PictureLocation::Inline).map_or(0, |drawn| drawn.len());
            let first = if self.form == SnippetForm::Element {
                format_bytes(sizes.element as usize + beside)
            } else {
                scene.translate(Text::QuoteAtOnce).to_owned()
            };
            html! {
                <>
                    { fact(Text::QuoteBefore, "embed-before", first) }
                    { fact(Text::QuoteAfter, "embed-after", format_bytes(sizes.figure as usize)) }
                </>
            }
        });
        let said = match self.copied {
            Some(true) => scene.translate(Text::QuoteCopied),
            Some(false) => scene.translate(Text::QuoteNotCopied),
            None => "",
        };
        let onfocus = |event: FocusEvent| {
            if let Some(area) = event.target_dyn_into::<HtmlTextAreaElement>() {
                area.select();
            }
        };
        html! {
            <section class="quote-result" aria-label={scene.translate(Text::QuoteSnippet)}>
                <header>
                    <h3>{ scene.translate(Text::QuoteSnippet) }</h3>
                    <span class="soft" role="status" data-testid="embed-copied">{ said }</span>
                    <button class="plain main" data-testid="embed-copy" onclick={link.callback(|_| Msg::Copy)}>{ scene.translate(Text::QuoteCopy) }</button>
                </header>
                <textarea readonly=true rows="6" spellcheck="false" data-testid="embed-snippet" aria-label={scene.translate(Text::QuoteSnippet)} value={markup} {onfocus} />
                <dl class="quote-facts">
                    { fact(Text::QuoteSnippet, "embed-length", characters(letters)) }
                    if self.form != SnippetForm::Picture { { fact(Text::QuoteAddress, "embed-address", characters(address)) } }
                    { weights }
                </dl>
            </section>
        }
    }
}
