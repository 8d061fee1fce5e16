//! Tests that each sentence of the story of scheduling is true of the frame that is shown with it.

use super::{Reader, builtin};
use crate::frame::Frame;
use crate::story::SCHEDULING_STORY;
use crate::text::Lang;
use switchyard_api::ids::NodeId;
use switchyard_api::trace::EventKind;
use switchyard_api::view::Health;

/// Returns the number of running and of waiting tasks of each worker.
fn tasks(frame: &Frame) -> Vec<[usize; 2]> {
    frame.view.workers.iter().map(|worker| [worker.running.len(), worker.queue.length]).collect()
}

/// Returns the workers that got the tasks from event `first` on, each with the task's attempt.
fn assignments(frame: &Frame, first: u64) -> Vec<(NodeId, u32)> {
    let mut found = Vec::new();
    for event in frame.trace().until(frame.view.next).filter(|event| event.seq.0 >= first) {
        if let EventKind::TaskAssigned { node, attempt, .. } = event.kind {
            found.push((node, attempt));
        }
    }
    found
}

#[test]
fn each_sentence_describes_its_frame() {
    let mut reader = Reader::new(builtin(SCHEDULING_STORY));
    let next_frame = |reader: &mut Reader| {
        reader.next();
        reader.animate();
        reader.player.frame_after_catch_up()
    };

    assert_eq!(tasks(&reader.player.frame()), [[1, 0], [0, 0], [0, 0], [0, 0]]);
    assert!(tasks(&next_frame(&mut reader))[0][1] >= 2);
    let shared = tasks(&next_frame(&mut reader));
    assert!(
        shared.iter().all(|[_, waiting]| *waiting == 0) && shared.contains(&[1, 0]),
        "{shared:?}"
    );

    let blind = next_frame(&mut reader);
    assert_eq!(tasks(&blind)[1..3], [[0, 0], [1, 2]]);
    assert!(blind.view.workers[2].running[0].remaining.as_secs_f64() > 5.0);
    assert_eq!(reader.reading.button_label(Lang::En), Some("Make the balancer look"));

    let looking = next_frame(&mut reader);
    assert!(looking.ghost.is_none());
    let chosen = assignments(&looking, blind.view.next.0);
    assert!(chosen.len() > 4 && chosen.iter().all(|(node, _)| *node != NodeId(2)), "{chosen:?}");

    let compared = next_frame(&mut reader);
    let ghost = compared.ghost.as_ref().unwrap();
    assert_eq!(ghost.frame.view.balance_policy.key, "round_robin");
    let [played, grey] = ghost.totals(&compared).map(|totals| totals.waited.round());
    assert!(
        reader.sentence().contains(&format!("wait {grey} s in all, against {played} s")),
        "{played}, {grey}"
    );
    let chinese = reader.reading.sentence(Lang::Zh)[0].0;
    assert!([played, grey].iter().all(|seconds| chinese.contains(&format!("要等 {seconds} 秒"))));
    assert_eq!(tasks(&compared)[1].iter().sum::<usize>(), 2);

    let crashed = next_frame(&mut reader);
    assert_eq!(crashed.view.workers[1].health, Health::Crashed);
    let moved = assignments(&crashed, compared.view.next.0);
    assert_eq!(
        moved.iter().filter(|(node, attempt)| *attempt == 2 && *node != NodeId(1)).count(),
        2
    );
    assert_eq!(crashed.view.tally.requeued, 2);
}
