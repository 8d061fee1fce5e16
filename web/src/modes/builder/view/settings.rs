//! The settings of the selected part in the builder's panel. They form a component, so that
//! playback does not render them again.

use crate::modes::builder::state::{BuildRequest, SystemPart};
use crate::state::Command;
use crate::widgets::setting::SettingControl;
use std::rc::Rc;
use switchyard_view::builder::{Change, Outline, PanelItem, Refusal, Setting, TieredSystem};
use switchyard_view::text::{Lang, Text};
use yew::{Callback, Html, Properties, component, html};

/// Properties of [`PartSettings`].
#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub part: SystemPart,
    pub system: Rc<TieredSystem>,
    /// The design before the last edit.
    pub previous: Option<Rc<TieredSystem>>,
    pub refusal: Option<Refusal>,
    pub lang: Lang,
    pub emit: Callback<Command>,
}

/// Renders the basic settings of a part, and its sections, of which one is open at a time.
#[component]
pub(super) fn PartSettings(props: &Props) -> Html {
    let Props { system, lang, .. } = props;
    let outline = match props.part {
        SystemPart::Clients => system.clients_outline(*lang),
        SystemPart::Control => system.control_outline(*lang),
        SystemPart::Tier(index) => system.tier_outline(index, *lang),
        SystemPart::Call { caller, callee } => system.call_outline(caller, callee, *lang),
        SystemPart::Fault(_) => Outline::default(),
    };
    let changed = props.previous.as_ref().and_then(|old| outline.first_changed(system, old, *lang));
    let form = |items: &[PanelItem]| {
        let item = |(index, item)| props.item(index, item, changed.as_ref());
        html! { <div class="builder-form">{ for items.iter().enumerate().map(item) }</div> }
    };
    html! {
        <>
            { form(&outline.basics) }
            <>{ for outline.sections.iter().map(|section| html! {
                <details key={section.key} class="builder-section" name="builder-section">
                    <summary data-testid={format!("section-{}", section.key)}><b>{ &section.title }</b><small>{ &section.summary }</small></summary>
                    { form(&section.items) }
                </details>
            }) }</>
        </>
    }
}

impl Props {
    /// Renders an item. Every item has a key, so that a control keeps the focus when an edit adds
    /// others. `changed` is the last edited setting with its previous value.
    fn item(&self, index: usize, item: &PanelItem, changed: Option<&Setting>) -> Html {
        match item {
            PanelItem::Setting(setting) => {
                self.row(setting, changed.filter(|old| old.path == setting.path))
            }
            PanelItem::Heading(text) => html! { <h3 key={index}>{ text }</h3> },
            PanelItem::Note(text) => {
                html! { <small key={index}>{ self.lang.translate(*text) }</small> }
            }
            PanelItem::Button { id, label, edit } => {
                let command = Command::to_mode(BuildRequest::Edit(Box::new(edit.clone())));
                html! { <button key={index} class="plain boxed" data-testid={id.clone()} onclick={self.emit.reform(move |_| command.clone())}>{ label }</button> }
            }
        }
    }

    fn row(&self, setting: &Setting, previous: Option<&Setting>) -> Html {
        let lang = self.lang;
        let emit = &self.emit.reform(|entered: Result<Change, Refusal>| {
            Command::to_mode(match entered {
                Ok(change) => BuildRequest::Edit(Box::new(change.into())),
                Err(refusal) => BuildRequest::Refuse(refusal),
            })
        });
        let prepare = &self.emit.reform(|change: Change| {
            Command::to_mode(BuildRequest::Prepare(Box::new(change.into())))
        });
        let control = SettingControl {
            setting,
            lang,
            name: &setting.label,
            refusal: self.refusal.as_ref(),
            emit,
            prepare: Some(prepare),
        };

        html! {
            <div key={setting.path.as_str()} class="builder-row">
                <div>
                    <span aria-hidden="true">{ &setting.label }</span>
                    if let Some(previous) = previous {
                        <small data-testid="build-previous">
                            { lang.translate_with(Text::PanelPrevious, &[&previous.text(lang)]) }{ " · " }
                            <button data-testid="build-undo" onclick={self.emit.reform(|_| Command::to_mode(BuildRequest::Revert))}>{ lang.translate(Text::Undo) }</button>
                        </small>
                    }
                </div>
                { control.render() }
            </div>
        }
    }
}
