//! An encoder for looping GIFs. Each frame has its own palette and is transparent where it equals
//! the previous frame, because little of a figure moves and LZW compresses long runs best.

use crate::palette::Palette;
use gif::{DisposalMethod, Encoder, Frame, Repeat};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

/// A GIF that is being written.
#[wasm_bindgen]
pub struct Gif {
    encoder: Encoder<Vec<u8>>,
    /// The settings shared by all frames.
    frame: Frame<'static>,
    /// The pixels of the last frame.
    previous: Vec<[u8; 4]>,
}

#[wasm_bindgen]
impl Gif {
    /// Creates an empty GIF. Each frame will be shown for `delay` hundredths of a second.
    #[wasm_bindgen(constructor)]
    pub fn new(width: u16, height: u16, delay: u16) -> Result<Self, JsError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        let frame =
            Frame { width, height, delay, dispose: DisposalMethod::Keep, ..Frame::default() };
        Ok(Self { encoder, frame, previous: Vec::new() })
    }

    /// Adds a frame of RGBA pixels, in the layout that a canvas uses.
    pub fn add(&mut self, rgba: &[u8]) -> Result<(), JsError> {
        let pixels = rgba.as_chunks().0;
        let changed = || {
            pixels
                .iter()
                .enumerate()
                .map(|(index, pixel)| (self.previous.get(index) != Some(pixel)).then_some(*pixel))
        };
        let mut palette = Palette::from_pixels(changed().flatten());
        let transparent = palette.colours.len() as u8;
        let buffer = changed()
            .map(|pixel| pixel.map_or(transparent, |pixel| palette.index_of(pixel)))
            .collect();
        palette.colours.push([0; 3]);
        let palette = Some(palette.colours.concat());
        let transparent = Some(transparent);
        self.encoder.write_frame(&Frame { palette, transparent, buffer, ..self.frame.clone() })?;
        self.previous = pixels.to_vec();
        Ok(())
    }

    /// Finishes the GIF and returns its bytes.
    pub fn finish(self) -> Result<Vec<u8>, JsError> {
        Ok(self.encoder.into_inner()?)
    }
}
