//! The summary of an attack scenario's run: what the attacker knows and has done, and the effect of
//! toggling each defence.

use super::attacker::AttackOutcome;
use super::channel::HandshakeCost;
use super::sim::AttackSimulation;
use super::term::{Key, Nonce, Term};
use super::{Defence, ThreatScenario};
use switchyard_base::clock::Duration;
use switchyard_diagram::{Recording, Text, text};
use switchyard_scenario::is_default;

/// Runs the scenario, and runs it again with each defence toggled, using the same seed.
pub(super) fn compare_defences(threat: &ThreatScenario, seed: u64) -> Recording {
    let sim = AttackSimulation::run(threat, seed);
    let mut facts = vec![sim.knowledge_text()];
    facts.extend(sim.attack_summary_lines());
    // The most severe violation is reported as the recording's `broken` property, so only the
    // others are listed.
    facts.extend(sim.checker.violations.values().skip(1).map(|violation| violation.text.clone()));

    let mut cost = sim.handshake_cost;
    let mut without_effect = Vec::new();
    for defence in Defence::ALL {
        let toggled = threat.with_toggled(defence);
        let other = AttackSimulation::run(&toggled, seed);
        if defence == Defence::Encryption && toggled.has_defence(defence) {
            cost = other.handshake_cost;
        }
        match sim.describe_difference(&other, defence) {
            Some(fact) => facts.push(fact),
            None => without_effect.push(defence.title()),
        }
    }
    if !without_effect.is_empty() {
        let Text { en, zh } = join_texts(without_effect, [", ", "、"]);
        facts.push(text!(
            "Switching any one of these defences does not change the outcome: {en}.",
            "单独切换下列开关不会改变结果：{zh}。"
        ));
    }

    facts.push(encryption_cost(cost, threat));
    if sim.is_cut_short {
        let end = Duration(sim.end);
        facts.push(text!(
            "The run ends at {end}: it has too many events.",
            "事件过多，运行在 {end} 提前结束。"
        ));
    }
    Recording { violated: sim.checker.violations.into_values().next(), facts, ..sim.recording }
}

impl AttackSimulation<'_> {
    fn knowledge_text(&self) -> Text {
        let secrets = collapse_duplicates(
            self.attacker_state.knowledge.terms().iter().filter_map(|term| self.secret_label(term)),
        );
        if secrets.is_empty() {
            return text!("The attacker knows no secret.", "攻击者不知道任何秘密。");
        }
        let Text { en, zh } = join_texts(secrets, ["; ", "；"]);
        text!("The attacker knows: {en}.", "攻击者掌握了：{zh}。")
    }

    /// Names the secret that the symbolic cryptographic `term` stands for, if any.
    fn secret_label(&self, term: &Term) -> Option<Text> {
        let (Text { en, zh }, owner) = match *term {
            Term::PrivateKey(Key::Identity { participant, .. }) => {
                (text!("the private key", "私钥"), participant)
            }
            Term::Nonce(Nonce::Token { client, .. }) => (text!("the token", "令牌"), client),
            Term::Nonce(Nonce::Input { client, .. }) => {
                (text!("a secret input", "机密输入"), client)
            }
            Term::Nonce(Nonce::Session { ends, .. }) => {
                let [first, second] = ends.map(|participant| self.participant_name(participant));
                return Some(text!(
                    "a session key for {first} and {second}",
                    "{first} 与 {second} 的会话密钥"
                ));
            }
            _ => return None,
        };
        let owner = self.participant_name(owner);
        Some(text!("{en} of {owner}", "{owner} 的{zh}"))
    }

    fn attack_summary_lines(&self) -> Vec<Text> {
        let read = self.attacker_state.read_count;
        let dropped = self.attacker_state.dropped_count;
        let mut lines = Vec::new();
        if !is_default(&self.threat.attacker) {
            lines.push(text!(
                "Of the cluster's messages it reads {read} and drops {dropped}.",
                "集群的消息中，它读取了 {read} 条，拦下了 {dropped} 条。"
            ));
        }

        let actions = self.attacker_state.attack_steps.iter().map(|attack_step| {
            join_texts(
                [attack_step.description.clone(), outcome_text(attack_step.outcome)],
                [": ", "："],
            )
        });
        for Text { en, zh } in collapse_duplicates(actions) {
            lines.push(text!("It {en}.", "它{zh}。"));
        }

        for participant in &self.checker.failed_audits {
            let node = self.participant_name(*participant);
            lines.push(text!(
                "The log of {node} does not lead to the auditor's hash.",
                "{node} 的日志与审计方保存的哈希值不符。"
            ));
        }
        lines
    }

    /// Describes the properties that this run violates and `other` keeps. A run that has ended
    /// before the time of a violation says nothing about it.
    fn violations_avoided_by(&self, other: &AttackSimulation<'_>) -> Vec<Text> {
        let mut avoided = Vec::new();
        for (guarantee, violation) in &self.checker.violations {
            if violation.at <= other.end as i64 && !other.checker.violations.contains_key(guarantee)
            {
                avoided.push(guarantee.description());
            }
        }
        avoided
    }

    /// Describes the properties that hold in only one of the two runs, or returns `None` if the
    /// runs agree.
    fn describe_difference(&self, other: &AttackSimulation<'_>, defence: Defence) -> Option<Text> {
        let gained = self.violations_avoided_by(other);
        let lost = other.violations_avoided_by(self).into_iter();
        let lost =
            lost.map(|Text { en, zh }| text!("it no longer holds that {en}", "“{zh}”不再成立"));
        let changes: Vec<_> = gained.into_iter().chain(lost).collect();
        if changes.is_empty() {
            return None;
        }
        let Text { en: name, zh: name_zh } = defence.title();
        let Text { en, zh } = join_texts(changes, ["; ", "；"]);
        Some(if other.threat.has_defence(defence) {
            text!("With {name} on, {en}.", "开启{name_zh}后，{zh}。")
        } else {
            text!("With {name} off, {en}.", "关闭{name_zh}后，{zh}。")
        })
    }
}

