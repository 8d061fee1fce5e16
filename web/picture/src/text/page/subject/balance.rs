//! The picture `balance`.

sections! { $ balance_picture:
    {
    BalancePicture: "balance", "balance";
    }
}
