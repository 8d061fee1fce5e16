//! The playground embedded in another page: its URL parameters, and its exchange with the host page.
//!
//! The address of `embed/` carries what is wanted as parameters, in its query or, where they are long or not for the
//! server's eyes, after its `#`. The host page sends commands and receives events ([`host_messages`]). Both are untrusted
//! input: they choose among what a visitor could do anyway, within bounds, and nothing of them becomes markup.

pub mod host_messages;
pub mod snippet;
pub mod offline;

use crate::panel::Tab;
use crate::player::Player;
use crate::share::{self, ViewRequest};
use crate::subject::Picture;
use crate::text::Lang;
use crate::theme::Theme;
use crate::views::{EmbedLayout, FOOTER_HEIGHT};
use switchyard::clock::{Duration, Time};
use switchyard::exercise::Assignment;
use switchyard::link::{self, RunLink};
use switchyard::scenario::RunConfig;
use switchyard::{builtin, hint};

/// The longest value of a parameter, in bytes.
pub const VALUE_BYTES_MAX: usize = 200_000;

/// From this width on an exercise is one screen of this height, in CSS pixels.
const SCREEN: (f64, u32) = (640.0, 600);

/// What an address asks for.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedOptions {
    /// What is shown.
    pub embed: EmbedLayout,
    /// What runs: a key, a scenario's text, or a link's; the default scenario when empty.
    pub scenario: String,
    /// The exercise that it is for: a key, a link, or the text of a file.
    pub exercise: Option<String>,
    /// The id that its codes carry; empty where the student types it.
    pub student: Option<String>,
    /// The moment that it begins with.
    pub at: Option<Time>,
    /// Whether time passes from the start.
    pub autoplay: bool,
    /// Instead of the reader's own.
    pub theme: Option<Theme>,
    /// Instead of the reader's own.
    pub lang: Option<Lang>,
}

impl EmbedOptions {
    /// Reads the parameters.
    ///
    /// # Errors
    /// The first that is not as it should be.
    pub fn read(value: impl Fn(&str) -> Option<String>) -> Result<Self, String> {
        let value = |key: &str| match value(key) {
            Some(text) if text.len() > VALUE_BYTES_MAX => Err(format!("{key} has more than {VALUE_BYTES_MAX} bytes")),
            other => Ok(other),
        };
        let is = |key: &str, usual: bool| match value(key)?.as_deref() {
            None => Ok(usual),
            Some("" | "true" | "1" | "yes") => Ok(true),
            Some("false" | "0" | "no" | "none") => Ok(false),
            Some(other) => Err(format!("{key} is {:?}: expected true or false", hint::short(other))),
        };
        let one_of = |key: &str, known: &[&str]| match value(key)? {
            None => Ok(None),
            Some(text) => match known.iter().position(|known| *known == text) {
                Some(place) => Ok(Some(place)),
                None => Err(format!("{key} is {:?}: expected one of {}", hint::short(&text), known.join(", "))),
            },
        };
        let knob = value("controls")?.as_deref() != Some("transport");
        let mut embed =
            EmbedLayout { stage: false, controls: !knob || is("controls", true)?, knob, ..EmbedLayout::STAGE };
        for view in value("views")?.as_deref().unwrap_or("stage").split([',', ' ']).filter(|view| !view.is_empty()) {
            let tab = Tab::from_key(view);
            match tab {
                Some(tab) if embed.panel.is_none() => embed.panel = Some(tab),
                Some(_) => return Err(format!("views has more than one panel: {}", hint::short(view))),
                None if view == "stage" => embed.stage = true,
                None if view == "subject" || view == "main" => {
                    embed.stage = true;
                    embed.starts_with_picture = true;
                    embed.main_only = view == "main";
                }
                None => {
                    let tabs = Tab::ALL.map(Tab::key).join(", ");
                    return Err(format!("views names {:?}: expected subject, main, stage, {tabs}", hint::short(view)));
                }
            }
        }
        if !embed.stage && embed.panel.is_none() {
            return Err("views is empty".to_owned());
        }
        let at = match value("at")? {
            None => None,
            Some(text) => {
                let at = text.parse::<Duration>().map_err(|error| format!("at: {error}"))?;
                Some(Time(at.0))
            }
        };
        let theme = one_of("theme", &["light", "dark"])?.map(|place| [Theme::Light, Theme::Dark][place]);
        let lang = one_of("language", &["en", "zh", "zh-CN"])?.map(|place| [Lang::En, Lang::Zh, Lang::Zh][place]);
        Ok(Self {
            embed,
            scenario: value("scenario")?.unwrap_or_default(),
            exercise: value("exercise")?,
            student: value("student")?,
            at,
            autoplay: is("autoplay", false)?,
            theme,
            lang,
        })
    }

