//! The site's two subjects, each with its sandbox and three ways in: a story to watch, a game to
//! play and an editor to write in. The landing page and the Play page both link to them.
//!
//! The styles of the links are in `static/landing/subjects.css`.

use switchyard_view::text::Lang;

/// A subject that the site teaches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// Electing a leader and replicating its log.
    Consensus,
    /// Balancing and queueing tasks.
    Scheduling,
}

impl Subject {
    /// Both subjects, in the order in which pages show them.
    pub const ALL: [Self; 2] = [Self::Consensus, Self::Scheduling];

    /// Returns the subject's name.
    pub fn name(self, lang: Lang) -> &'static str {
        match self {
            Self::Consensus => lang.pick("Consensus", "共识"),
            Self::Scheduling => lang.pick("Scheduling", "调度"),
        }
    }

    /// Returns the subject's problem in a few words. They can follow the name and a colon, so they
    /// have no capital and no full stop.
    pub fn tagline(self, lang: Lang) -> &'static str {
        match self {
            Self::Consensus => lang.pick("agree on a leader", "选出领导者"),
            Self::Scheduling => lang.pick("share out the work", "把任务分下去"),
        }
    }

    /// Returns the URL of the subject's sandbox, relative to the site's root.
    pub fn sandbox_url(self) -> &'static str {
        match self {
            Self::Consensus => "play/",
            Self::Scheduling => "play/#scheduling-sandbox",
        }
    }

    /// Returns the links "Watch", "Play" and "Write" as a list.
    pub fn ways_html(self, lang: Lang) -> String {
        let mut items = String::new();
        for (activity, link) in ACTIVITIES.iter().zip(self.links()) {
            let [verb, detail] =
                [activity.verb, link.detail].map(|[english, chinese]| lang.pick(english, chinese));
            items += &format!(
                "<li><a href=\"[[root]]play/#{}\" data-testid=\"{}\">\
                 <svg viewBox=\"-10 -10 20 20\" aria-hidden=\"true\"><path d=\"{}\"/></svg>\
                 <strong>{verb}</strong> <span>{detail}</span></a></li>",
                link.fragment, link.test_id, activity.icon,
            );
        }
        format!("<ul class=\"ways\">{items}</ul>")
    }

    /// Returns the subject's link for each of the [`ACTIVITIES`].
    fn links(self) -> [Link; 3] {
        let link = |fragment, test_id, detail| Link { fragment, test_id, detail };
        match self {
            Self::Consensus => [
                link("story=raft", "opening-story", ["How Raft works", "Raft 怎样工作"]),
                link("game", "opening-game", ["Break Raft", "攻破 Raft"]),
                link("raft", "opening-raft", ["Your own Raft", "自己的 Raft"]),
            ],
            Self::Scheduling => [
                link(
                    "story=scheduling",
                    "opening-scheduling",
                    ["How scheduling works", "调度怎样工作"],
                ),
                link("schedule", "opening-schedule", ["Beat the scheduler", "胜过调度器"]),
                link("write=balance", "opening-balancer", ["Your own balancer", "自己的均衡器"]),
            ],
        }
    }
}

/// Something that a visitor can do with either subject.
struct Activity {
    /// The link's heading, in English and Chinese.
    verb: [&'static str; 2],
    /// The path data of the icon, whose centre is the origin.
    icon: &'static str,
}

const ACTIVITIES: [Activity; 3] = [
    Activity { verb: ["Watch", "观看"], icon: "M-4-6.5l11 6.5-11 6.5z" },
    Activity { verb: ["Play", "闯关"], icon: "M-5 8v-15M-5-6h12l-3 4 3 4h-12" },
    Activity { verb: ["Write", "编写"], icon: "M-3-5l-5 5 5 5M3-5l5 5-5 5" },
];

/// The link to an activity in one subject.
struct Link {
    /// The fragment of the playground's address.
    fragment: &'static str,
    test_id: &'static str,
    /// The line under the heading, in English and Chinese.
    detail: [&'static str; 2],
}
