//! The picture `paxos`.

sections! { $ paxos_picture:
    {
    PaxosPicture: "paxos", "paxos";
    }
}
