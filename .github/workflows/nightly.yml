# Everything that takes too long for each commit, or needs other programs: `cargo xtask test --all`. It has no cache, so it
# also shows that a fresh clone passes.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    # Its image has Chrome, Firefox, their drivers, Node and Python.
    # The names of the packages below depend on the release.
    runs-on: ubuntu-26.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install --yes pandoc prometheus valgrind webkitgtk-webdriver xvfb
      - run: cargo install --locked trunk@0.21.14
      - run: .ci/run --all
        env:
          # The image's Chromium cannot start its sandbox, but its Chrome can.
          CHROME: /usr/bin/google-chrome
          # Nothing is compiled a second time.
          CARGO_INCREMENTAL: 0
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: what-the-browser-showed
          path: |
            ~/.cache/switchyard/source/target/e2e/*.png
            ~/.cache/switchyard/source/target/shots
            ~/.cache/switchyard/source/dist/shots
          if-no-files-found: ignore
