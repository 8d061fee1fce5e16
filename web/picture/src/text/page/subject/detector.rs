//! The picture `detector`.

sections! { $ detector_picture:
    {
    DetectorPicture: "detector", "detector";
    }
}
