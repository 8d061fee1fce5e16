//! A looping GIF. Each frame has a palette of its own, and is transparent where it equals the one before: little of a figure
//! moves, and long runs of one index are what LZW packs best.

use crate::palette::Palette;
use gif::{DisposalMethod, Encoder, Frame, Repeat};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

/// A GIF that is being written.
#[wasm_bindgen]
pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    /// What all frames have in common.
    frame: Frame<'static>,
    /// The pixels of the last frame.
    before: Vec<[u8; 4]>,
}

#[wasm_bindgen]
impl Gif {
    /// One without frames. Each will be shown for `delay` hundredths of a second.
    #[wasm_bindgen(constructor)]
    pub fn new(width: u16, height: u16, delay: u16) -> Result<Self, JsError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        let frame = Frame { width, height, delay, dispose: DisposalMethod::Keep, ..Frame::default() };
        Ok(Self { encoder, frame, before: Vec::new() })
    }

    /// Adds a frame, with 4 bytes for a pixel as a canvas has them.
    pub fn add(&mut self, rgba: &[u8]) -> Result<(), JsError> {
        let pixels = rgba.as_chunks().0;
        let changed =
            || pixels.iter().enumerate().map(|(at, pixel)| (self.before.get(at) != Some(pixel)).then_some(*pixel));
        let mut palette = Palette::of(changed().flatten());
        let transparent = palette.colours.len() as u8;
        let buffer = changed().map(|pixel| pixel.map_or(transparent, |pixel| palette.index_of(pixel))).collect();
        palette.colours.push([0; 3]);
        let palette = Some(palette.colours.concat());
        let transparent = Some(transparent);
        self.encoder.write_frame(&Frame { palette, transparent, buffer, ..self.frame.clone() })?;
        self.before = pixels.to_vec();
        Ok(())
    }

    /// Its bytes.
    pub fn finish(self) -> Result<Vec<u8>, JsError> {
        Ok(self.encoder.into_inner()?)
    }
}
