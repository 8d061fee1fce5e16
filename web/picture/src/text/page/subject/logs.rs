//! The picture `logs`.

sections! { $ logs_picture:
    {
    LogsPicture: "logs", "logs";
    }
}
