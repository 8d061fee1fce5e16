//! The text editor for the input of the laboratory, the page for consistency and protocol
//! experiments.

use crate::controls::error_alert;
use switchyard_diagram::Language;
use switchyard_text::translate;
use web_sys::HtmlTextAreaElement;
use yew::{
    Callback, Html, InputEvent, KeyboardEvent, Properties, TargetCast, component, html,
    use_effect_with, use_node_ref,
};

/// An action of the user in the editor.
pub enum EditorRequest {
    /// The text has become this one.
    Type(String),
    /// The changed text has lost the focus.
    EndTyping,
    Run,
    /// Returns to the text of the displayed input.
    Discard,
    RestoreEarlier,
}

/// The properties of [`Editor`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The text that is being edited.
    pub text: String,
    /// Whether the text differs from that of the displayed input.
    pub is_changed: bool,
    /// Whether there is another text to restore.
    pub has_earlier: bool,
    /// The error from the most recently run text.
    pub error: Option<String>,
    /// The language of the labels.
    pub language: Language,
    /// Called with what the user does.
    pub request: Callback<EditorRequest>,
}

/// A text editor with line numbers. An error highlights its line and moves the caret there.
#[component]
pub fn Editor(Props { text, is_changed, has_earlier, error, language, request }: &Props) -> Html {
    let node = use_node_ref();
    let lines = text.split('\n').count();
    let error_line =
        error.as_deref().and_then(error_line_number).filter(|line| (1..=lines).contains(line));

    let field = node.clone();
    // Move the caret to the start, because setting a field's value puts it at the end.
    use_effect_with((), move |()| {
        if let Some(area) = field.cast::<HtmlTextAreaElement>() {
            let _ = area.set_selection_range(0, 0);
        }
    });

    let field = node.clone();
    use_effect_with((error_line, error.clone()), move |(error_line, _)| {
        if let (Some(line), Some(field)) = (error_line, field.cast::<HtmlTextAreaElement>()) {
            let caret = field
                .value()
                .split_inclusive('\n')
                .take(line - 1)
                .flat_map(str::encode_utf16)
                .count() as u32;
            let _ = field.set_selection_range(caret, caret).and_then(|()| field.focus());
        }
    });

    let oninput = request.reform(|event: InputEvent| {
        EditorRequest::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let onchange = request.reform(|_| EditorRequest::EndTyping);
    let run = request.reform(|()| EditorRequest::Run);
    let onclick = run.reform(|_| ());
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            run.emit(());
        }
    };

    let numbers =
        |from: usize, to: usize| (from..=to).map(|line| format!("{line}\n")).collect::<String>();
    let marked = error_line.unwrap_or(lines + 1);
    html! {
        <section class="card editing" aria-labelledby="editor-title">
            <h2 id="editor-title">{ translate!(language, "Text", "文本") }</h2>
            <p class="soft">{ translate!(
                language,
                "A scenario in YAML, a link of the playground, or a history: client,operation,key,value,called,answered.",
                "可以是 YAML 场景、演练场的链接，或一段历史：client,operation,key,value,called,answered。"
            ) }</p>
            <div class="editor">
                <pre aria-hidden="true">
                    { numbers(1, marked - 1) }
                    if let Some(line) = error_line { <mark data-testid="wrong-line">{ numbers(line, line) }</mark> }
                    { numbers(marked + 1, lines) }
                </pre>
                <textarea ref={node} id="editor" data-testid="editor" aria-labelledby="editor-title" aria-invalid={error.is_some().to_string()}
                    rows={(lines + 1).max(6).to_string()} placeholder={translate!(language, "A text of more than 100 kB is not shown here.", "超过 100 kB 的文本不在这里显示。")}
                    wrap="off" spellcheck="false" autocapitalize="off" autocomplete="off" value={text.clone()} {oninput} {onchange} {onkeydown} />
            </div>
            if let Some(error) = error { { error_alert("editor-error", error) } }
            <p class="row">
                <button class="main" data-testid="run" {onclick}>{ translate!(language, "Run", "运行") }</button>
                <span class="soft keys"><kbd>{ "Ctrl" }</kbd>{ " + " }<kbd>{ "Enter" }</kbd></span>
                <button data-testid="earlier-draft" hidden={!has_earlier} onclick={request.reform(|_| EditorRequest::RestoreEarlier)}>{ translate!(language, "Earlier draft", "之前的草稿") }</button>
                <button data-testid="discard" hidden={!is_changed} onclick={request.reform(|_| EditorRequest::Discard)}>{ translate!(language, "Discard changes", "放弃修改") }</button>
            </p>
        </section>
    }
}

/// Extracts the line number from an error message.
fn error_line_number(error: &str) -> Option<usize> {
    error
        .split("line ")
        .skip(1)
        .find_map(|rest| rest.split(|ch: char| !ch.is_ascii_digit()).next()?.parse().ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_names_its_line() {
        let errors =
            ["line 4, column 2: store.nodes", "the deadline is wrong (line 12)", "no line at all"];
        assert_eq!(errors.map(error_line_number), [Some(4), Some(12), None]);
    }
}
