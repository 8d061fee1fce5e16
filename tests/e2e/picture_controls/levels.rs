//! The levels of the game "Can you break Raft?", solved by mouse, touch and keyboard.

use super::visitor::{Device, Point, Visitor, by_id};
use crate::exercise_maker::expect_valid_in_class_table;
use crate::harness::{Page, with_page};
use crate::resilience::expect_accessible;
use anyhow::{Result, bail, ensure};
use fantoccini::key::Key;
use serde_json::json;
use std::f64::consts::TAU;
use switchyard_api::exercise::{self, LEVELS};

/// The turns that solve each level: a button of a node's card, a gesture, or another button.
const SOLUTIONS: [&str; 10] = [
    "crash control-n1, crash control-n2, crash control-n3",
    "line, time-out control-n4",
    "loop control-n1, send-task, time-out control-n2, heal",
    "loop control-n3, time-out control-n3, heal",
    "time-out control-n1, time-out control-n3, game-go",
    "crash control-n5, send-task, restart control-n5, time-out control-n5",
    "loop control-n1, time-out control-n2, send-task, read control-n1",
    "time-out control-n1, crash control-n2, restart control-n2, time-out control-n3",
    "time-out control-n1, cut wire-n1-n5, loop control-n1, time-out control-n5, game-go",
    "send-task, isolate worker-w1, game-go, game-go",
];
const WAITING: &str = "[data-testid=game][data-waiting=true]";
/// The radius of a loop around a node, in pixels.
const LOOP_RADIUS: f64 = 44.0;

/// Script that returns the key that brings the focus nearer to an element, or null once it is there.
const NEXT_KEY: &str = "
const [target, focused] = [document.querySelector(arguments[0]), document.activeElement];
if (target === focused) return null;
const isEarlier = target && focused.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_PRECEDING;
const group = target?.dataset.member;
if (!group || group !== focused.dataset.member) return isEarlier ? 'back' : 'tab';
if (group === 'wires') return isEarlier ? 'left' : 'right';
const [to, from] = [target, focused].map((one) => one.getBoundingClientRect());
const [dx, dy] = [to.x - from.x, to.y - from.y];
return Math.abs(dx) > Math.abs(dy) ? (dx > 0 ? 'right' : 'left') : dy > 0 ? 'down' : 'up';";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Controls {
    Mouse,
    Finger,
    Keyboard,
}

struct Gamer<'a> {
    visitor: Visitor<'a>,
    controls: Controls,
}

impl<'a> Gamer<'a> {
    async fn open(page: &'a Page, controls: Controls, fragment: &str) -> Result<Self> {
        let device = if controls == Controls::Finger { Device::Finger } else { Device::Mouse };
        let visitor = Visitor::new(page, device).await?;
        page.load(&format!("play/{fragment}")).await?;
        visitor.expect(WAITING).await?;
        Ok(Self { visitor, controls })
    }

    /// Solves the level `number` at par and returns its code. A patient player watches each turn
    /// and then waits, and another one skips it.
    async fn solve(&self, number: usize, is_patient: bool) -> Result<String> {
        let page = self.visitor.page;
        self.press(&format!("level-{number}")).await?;
        page.expect_text("game-level", &[&format!("Level {number} of")]).await?;
        self.visitor.expect("[data-outcome=open] [data-testid=undo][aria-disabled=true]").await?;

        for turn in SOLUTIONS[number - 1].split(", ") {
            self.take_turn(turn).await?;
            // The turn has begun once the page has handled the events so far.
            page.evaluate::<()>("await new Promise((done) => setTimeout(done, 60))", Vec::new())
                .await?;
            if is_patient {
                self.visitor.expect(&format!("{WAITING}, [data-outcome=won]")).await?;
                page.evaluate::<()>(
                    "await new Promise((done) => setTimeout(done, 300))",
                    Vec::new(),
                )
                .await?;
            } else {
                let skip =
                    "document.querySelector('[data-waiting=false] [data-testid=game-go]')?.click()";
                page.evaluate::<()>(skip, Vec::new()).await?;
                self.visitor.expect(&format!("{WAITING}, [data-outcome=won]")).await?;
            }
        }

        page.expect_text("exercise", &["Solved in", "That is par"]).await?;
        self.press("game-code").await?;
        let code = page.expect_text("code", &["SY1."]).await?;
        ensure!(exercise::verify(&code)?.exercise.key == LEVELS[number - 1].0, "{code}");
        Ok(code)
    }

    async fn take_turn(&self, turn: &str) -> Result<()> {
        match turn.split_once(' ') {
            None if turn == "line" => self.visitor.cut_off_n1_and_n2().await,
            None => self.press(turn).await,
            Some(("loop", node)) => self.cut_off(node).await,
            Some(("cut", wire)) => {
                if self.controls == Controls::Finger {
                    self.press(wire).await?;
                }
                self.press(wire).await
            }
            Some((action, node)) => {
                self.press(node).await?;
                self.visitor.expect("#card").await?;
                self.press(&format!("card-{action}")).await
            }
        }
    }

    async fn cut_off(&self, node: &str) -> Result<()> {
        if self.controls == Controls::Keyboard {
            self.focus(node).await?;
            self.visitor.page.press_with_shift(Key::Enter).await?;
            self.visitor.expect("#card").await?;
            return self.press("card-partition").await;
        }

        // A finger draws only from inside the ring, so the loop begins below the node.
        let (x, y) = self.visitor.locate(&by_id(node)).await?;
        let point = |step: u32| -> Point {
            let (sine, cosine) = (f64::from(step) * TAU / 8.0).sin_cos();
            (x + LOOP_RADIUS * sine, y + LOOP_RADIUS * cosine)
        };
        self.visitor.drag(&(0..=8).map(point).collect::<Vec<_>>()).await
    }

