//! The palette of a frame, by the popularity algorithm.
//!
//! A figure has a few flat colours, which have to stay what they are, and their blends at edges. The `gif` crate's NeuQuant
//! samples pixels for the sake of photographs, and would tint the flat colours from frame to frame.

use std::cmp::Reverse;

/// One index is left for transparency.
const COLOURS_MAX: usize = 255;
/// The colour cube has 5 bits for each channel.
const CELLS: usize = 1 << 15;

pub struct Palette {
    /// The mean colours of the fullest cells.
    pub colours: Vec<[u8; 3]>,
    /// The nearest of them for each cell that was looked up.
    nearest: Vec<Option<u8>>,
}

impl Palette {
    pub fn of(pixels: impl Iterator<Item = [u8; 4]>) -> Self {
        let mut cells = vec![(0_u64, [0_u64; 3]); CELLS];
        for pixel in pixels {
            let (count, sums) = &mut cells[cell(pixel)];
            *count += 1;
            sums.iter_mut().zip(pixel).for_each(|(sum, channel)| *sum += u64::from(channel));
        }
        cells.retain(|(count, _)| *count > 0);
        cells.sort_unstable_by_key(|(count, _)| Reverse(*count));
        let mean = |(count, sums): &(u64, [u64; 3])| sums.map(|sum| ((sum + count / 2) / count) as u8);
        Self { colours: cells.iter().take(COLOURS_MAX).map(mean).collect(), nearest: vec![None; CELLS] }
    }

    pub fn index_of(&mut self, pixel: [u8; 4]) -> u8 {
        *self.nearest[cell(pixel)].get_or_insert_with(|| {
            let distance = |colour: &[u8; 3]| -> u32 {
                colour.iter().zip(pixel).map(|(own, other)| u32::from(own.abs_diff(other)).pow(2)).sum()
            };
            (0..self.colours.len()).min_by_key(|index| distance(&self.colours[*index])).unwrap_or_default() as u8
        })
    }
}

fn cell([red, green, blue, _]: [u8; 4]) -> usize {
    [red, green, blue].into_iter().fold(0, |cell, channel| cell << 5 | usize::from(channel >> 3))
}
