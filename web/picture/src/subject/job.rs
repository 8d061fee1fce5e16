//! The picture `job`.

use super::Picture;

pub const PICTURE: Picture = Picture {
    draw: |_, canvas| canvas.area.height,
    caption: crate::wording::story::told,
    describe: |_, _| Vec::new(),
    knob: |_, _| None,
};
