//! The still picture of the snippet: the worker draws it, and the teacher chooses its location.

use super::{EmbedDialog, Msg};
use crate::background::{BackgroundWorker, WorkerJob, WorkerMessage};
use crate::page_url;
use switchyard_view::embed::snippet::{INLINE_PICTURE_CHARS_MAX, data_url};
use switchyard_view::embed_still::EmbeddedStillRequest;
use yew::Context;

/// File name of the still picture when it is stored next to the host page.
pub const PICTURE_FILE: &str = "switchyard-figure.svg";

/// The location of the still picture that is shown before the embedded player starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureLocation {
    /// The Switchyard site, which hosts a picture of each built-in scenario. Many learning
    /// management systems accept no other location.
    Site,
    /// A `data:` URL in the snippet.
    Inline,
    /// A file next to the host page.
    File,
}

impl PictureLocation {
    /// Returns the value of its option in the form.
    pub fn key(self) -> &'static str {
        match self {
            Self::Site => "site",
            Self::Inline => "inline",
            Self::File => "file",
        }
    }
}

impl EmbedDialog {
    /// Returns the settings that the knob's first value replaces, which the still shows.
    pub(super) fn first_overrides(&self) -> &[(String, String)] {
        match &self.variants {
            Ok(Some(variants)) => &variants.list()[0].overrides,
            _ => &[],
        }
    }

    /// Returns whether the site has a still picture of the run. The generator writes those of the
    /// built-in scenarios together with the gallery, which a build by Trunk lacks.
    fn has_still_on_site(&self) -> bool {
        self.builtin_key.is_some()
            && self.first_overrides().is_empty()
            && switchyard_browser::query_element("script[data-gallery]").is_some()
    }

    /// Returns the available locations for the still picture.
    pub(super) fn locations(&self) -> Vec<PictureLocation> {
        let site = self.has_still_on_site().then_some(PictureLocation::Site);
        site.into_iter().chain([PictureLocation::Inline, PictureLocation::File]).collect()
    }

    pub(super) fn location(&self) -> PictureLocation {
        // Base64 turns 3 bytes into 4.
        let fits_inline =
            || self.svg.as_ref().is_some_and(|svg| svg.len() < INLINE_PICTURE_CHARS_MAX * 3 / 4);
        match self.location {
            Some(chosen) if self.locations().contains(&chosen) => chosen,
            _ if self.has_still_on_site() => PictureLocation::Site,
            _ if fits_inline() => PictureLocation::Inline,
            _ => PictureLocation::File,
        }
    }

    /// Returns the URL of the still picture for use in the snippet.
    pub(super) fn picture_url(&self) -> String {
        match (self.location(), self.builtin_key, &self.svg) {
            (PictureLocation::Site, Some(key), _) if self.layout.starts_with_picture => {
                format!("{}embed/stills/{key}.subject.svg", page_url::site_root_url())
            }
            (PictureLocation::Site, Some(key), _) => {
                format!("{}embed/stills/{key}.svg", page_url::site_root_url())
            }
            (PictureLocation::Inline, _, Some(svg)) => data_url(svg),
            _ => PICTURE_FILE.to_owned(),
        }
    }

    /// Requests a still picture with the chosen options from the worker, which is fetched on first
    /// use.
    pub(super) fn request_picture(&mut self, cx: &Context<Self>) {
        let attributes = self.inline_options().params().into_iter();
        let job = WorkerJob::Still(EmbeddedStillRequest {
            attributes: attributes.map(|(name, value)| (name.to_owned(), value)).collect(),
            step: String::new(),
            lang: cx.props().ui.lang.tag().to_owned(),
        });
        match BackgroundWorker::start_or_send(
            &mut self.worker,
            &job,
            &cx.link().callback(Msg::FromWorker),
        ) {
            Ok(()) => self.pending_count += 1,
            Err(error) => self.error = Some(error),
        }
    }

    pub(super) fn on_worker_message(&mut self, message: WorkerMessage) {
        match message {
            WorkerMessage::Written(svg) => {
                self.pending_count = self.pending_count.saturating_sub(1);
                // Only the most recently requested picture is up to date.
                if self.pending_count == 0 {
                    self.svg = Some(svg.into());
                }
            }
            WorkerMessage::Failed(error) => {
                // A failed worker may have terminated, so let the next request start a new one.
                self.pending_count = 0;
                self.worker = None;
                self.error = Some(error);
            }
            WorkerMessage::Ready
            | WorkerMessage::Progress(..)
            | WorkerMessage::Tried(..)
            | WorkerMessage::Confirmed(_)
            | WorkerMessage::Done(_) => {}
        }
    }
}
