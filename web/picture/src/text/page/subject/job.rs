//! The picture `job`.

sections! { $ job_picture:
    {
    JobPicture: "job", "job";
    }
}