    /// The parameters that ask for this, without those that say what is usual anyway: [`EmbedOptions::read`] gives the same.
    pub fn params(&self) -> Vec<(&'static str, String)> {
        let stage = match self.embed {
            EmbedLayout { main_only: true, .. } => "main",
            EmbedLayout { starts_with_picture: true, .. } => "subject",
            _ => "stage",
        };
        let views: Vec<_> =
            self.embed.stage.then_some(stage).into_iter().chain(self.embed.panel.map(Tab::key)).collect();
        let views = views.join(",");
        let all = [
            ("scenario", Some(self.scenario.clone()).filter(|scenario| !scenario.is_empty())),
            ("exercise", self.exercise.clone()),
            ("student", self.student.clone()),
            ("views", (views != "stage").then_some(views)),
            ("at", self.at.map(|at| at.to_string())),
            ("autoplay", self.autoplay.then(|| "true".to_owned())),
            (
                "controls",
                (!self.embed.controls)
                    .then_some("false")
                    .or((!self.embed.knob).then_some("transport"))
                    .map(str::to_owned),
            ),
            ("theme", self.theme.map(|theme| theme.key().to_owned())),
            ("language", self.lang.map(|lang| lang.tag().to_owned())),
        ];
        all.into_iter().filter_map(|(key, value)| Some((key, value?))).collect()
    }

    /// How high the figure wants to be where it is so wide, in CSS pixels. On a phone an exercise stands under its figure;
    /// its own height is known where it is drawn.
    pub fn height(&self, width: f64, drawn: Option<u32>, picture: Option<Picture>) -> u32 {
        match self.exercise {
            None => self.embed.height(width, picture),
            Some(_) if width < SCREEN.0 => self.embed.height(width, picture) + drawn.unwrap_or(420),
            Some(_) => {
                SCREEN.1 + EmbedLayout { stage: false, controls: false, ..self.embed }.height(width, picture)
                    - FOOTER_HEIGHT
            }
        }
    }

    /// The same as the query of an address.
    pub fn query(&self) -> String {
        form_urlencoded::Serializer::new(String::new()).extend_pairs(self.params()).finish()
    }

    /// What is asked for, running or paused, and what is shown of it.
    ///
    /// # Errors
    /// Why there is no such run.
    pub fn open(&self) -> Result<(Player, ViewRequest), String> {
        let (mut player, shown) = if link::is_link(&self.scenario) {
            let followed = share::read(&self.scenario)?;
            (followed.player, followed.view_request)
        } else {
            let found = self.exercise.as_deref().map(Assignment::parse).transpose()?;
            let (config, at) = match found.map(|found| found.for_student(self.student.as_deref().unwrap_or_default())) {
                Some(found) => (found.config(), found.file().at),
                None => (self.config()?, Time::ZERO),
            };
            let mut shared = RunLink::to(config);
            shared.link.at = self.at.unwrap_or(at);
            (Player::open(shared)?, ViewRequest::default())
        };
        if self.exercise.is_some() {
            player.pace_for_exercise();
        }
        player.set_playing(self.autoplay);
        Ok((player, ViewRequest { embed: Some(self.embed), ..shown }))
    }