fn outcome_text(outcome: AttackOutcome) -> Text {
    match outcome {
        AttackOutcome::Pending => text!("it has no effect", "没有结果"),
        AttackOutcome::Succeeded => text!("it succeeds", "成功"),
        AttackOutcome::Refused(refusal) => {
            join_texts([text!("it is refused", "被拒绝"), refusal.text()], [", ", "，"])
        }
        AttackOutcome::NotCapable => text!("it lacks the power", "它没有这种能力"),
        AttackOutcome::MissingInput => text!("it has nothing to work with", "它无从得到所需的内容"),
    }
}

fn encryption_cost(
    HandshakeCost { handshakes, held_messages, longest_wait }: HandshakeCost,
    threat: &ThreatScenario,
) -> Text {
    let wait_ms = longest_wait.div_ceil(1000);
    let Text { en, zh } = if threat.has_defence(Defence::Encryption) {
        text!("costs", "的代价是")
    } else {
        text!("would cost", "如果开启，代价是")
    };
    let plural = if handshakes == 1 { "" } else { "s" };
    text!(
        "Encryption {en} {handshakes} handshake{plural}, delaying {held_messages} of the messages by up to {wait_ms} ms.",
        "链路加密{zh} {handshakes} 次握手，{held_messages} 条消息因此等待，最长等待 {wait_ms} 毫秒。"
    )
}

/// Removes duplicate texts, appending a count to each text that occurs more than once.
fn collapse_duplicates(texts: impl Iterator<Item = Text>) -> Vec<Text> {
    let mut counted: Vec<(Text, u32)> = Vec::new();
    for text in texts {
        match counted.iter_mut().find(|(existing, _)| *existing == text) {
            Some((_, count)) => *count += 1,
            None => counted.push((text, 1)),
        }
    }
    let with_count = |(Text { en, zh }, count)| match count {
        1 => Text { en, zh },
        _ => text!("{en} (×{count})", "{zh}（×{count}）"),
    };
    counted.into_iter().map(with_count).collect()
}

fn join_texts(
    texts: impl IntoIterator<Item = Text>,
    [english_separator, chinese_separator]: [&str; 2],
) -> Text {
    let (en, zh): (Vec<_>, Vec<_>) = texts.into_iter().map(|text| (text.en, text.zh)).unzip();
    Text { en: en.join(english_separator), zh: zh.join(chinese_separator) }
}
