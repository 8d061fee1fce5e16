name: ci
on:
  push:
    branches: [main]
  pull_request:
  # published.yml starts this workflow when a release is published.
  workflow_dispatch:
concurrency:
  group: ci-${{ github.ref }}
  # A cancelled run saves no cache and publishes nothing, so a run on main always finishes. Only the newest push waits for it.
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      # The cargo home holds sources and installed tools, the cache what is compiled from them.
      CACHED_PATHS: |
        ~/.cargo/registry
        ~/.cargo/git
        ~/.cargo/switchyard-tools
        ~/.cache/switchyard
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: cache
        uses: actions/cache/restore@v6
        with:
          path: ${{ env.CACHED_PATHS }}
          # A cache whose key is found is not saved again, so the key names the commit. Other dependencies start an empty one:
          # cargo never deletes what it has compiled.
          key: ci-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock') }}-${{ github.sha }}
          restore-keys: ci-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock') }}-
      # Counts the instructions of policies: a test says when a cost grows faster than it has to.
      - run: sudo apt-get update && sudo apt-get install --yes valgrind
      - run: .github/scripts/test-releases.sh
      - run: .ci/run
        # A first run on 2 cores takes over an hour. This limit is below the job's, which leaves time to save the cache.
        timeout-minutes: 150
        env:
          # The image's Chromium cannot start its sandbox, but its Chrome can.
          CHROME: /usr/bin/google-chrome
          # Its files would be most of a cache that is sent and fetched in every run.
          CARGO_INCREMENTAL: 0
      # The cache is also saved after a failure, or the next run would compile everything again.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: ${{ env.CACHED_PATHS }}
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: what-the-browser-showed
          path: ~/.cache/switchyard/source/target/e2e
          if-no-files-found: ignore
  wasm:
    # This job runs the tests of the whole core in wasm. The runner's image has Chrome and its driver.
    runs-on: ubuntu-latest
    timeout-minutes: 180
    env:
      CARGO_INCREMENTAL: 0
      CHROME: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v7
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cargo/git
            ~/.cargo/switchyard-tools
            target
          key: wasm-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'tests/xtask/src/tools.rs') }}
      - run: cargo xtask test --all --only wasm
  pages:
    # The site is published from here because a workflow that `workflow_run` starts may not save a cache.
    if: github.ref == 'refs/heads/main'
    needs: [test, wasm]
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