    /// Whether it needs the interpreter of scripts.
    pub fn has_script(&self) -> bool {
        let exercise = self.exercise.as_deref().and_then(|text| Assignment::parse(text).ok());
        exercise.is_some_and(|found| found.coding().is_some() || found.exercise().scenario.has_script())
            || RunLink::decode(&self.scenario).is_ok_and(|shared| shared.link.has_script())
            || self.config().is_ok_and(|config| config.scenario.has_script())
    }

    fn config(&self) -> Result<RunConfig, String> {
        let text = self.scenario.trim();
        let key = if text.is_empty() { builtin::TITLES[0].0 } else { text };
        if key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-') {
            let keys: Vec<_> = builtin::TITLES.iter().map(|(key, _)| *key).collect();
            let near = hint::hint(key, &keys);
            return builtin::scenario(key)
                .map(RunConfig::from)
                .ok_or_else(|| format!("there is no built-in scenario {:?}{near}", hint::short(key)));
        }
        RunConfig::parse(text).map_err(|error| error.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::still::Kind;

    fn read(pairs: &[(&str, &str)]) -> Result<EmbedOptions, String> {
        EmbedOptions::read(|key| pairs.iter().find(|pair| pair.0 == key).map(|pair| pair.1.to_owned()))
    }

    #[test]
    fn an_address_says_what_is_wanted() {
        let plain = read(&[]).unwrap();
        assert_eq!(plain.embed, EmbedLayout::STAGE);
        assert_eq!(
            plain.open().unwrap().0.session().borrow().scenario().title,
            builtin::scenario("playground").unwrap().title
        );
        let pairs = [
            ("scenario", "leader-crash"),
            ("views", "stage,lanes"),
            ("controls", "no"),
            ("at", "2500ms"),
            ("autoplay", ""),
            ("theme", "dark"),
            ("language", "zh"),
        ];
        let wanted = read(&pairs).unwrap();
        assert_eq!(wanted.theme, Some(Theme::Dark));
        assert_eq!(wanted.lang, Some(Lang::Zh));
        assert!(wanted.autoplay);
        let (player, shown) = wanted.open().unwrap();
        assert_eq!(shown.embed, Some(EmbedLayout { panel: Some(Tab::Lanes), controls: false, ..EmbedLayout::STAGE }));
        assert_eq!(player.session().borrow().now(), Time(2_500_000));
        assert!(player.playing());
        let own = read(&[("scenario", "version: 1\nnodes: [{count: 3}]\n")]).unwrap();
        assert_eq!(own.open().unwrap().0.view().workers.len(), 3);
    }

    #[test]
    fn a_still_figure_and_a_live_one_show_the_same() {
        for kind in Kind::ALL {
            let shown = EmbedLayout::of(kind).figure_kind();
            assert!(shown == kind || (kind == Kind::Storyboard && shown == Kind::Stage), "{kind:?}: {shown:?}");
        }
    }

    #[test]
    fn what_cannot_be_done_is_said_in_words() {
        let refused = |pairs: &[(&str, &str)]| read(pairs).and_then(|wanted| wanted.open().map(drop)).unwrap_err();
        assert_eq!(
            refused(&[("views", "stage,stag")]),
            "views names \"stag\": expected subject, main, stage, resilience, services, graph, log, terms, lanes, queues, gantt, metrics, events"
        );
        assert_eq!(refused(&[("views", "gantt,log")]), "views has more than one panel: log");
        assert_eq!(refused(&[("theme", "pink")]), "theme is \"pink\": expected one of light, dark");
        assert_eq!(refused(&[("controls", "maybe")]), "controls is \"maybe\": expected true or false");
        assert!(refused(&[("scenario", "leader-crush")]).contains("leader-crash"));
        assert!(refused(&[("scenario", "version: 1\nnodes: 3\n")]).contains("line 2"));
        assert!(refused(&[("scenario", "v2.9.abc")]).contains("cut"));
        assert!(refused(&[("at", "soon")]).starts_with("at: "));
    }
}
