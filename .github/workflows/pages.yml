# Publishes the site with GitHub Pages: main at the root, and each release under v/VERSION/. It takes one setting of the
# repository: Settings > Pages > Build and deployment > Source has to be "GitHub Actions".
# Without it the job ends with "Not Found".
name: pages
on:
  # ci.yml calls this workflow once the tests of main have passed.
  workflow_call:
  workflow_dispatch:
permissions:
  contents: read
  pages: write
  id-token: write
jobs:
  publish:
    concurrency: pages
    runs-on: ubuntu-latest
    timeout-minutes: 120
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            ~/.cargo/git
            ~/.cargo/switchyard-tools
            target
          key: pages-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml', 'Cargo.lock', 'tests/xtask/src/tools.rs') }}
          restore-keys: pages-${{ runner.os }}-
      - id: pages
        uses: actions/configure-pages@v6
      - run: cargo xtask build
        env:
          SWITCHYARD_SITE_URL: ${{ steps.pages.outputs.base_url }}
      - run: .github/scripts/releases.sh add dist
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          SITE_URL: ${{ steps.pages.outputs.base_url }}
          RETIRED_RELEASES: ${{ vars.SWITCHYARD_RETIRED_RELEASES }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5
      - run: .github/scripts/releases.sh confirm dist
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          SITE_URL: ${{ steps.pages.outputs.base_url }}
