// Seconds until the next attempt; () gives up.
fn delay(attempt) {
    if attempt >= 3 { return (); }
    0.1
}
