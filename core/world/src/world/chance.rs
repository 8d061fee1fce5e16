//! Reseeding: other random futures of the same past.

use super::World;
use switchyard_base::rng::Rng;

impl World {
    /// From here on arrivals, service times, latencies, losses, election timeouts and balancers draw other values. What is
    /// due already stays due, and so does the randomness of clients' retries, detectors, node pools and batch jobs.
    pub fn reseed(&mut self, chance: u64) {
        let network = [&mut self.network.rng, &mut self.network.impairment_rng];
        let sources = self.sources.iter_mut().flat_map(|source| source.streams());
        let packets = self.replicated_plane.iter_mut().map(|plane| &mut plane.packets.rng);
        let controls = self.control_nodes.iter_mut().flat_map(|node| {
            node.replica.iter_mut().map(|replica| &mut replica.rng).chain([&mut node.dispatcher.rng.common])
        });
        for (place, rng) in (0..).zip(network.into_iter().chain(sources).chain(packets).chain(controls)) {
            *rng = Rng::at(chance, [place, 0]);
        }
        for (index, rng) in (0..).zip(self.control_nodes.iter_mut().flat_map(|node| &mut node.dispatcher.rng.by_class))
        {
            *rng = Rng::at(chance, [index, 1]);
        }
    }
}
