// Longer each time, and no 2 clients alike.
const base = param(0.1, 0.0, 2.0);

fn delay(attempt) {
    if attempt >= 5 { return (); }
    random() * base * pow(2, attempt - 1)
}
