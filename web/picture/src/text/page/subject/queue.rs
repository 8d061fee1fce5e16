//! The picture `queue`.

sections! { $ queue_picture:
    {
    QueuePicture: "queue", "queue";
    }
}
