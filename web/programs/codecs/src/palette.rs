//! The palette of a frame, by the popularity algorithm.
//!
//! A figure consists of a few flat colours, which must be preserved, and their blends at edges. The
//! `gif` crate's NeuQuant is designed for photographs and samples pixels, which would shift the
//! flat colours between frames.

use std::cmp::Reverse;

/// The maximum number of colours, which leaves one index for transparency.
const COLOURS_MAX: usize = 255;
/// The number of cells in the colour cube, which has 5 bits for each channel.
const CELLS: usize = 1 << 15;

pub struct Palette {
    /// The mean colours of the most populated cells of the colour cube.
    pub colours: Vec<[u8; 3]>,
    /// The cached index of the nearest palette colour, per cell.
    nearest: Vec<Option<u8>>,
}

impl Palette {
    pub fn from_pixels(pixels: impl Iterator<Item = [u8; 4]>) -> Self {
        let mut cells = vec![(0_u64, [0_u64; 3]); CELLS];
        for pixel in pixels {
            let (count, sums) = &mut cells[cell(pixel)];
            *count += 1;
            for (sum, channel) in sums.iter_mut().zip(pixel) {
                *sum += u64::from(channel);
            }
        }

        cells.retain(|(count, _)| *count > 0);
        cells.sort_unstable_by_key(|(count, _)| Reverse(*count));
        let mean =
            |(count, sums): &(u64, [u64; 3])| sums.map(|sum| ((sum + count / 2) / count) as u8);
        Self {
            colours: cells.iter().take(COLOURS_MAX).map(mean).collect(),
            nearest: vec![None; CELLS],
        }
    }

    pub fn index_of(&mut self, pixel: [u8; 4]) -> u8 {
        *self.nearest[cell(pixel)].get_or_insert_with(|| {
            let distance = |colour: &[u8; 3]| -> u32 {
                colour
                    .iter()
                    .zip(pixel)
                    .map(|(channel, other)| u32::from(channel.abs_diff(other)).pow(2))
                    .sum()
            };
            (0..self.colours.len())
                .min_by_key(|index| distance(&self.colours[*index]))
                .unwrap_or_default() as u8
        })
    }
}

fn cell([red, green, blue, _]: [u8; 4]) -> usize {
    [red, green, blue].into_iter().fold(0, |cell, channel| cell << 5 | usize::from(channel >> 3))
}
