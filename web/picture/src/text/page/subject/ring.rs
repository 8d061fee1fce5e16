//! The picture `ring`.

sections! { $ ring_picture:
    {
    RingPicture: "ring", "ring";
    }
}
