//! The answers to the teacher's question itself, with its own numbers.

use super::{HomeworkOptions, answer_json, jobs_json, read_jobs};
use crate::jobs::question::Question;
use crate::jobs::{JOBS_MAX, STEPS_MAX, SchedulingMethod};
use serde_json::{Value, json};
use switchyard_base::clock::Duration;
use switchyard_text::translate;

impl HomeworkOptions {
    /// Answers the question in `table` under each of its policies, and under each of its quanta. A
    /// question without a policy is answered under all that fit its table. Also returns the notes.
    ///
    /// # Errors
    /// Returns an error if the table or an option is invalid, or if the question leaves a rule open.
    pub fn solve(&self) -> Result<(Vec<Value>, Vec<String>), String> {
        let lang = self.lang;
        let mut question = Question::read(&self.table);
        read_jobs(&question.table.rows, 1..=JOBS_MAX, lang)?;
        self.settle(&mut question)?;

        let mut set = question.job_set(question.rules.to_settings());
        set.settings.next_burst = self.next_burst;
        let mut methods = question.methods.clone();
        if methods.is_empty() {
            methods.extend(SchedulingMethod::BASIC);
            methods.retain(|method| method.applies_to(&set.jobs));
        }
        self.check_columns(&methods, &set.jobs)?;

        let mut answers = Vec::new();
        let first_quantum = set.settings.quantum;
        for method in methods {
            if let Some(conflict) = set.conflict(method, lang) {
                return Err(conflict.to_owned());
            }
            let is_round_robin = method == SchedulingMethod::RoundRobin;
            let mut quanta: Vec<Duration> = vec![first_quantum];
            if is_round_robin {
                quanta.extend(question.rules.quanta.iter().skip(1));
            }

            for quantum in quanta {
                set.settings.quantum = quantum;
                let solution = set.solve(method).map_err(|problem| problem.to_string())?;
                let solution = solution.ok_or_else(|| {
                    translate!(
                        lang,
                        "the schedule has more than {STEPS_MAX} steps: choose a larger quantum",
                        "调度过程超过 {STEPS_MAX} 步，请加大时间片"
                    )
                })?;

                let mut answer = answer_json(method, &set, &solution);
                answer["jobs"] = jobs_json(&set).into();
                answer["unit"] = json!(question.table.unit);
                answer["mean"]["response"] = solution.schedule.mean(|times| times.response).into();
                answer["rules"] = question.rules.describe_under(method, quantum, lang).into();
                answers.push(answer);
            }
        }
        Ok((answers, question.table.notes))
    }
}
