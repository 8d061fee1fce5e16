name: ci
on:
  push:
    branches: [main]
  pull_request:
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      # The cargo home holds sources and installed tools, the cache what is compiled from them.
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cargo/git
            ~/.cargo/switchyard-tools
            ~/.cache/switchyard
          # A cache whose key is found is not saved again, so the key names the commit. Other dependencies start an empty one:
          # cargo never deletes what it has compiled.
          key: ci-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock') }}-${{ github.sha }}
          restore-keys: ci-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock') }}-
      # Counts the instructions of policies: a test says when a cost grows faster than it has to.
      - run: sudo apt-get update && sudo apt-get install --yes valgrind
      - run: .ci/run
        env:
          # Its files would be most of a cache that is sent and fetched in every run.
          CARGO_INCREMENTAL: 0
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: what-the-browser-showed
          path: ~/.cache/switchyard/source/target/e2e
          if-no-files-found: ignore
