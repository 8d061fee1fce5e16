//! Reseeding, which gives a run a different random continuation from its current state.

use super::World;
use super::scheduler::balancers::BalancerRngs;
use switchyard_base::rng::Rng;

impl World {
    /// Reseeds the random streams of arrivals, service times, latencies, losses, election timeouts
    /// and load balancers. Events that are already scheduled are unchanged, and so is the
    /// randomness of client retries, detectors, node pools and batch jobs.
    pub fn reseed(&mut self, seed: u64) {
        let network = [&mut self.network.rng, &mut self.network.impairment_rng];
        let sources = self.sources.rngs_mut();
        // Packets are the messages between control nodes.
        let packets = self.control_plane.replicated.iter_mut().map(|plane| &mut plane.packets.rng);
        // A dispatcher's load balancer has a common stream, and further ones by task class.
        let controls = self.control_plane.nodes.iter_mut().flat_map(|node| {
            node.replica
                .iter_mut()
                .map(|replica| &mut replica.rng)
                .chain([&mut node.dispatcher.rng.common])
        });

        for (index, rng) in
            (0..).zip(network.into_iter().chain(sources).chain(packets).chain(controls))
        {
            *rng = Rng::from_key(seed, [index, 0]);
        }

        for (index, rng) in (0..).zip(
            self.control_plane.nodes.iter_mut().flat_map(|node| &mut node.dispatcher.rng.by_class),
        ) {
            *rng = Rng::from_key(seed, [index, 1]);
        }
        if let Some(dispatcher) = &mut self.control_plane.data_plane {
            dispatcher.rng =
                BalancerRngs::new(Rng::from_key(seed, [0, 2]), self.setup.classes.len());
        }
    }
}
