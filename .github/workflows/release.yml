# Makes the files of a release for a tag such as v1.2.3, and attaches them to a draft, which a person publishes. Started by hand,
# it only leaves them as artifacts. Nothing goes to a package registry.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions:
  contents: read
env:
  CARGO_INCREMENTAL: 0
  # The addresses that the command line names: a variable of the repository for a hosted site, if there is one.
  SWITCHYARD_SITE: ${{ vars.SWITCHYARD_SITE }}
  SWITCHYARD_RELEASES: ${{ github.server_url }}/${{ github.repository }}/releases
defaults:
  run:
    shell: bash
jobs:
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: The tag is the version
        if: github.ref_type == 'tag'
        run: grep --fixed-strings --line-regexp "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: cargo xtask build
      - run: cargo xtask dist --site dist --only crates,site,npm
      - uses: actions/upload-artifact@v7
        with:
          name: files-site
          path: target/dist
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: dist
  program:
    needs: site
    strategy:
      fail-fast: false
      matrix:
        system: [ubuntu-latest, ubuntu-24.04-arm, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: "3.13"
      - uses: actions/download-artifact@v8
        with:
          name: site
          path: dist
      - run: cargo xtask dist --site dist --only program
      - name: The program runs a scenario and finds its site, from the archive and from the wheel
        run: |
          archive=$(find target/dist -name '*.zip' -o -name '*.tar.gz')
          python3 -c 'import shutil, sys; shutil.unpack_archive(sys.argv[1], "tried")' "$archive"
          python3 -m pip install --no-index target/dist/*.whl
          port=8080
          for program in "$(echo tried/*)/switchyard" switchyard; do
            "$program" run leader-crash | grep '^fingerprint' >> target/dist/fingerprints
            port=$((port + 1))
            "$program" serve --no-open --port "$port" &
            curl --fail --silent --show-error --retry 6 --retry-connrefused --head "http://127.0.0.1:$port/play/"
            kill $!
          done
      - uses: actions/upload-artifact@v7
        with:
          name: files-${{ matrix.system }}
          path: target/dist
  draft:
    if: github.ref_type == 'tag'
    needs: program
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: files-*
      - name: All systems gave the same events
        run: grep . files-*/fingerprints && test "$(sort --unique files-*/fingerprints | wc --lines)" = 1
      - run: |
          mkdir release && cd release
          cat ../files-*/SHA256SUMS > SHA256SUMS
          mv ../files-*/switchyard* .
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
