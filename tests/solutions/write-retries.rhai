fn delay(attempt) {
    if attempt >= 10 { return (); }
    random() * pow(2, attempt)
}
