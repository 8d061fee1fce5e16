fn delay(attempt) {
    0.5 * random() * pow(2, attempt)
}
