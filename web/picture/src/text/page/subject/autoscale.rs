//! The picture `autoscale`.

sections! { $ autoscale_picture:
    {
    AutoscalePicture: "autoscale", "autoscale";
    }
}
