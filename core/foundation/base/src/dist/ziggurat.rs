//! Sampling of exponential variables with mean 1 by the ziggurat method.
//!
//! Marsaglia and Tsang, *The Ziggurat Method for Generating Random Variables* (2000), section 3.
//! The area under e⁻ˣ is cut into 256 layers of equal area, each a rectangle from 0 to its edge;
//! the lowest has the tail beyond its edge instead of a corner. A random word picks a layer and a
//! point along it. Points left of the next layer's edge lie under the curve whatever their height:
//! 97.8 % of all draws end there. The rest compare a height, or, in the tail, begin anew from its
//! edge, since an exponential has no memory.
//!
//! The paper uses 32-bit words, whose layer bits also choose the point; here layer and point have
//! bits of their own.

use crate::rng::Rng;
use std::sync::LazyLock;

const LAYERS: usize = 256;

/// Start of the tail: the only edge for which 256 layers of equal area end at the top of the curve.
const TAIL: f64 = 7.697_117_470_131_05;

/// Points along a layer are multiples of 2⁻⁵³ of its width.
const POINTS: f64 = 9_007_199_254_740_992.0;

#[derive(Clone, Copy, Debug, Default)]
struct Layer {
    /// Threshold below which a point lies under the curve at any height.
    inside: u64,
    /// The distance between two points.
    unit: f64,
}

/// The lookup tables, shared by all samplers.
#[derive(Debug)]
pub(super) struct Ziggurat {
    layers: [Layer; LAYERS],
    /// The curve's height at each layer's edge, and 1 at the top.
    heights: [f64; LAYERS + 1],
}

static TABLES: LazyLock<Ziggurat> = LazyLock::new(Ziggurat::new);

impl Ziggurat {
    /// Returns the tables, computing them on first use.
    pub(super) fn tables() -> &'static Self {
        &TABLES
    }

    fn new() -> Self {
        let edges = edges();
        let mut layers = [Layer::default(); LAYERS];
        for (layer, pair) in layers.iter_mut().zip(edges.windows(2)) {
            *layer = Layer { inside: (pair[1] / pair[0] * POINTS) as u64, unit: pair[0] / POINTS };
        }
        Self { layers, heights: edges.map(|edge| libm::exp(-edge)) }
    }

    /// Draws an exponential variable with mean 1.
    #[inline]
    pub(super) fn exponential(&self, rng: &mut Rng) -> f64 {
        let bits = rng.next_u64();
        let layer = self.layers[layer_of(bits)];
        // The top 53 bits choose the point.
        let point = bits >> 11;
        if point < layer.inside {
            return point as f64 * layer.unit;
        }
        self.sample_slow(bits, rng)
    }

    /// Finishes a draw whose point, taken from `bits`, is not left of the next layer's edge.
    #[cold]
    fn sample_slow(&self, mut bits: u64, rng: &mut Rng) -> f64 {
        let mut start = 0.0;
        loop {
            let index = layer_of(bits);
            let layer = self.layers[index];
            // The top 53 bits choose the point.
            let point = bits >> 11;
            let x = point as f64 * layer.unit;
            if point < layer.inside {
                return start + x;
            }
            if index == 0 {
                start += TAIL;
            } else {
                let low = self.heights[index];
                let high = self.heights[index + 1];
                if low + rng.next_f64() * (high - low) < libm::exp(-x) {
                    return start + x;
                }
            }
            bits = rng.next_u64();
        }
    }
}

fn layer_of(bits: u64) -> usize {
    (bits % LAYERS as u64) as usize
}

/// Returns the right edges of the layers from the bottom up, followed by 0. The bottom layer gets
/// the edge of a rectangle with the common area.
fn edges() -> [f64; LAYERS + 1] {
    let mut edges = [0.0; LAYERS + 1];
    let area = (TAIL + 1.0) * libm::exp(-TAIL);
    edges[0] = area / libm::exp(-TAIL);
    edges[1] = TAIL;
    for index in 2..LAYERS {
        edges[index] = -libm::log(libm::exp(-edges[index - 1]) + area / edges[index - 1]);
    }
    edges
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_top_layer_has_the_common_area() {
        let edges = edges();
        let area = (TAIL + 1.0) * libm::exp(-TAIL);
        let top = edges[LAYERS - 1] * (1.0 - libm::exp(-edges[LAYERS - 1]));
        assert!((top / area - 1.0).abs() < 1e-9, "{top} {area}");
        assert!(edges.is_sorted_by(|a, b| a > b));
    }

    #[test]
    fn the_tail_is_reached_and_as_heavy_as_it_should_be() {
        let mut rng = Rng::stream(3, "tail");
        let beyond = (0..1_000_000)
            .map(|_| Ziggurat::tables().exponential(&mut rng))
            .filter(|sample| *sample > TAIL)
            .count() as f64;
        let expected = 1e6 * libm::exp(-TAIL);
        assert!((beyond - expected).abs() < 4.0 * expected.sqrt(), "{beyond} {expected}");
    }
}
