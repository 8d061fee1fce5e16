# Gives a newly published release its address on the site. This event runs on the release's tag, which may not deploy to GitHub
# Pages. It therefore starts ci.yml on main, which publishes the site with all releases once the tests have passed.
name: published
on:
  release:
    types: [published]
permissions:
  actions: write
jobs:
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - run: gh workflow run ci.yml --ref main
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