    async fn press(&self, id: &str) -> Result<()> {
        if self.controls != Controls::Keyboard {
            return self.visitor.press(&selector(id)).await;
        }
        self.focus(id).await?;
        self.visitor.page.press(&[Key::Enter]).await
    }

    async fn focus(&self, id: &str) -> Result<()> {
        let page = self.visitor.page;
        for _ in 0..60 {
            let key: Option<String> = page.evaluate(NEXT_KEY, vec![json!(selector(id))]).await?;
            match key.as_deref() {
                None => return Ok(()),
                Some("right") => page.press(&[Key::Right]).await?,
                Some("left") => page.press(&[Key::Left]).await?,
                Some("up") => page.press(&[Key::Up]).await?,
                Some("down") => page.press(&[Key::Down]).await?,
                Some("back") => page.press_with_shift(Key::Tab).await?,
                Some(_) => page.press(&[Key::Tab]).await?,
            }
        }
        bail!("no keys lead to {id}")
    }
}

fn selector(id: &str) -> String {
    if id == "heal" { "[data-touch=heal]".to_owned() } else { by_id(id) }
}

#[tokio::test]
async fn a_level_is_won_and_its_ending_shows_the_rule() -> Result<()> {
    with_page("a_level", async |page| {
        let gamer = Gamer::open(page, Controls::Mouse, "#game=6&beat=5").await?;
        page.expect_text("game-score", &["5 moves"]).await?;
        gamer.press("control-n2").await?;
        gamer.visitor.expect(&by_id("card-crash")).await?;
        gamer.visitor.expect_none(&by_id("card-isolate")).await?;
        expect_accessible(page, "a level").await?;

        gamer.solve(6, false).await?;
        page.expect_text("game-words", &["after move 4", "n5, whose log ends at entry 1"]).await?;
        page.expect_text("stage", &["Never happens: “A node without the task wins”"]).await?;
        expect_accessible(page, "the ending of a level").await?;

        gamer.press("undo").await?;
        gamer.visitor.expect("[data-outcome=open] [data-testid=control-n1][data-role=leader]").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_mouse_solves_every_level_at_any_pace_and_the_progress_stays() -> Result<()> {
    with_page("levels_by_mouse", async |page| {
        let gamer = Gamer::open(page, Controls::Mouse, "#game").await?;
        page.expect_text("game-level", &["Level 1 of 10"]).await?;
        // A code holds the times of the moves and the hash of the whole run.
        ensure!(gamer.solve(8, true).await? == gamer.solve(8, false).await?);
        for number in [1, 2, 3, 4, 5, 6, 7, 10] {
            gamer.solve(number, number == 5).await?;
        }

        page.load("play/#game").await?;
        page.expect_text("game-level", &["Level 9 of 10"]).await?;
        gamer.solve(9, false).await?;
        page.click("game-all").await?;
        page.expect_text("game-list", &["solved every level", "par 4"]).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_finger_solves_levels_and_switches_between_the_runs() -> Result<()> {
    with_page("levels_by_touch", async |page| {
        let gamer = Gamer::open(page, Controls::Finger, "#game").await?;
        gamer.solve(10, false).await?;
        gamer.solve(9, true).await?;
        gamer.press("game-flip").await?;
        gamer.visitor.expect("[data-rule=false]").await?;
        expect_accessible(page, "the ending on a phone").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn keys_alone_solve_levels() -> Result<()> {
    with_page("levels_by_keyboard", async |page| {
        let gamer = Gamer::open(page, Controls::Keyboard, "#game").await?;
        gamer.solve(3, true).await?;
        gamer.solve(9, false).await.map(drop)
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_students_id_and_code_survive_a_reload_and_count_in_the_class_table() -> Result<()> {
    with_page("levels_for_a_student", async |page| {
        let gamer = Gamer::open(page, Controls::Mouse, "#game=2&student=ada").await?;
        let code = gamer.solve(5, false).await?;
        ensure!(exercise::student_id_in_code(&code).as_deref() == Some("ada"));

        page.client.refresh().await?;
        page.expect_text("student", &["ada"]).await?;
        gamer.press("game-code").await?;
        page.expect_text("earlier-code", &[&code]).await?;
        expect_valid_in_class_table(page, &code, "").await
    })
    .await
}

#[tokio::test]
#[ignore = "with --all"]
async fn a_level_works_with_shortcuts_history_and_reduced_motion() -> Result<()> {
    with_page("levels_and_the_page", async |page| {
        let media =
            json!({ "features": [{ "name": "prefers-reduced-motion", "value": "reduce" }] });
        page.devtools_command("Emulation.setEmulatedMedia", media).await?;
        let visitor = Visitor::new(page, Device::Mouse).await?;
        // The page reads the storage when it starts, and hears only of other tabs' changes.
        let damage =
            "localStorage['switchyard.game.v1'] ??= 'break-standstill=3 break-two-crowns=x ='";
        page.add_init_script(damage).await?;
        page.load("play/").await?;
        page.click_all(&["scenario", "open-game"]).await?;
        page.expect_text("game-level", &["Level 2 of 10"]).await?;

        // With reduced motion, a turn is over as soon as it has been taken.
        let begun = "[data-testid=game] [data-testid=undo][aria-disabled=false]";
        page.click("game-go").await?;
        visitor.expect(begun).await?;
        ensure!(page.attribute(&by_id("game"), "data-waiting").await?.as_deref() == Some("true"));
        page.press_with_control('z').await?;
        visitor.expect_none(begun).await?;

        page.click("menu").await?;
        visitor.expect("[data-testid=present][aria-disabled=true]").await?;
        page.press(&[Key::Escape]).await?;
        page.client.back().await?;
        visitor.expect_none(&by_id("game")).await
    })
    .await
}
