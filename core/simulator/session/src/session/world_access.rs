//! Direct access to the current `World` for animation. The moving parts are read on every frame,
//! where building a `View` would cost more than the drawing.

use super::Session;
use switchyard_world::world::World;

impl Session {
    /// Returns the world at the current time, for queries such as [`World::messages`] and
    /// [`World::task_progress`].
    pub fn world(&self) -> &World {
        &self.snapshot.world
    }

    /// Returns the world at the current time on the branch (alternative timeline) that this run is
    /// compared with.
    pub fn compared_world(&self) -> Option<&World> {
        self.comparison.as_ref().map(|comparison| &comparison.snapshot.world)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::builtin;
    use switchyard_base::clock::Time;

    #[test]
    fn animation_queries_agree_with_the_view() {
        let mut session = Session::new(builtin::scenario("playground").unwrap()).unwrap();
        let mut messages = 0;
        let mut running = 0;
        let mut timers = 0;
        let mut crashed = 0;

        for frame in 1..80 {
            session.seek(Time(frame * 500_000 + 37_000));
            let view = session.view();
            let in_flight: Vec<_> = session.world().messages().collect();
            assert_eq!(in_flight.len(), view.messages.len());
            assert!(
                view.messages.iter().all(|message| in_flight.contains(message)),
                "at {}",
                view.now
            );
            messages += in_flight.len();

            for worker in &view.workers {
                for task in &worker.running {
                    let done = 1.0 - task.remaining.0 as f64 / task.work.0 as f64;
                    assert_eq!(session.world().task_progress(worker.id, task.id), Some(done));
                    running += 1;
                }
            }

            for node in &view.control {
                assert_eq!(session.world().election_timer(node.id), node.election);
                assert_eq!(session.world().current_term(node.id), node.replica.current_term.0);
                timers += usize::from(node.election.is_some());
                crashed += usize::from(node.health == switchyard_world::view::Health::Crashed);
            }
        }

        assert!(messages > 100);
        assert!(running > 100);
        assert!(timers > 100);
        assert!(crashed > 10);
    }
}
