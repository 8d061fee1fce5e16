//! The share section of the page that checks and draws histories: a link to the view, its picture
//! as SVG, the input's text, and a snippet that embeds it in other pages.

use crate::browser;
use switchyard_diagram::Language;
use switchyard_text::translate;
use yew::{Callback, Html, MouseEvent, Properties, component, html, use_state_eq};

/// The properties of [`Share`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The URL of the displayed view, or `None` if the input is too long for a URL.
    pub address: Option<String>,
    /// The HTML for embedding, if there are both a picture and a URL.
    pub snippet: Option<String>,
    /// Saves the picture, where there is one.
    pub save_figure: Option<Callback<MouseEvent>>,
    /// Saves the input's text.
    pub save_text: Callback<MouseEvent>,
    /// Whether the editor has a text that has not been run, and so is in nothing that is shared.
    pub lacks_edit: bool,
    /// The language of the labels.
    pub language: Language,
}

/// Renders the share buttons and the embed snippet.
#[component]
pub fn Share(props: &Props) -> Html {
    let Props { address, snippet, save_figure, save_text, lacks_edit, language } = props;
    // The text of the last copy attempt, and whether it succeeded.
    let copied = use_state_eq(|| None::<(String, bool)>);
    let copy = |text: &String| {
        let text = text.clone();
        let copied = copied.setter();
        move |_| {
            let text = text.clone();
            let copied = copied.clone();
            wasm_bindgen_futures::spawn_local(async move {
                let succeeded = browser::copy_to_clipboard(&text).await;
                copied.set(Some((text, succeeded)));
            });
        }
    };

    let current = copied.as_ref().filter(|(text, _)| {
        [address, snippet].iter().any(|candidate| candidate.as_ref() == Some(text))
    });
    let note = match (current, address) {
        (Some((_, true)), _) => translate!(language, "Copied.", "已复制。"),
        (Some((_, false)), _) => translate!(
            language,
            "The browser did not let the page copy. Copy it from the address bar or the field.",
            "浏览器不允许此页使用剪贴板。请从地址栏或文本框中复制。"
        ),
        (None, None) => {
            translate!(language, "This is too long for a link.", "内容太长，无法放进链接。")
        }
        (None, Some(_)) => String::new(),
    };

    html! {
        <section aria-labelledby="share-title">
            <h2 id="share-title">{ translate!(language, "Share", "分享") }</h2>
            if *lacks_edit {
                <p data-testid="share-lacks-edit">{ translate!(
                    language,
                    "Your edit has not been run, so it is not in the link or the files. Run it first to share it.",
                    "你的修改还没有运行，因此不在链接和文件里。要分享它，请先运行。"
                ) }</p>
            }
            <p class="row">
                if let Some(address) = address {
                    <button data-testid="copy-link" onclick={copy(address)}>{ translate!(language, "Copy link", "复制链接") }</button>
                }
                if let Some(save) = save_figure {
                    <button data-testid="save-figure" onclick={save}>{ translate!(language, "Save SVG", "保存 SVG") }</button>
                }
                <button data-testid="save-text" onclick={save_text}>{ translate!(language, "Save text", "保存文本") }</button>
            </p>
            if let Some(snippet) = snippet {
                <details>
                    <summary data-testid="embed">{ translate!(language, "Embed in another page", "嵌入其他网页") }</summary>
                    <textarea class="snippet" data-testid="snippet" readonly=true rows="7" value={snippet.clone()}
                        aria-label={translate!(language, "HTML for your page", "用于你的网页的 HTML")} />
                    <button onclick={copy(snippet)}>{ translate!(language, "Copy HTML", "复制 HTML") }</button>
                </details>
            }
            <p class="soft" role="status" data-testid="share-note">{ note }</p>
        </section>
    }
}
