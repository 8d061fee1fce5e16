//! The spans of one request, replayed from the checkpoint before it.

use super::{BranchId, Session};
use switchyard_base::clock::{Duration, Time};
use switchyard_world::spans::{RequestChoice, SpanTree};
use switchyard_world::system::RequestSample;
use switchyard_world::world::SpanReplay;

/// The number of steps for which a replay follows work that outlasts its request.
const AFTERMATH_STEPS: u64 = 5_000;

impl Session {
    /// Returns the spans of a request from the history of `branch`. Work that goes on long after
    /// the request is left unfinished.
    ///
    /// Returns `None` if the branch has no such request, or has not been simulated up to it.
    pub fn request_spans(&self, branch: BranchId, request: RequestSample) -> Option<SpanTree> {
        let choice = RequestChoice::Id(request.id?);
        let branch = &self.branches[self.index_of(branch)?];
        // A playhead at time 0 already shows the requests of the first second.
        if branch.simulated_until() + Duration::SECOND < request.began {
            return None;
        }
        let mut world =
            branch.restore_checkpoint(|snapshot| snapshot.world.now() < request.began).world;
        for step in &branch.inputs[world.added_input_count()..] {
            world.schedule(step.clone());
        }
        if let Some(before) = request.began.0.checked_sub(1) {
            world.run(Time(before), &mut ());
        }
        let mut replay = SpanReplay::new(world, choice).ok()?;
        while replay.world().now() <= request.began + request.latency && !replay.advance(1) {}
        replay.advance(AFTERMATH_STEPS);
        replay.into_spans().ok().filter(|tree| tree.spans[0].start == request.began)
    }
}
