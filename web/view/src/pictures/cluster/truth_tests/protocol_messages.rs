//! Checks the label and the card of every kind of message of the protocols other than Raft.

use super::predictions::Outcome;
use super::{SIZES, draw, random_action, wait};
use crate::pictures::Canvas;
use crate::pictures::cluster::PICTURE;
use crate::player::Player;
use crate::protocol_choice::tests::sandbox_with;
use crate::text::Lang;
use crate::wording::card::message_card;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_api::rng::Rng;
use switchyard_api::scenario::Scenario;
use switchyard_api::trace::MessageKind;
use switchyard_api::view::MessageView;
use switchyard_diagram::svg::{Colour, Element, SvgBuilder};

/// Each protocol, its number of kinds of message, and the heartbeats among them, which are dots.
const PROTOCOLS: [(&str, usize, &[&str]); 5] = [
    ("paxos", 9, &["Alive"]),
    ("multi_paxos", 8, &["Commit"]),
    ("zab", 14, &["Ping", "Pong"]),
    ("vr", 10, &["Commit"]),
    ("primary_backup", 7, &["Ping"]),
];
const SEEDS_MAX: u64 = 12;
const STEPS_PER_SEED: usize = 500;
const STEPS_PER_ACTION: usize = 14;
/// The number of messages of each kind that are checked.
const SAMPLES_MAX: usize = 20;

#[test]
fn every_kind_of_message_has_a_name_and_a_true_decision_of_its_own() {
    let mut errors = BTreeSet::new();
    for (key, kind_count, heartbeats) in PROTOCOLS {
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        let mut named = BTreeSet::new();
        for seed in 0..SEEDS_MAX {
            if counts.len() == kind_count && named.len() >= kind_count - heartbeats.len() {
                break;
            }
            let mut rng = Rng::stream(seed, "visitor");
            let mut player = Player::new(Scenario { seed, ..sandbox_with(&[key]) }).unwrap();
            player.set_playing(false);
            for step in 0..STEPS_PER_SEED {
                if step % STEPS_PER_ACTION == 0 {
                    // An action that does not suit the state is refused, and changes nothing.
                    let input = random_action(&mut rng, &player.frame());
                    let _ = player.apply_input(input);
                }
                let frame = player.frame();
                let messages = frame.view.messages.iter();
                let consensus = messages.filter(|it| matches!(it.what, MessageKind::Protocol(_)));
                let count_of = |it: &&MessageView| counts.get(name(it)).copied().unwrap_or(0);
                let wanted = consensus.filter(|it| count_of(it) < SAMPLES_MAX);
                let Some(message) = wanted.min_by_key(count_of) else {
                    wait(&mut player, 90);
                    continue;
                };

                *counts.entry(name(message)).or_default() += 1;
                if !named.contains(name(message)) && !heartbeats.contains(&name(message)) {
                    collect_names(&draw(&frame, SIZES[0]), &mut named);
                }

                let verdict = message_card(&frame, Lang::En, message).verdict;
                if verdict.contains("take note of it") || verdict.contains("will answer:") {
                    errors.insert(format!("{key}: {} has a generic text", name(message)));
                }
                if let Some(outcome) = Outcome::observe(&mut player, message)
                    && let Err(error) = outcome.check(&verdict)
                {
                    errors.insert(format!("{key}, seed {seed}: {error}"));
                }
            }
        }

        if counts.len() != kind_count {
            errors.insert(format!("{key}: not every kind was sent: {counts:?}"));
        }
        for name in counts.keys().filter(|it| !heartbeats.contains(it) && !named.contains(**it)) {
            errors.insert(format!("{key}: {name} never shows its name"));
        }
    }
    assert!(errors.is_empty(), "{}", Vec::from_iter(errors).join("\n"));
}

#[test]
fn the_nodes_of_a_compared_protocol_name_their_epoch() {
    fn count(element: &Element) -> usize {
        if element.attribute("data-part") == Some("logs") {
            return 0;
        }
        usize::from(element.text == "epoch 1") + element.children.iter().map(count).sum::<usize>()
    }
    let frame = Player::new(sandbox_with(&["zab"])).unwrap().frame();
    // The sizes are those of one of two lanes, on a laptop and on a phone.
    for size in [[645.0, 386.0], [360.0, 200.0]] {
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        (PICTURE.draw_main_part)(&mut svg, &Canvas::exact(&frame, Lang::En, size));
        assert_eq!(svg.take_elements().iter().map(count).sum::<usize>(), 5, "{size:?}");
    }
}

fn name(message: &MessageView) -> &'static str {
    message.what.protocol_name().unwrap()
}

/// Adds the names of the messages in `element` that are drawn with their name.
fn collect_names(element: &Element, names: &mut BTreeSet<String>) {
    let is_control = |end| element.attribute(end).is_some_and(|name| name.starts_with('n'));
    if element.attribute("data-named").is_some() && is_control("data-from") && is_control("data-to")
    {
        names.extend(element.attribute("data-name").map(str::to_owned));
    }
    for child in &element.children {
        collect_names(child, names);
    }
}
