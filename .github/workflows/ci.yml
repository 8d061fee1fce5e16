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
      - run: .ci/run
        # A first run on 2 cores takes over an hour. This limit is below the job's, which leaves time to save the cache.
        timeout-minutes: 150
        env:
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
