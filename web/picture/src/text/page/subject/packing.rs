//! The picture `packing`.

sections! { $ packing_picture:
    {
    PackingPicture: "packing", "packing";
    }
}
