#!/usr/bin/env bash
# Tests releases.sh with stand-ins for `gh` and `curl`, so it uses no network. It needs GNU tools, jq, unzip and Python.
set -euo pipefail
script=$(realpath "$(dirname "$0")/releases.sh")
folder=$(mktemp --directory)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
export GH_REPO=teacher/fork SITE_URL=https://example.org/fork CONFIRM_PAUSE_SECONDS=0

# The folder repos/ holds the answers of GitHub's API and the files of the releases.
gh() {
  case "$1 $2" in
    "api --paginate") jq --slurp --raw-output "$5" "$3.json" ;;
    api*) jq --raw-output "$4" "$2.json" ;;
    "release download") cp "repos/$5/$7" "$9" ;;
  esac
}

# The folder live/ holds the deployed site. LIVE_STATUS overrides the status of the answer.
curl() {
  local output status=200 url=${*: -1}
  while [[ $1 != --output ]]; do shift; done
  output=$2
  cp "live/${url#"$SITE_URL"/}" "$output" 2>/dev/null || { echo "Not found" >"$output" && status=404; }
  echo -n "${LIVE_STATUS:-$status}"
}
export -f gh curl

# Adds the release VERSION to REPOSITORY. The optional third argument is a jq filter that alters it.
release() {
  local repository=repos/$1 name=switchyard-site-$2
  mkdir -p "$name"
  echo "$1 $2" >"$name/index.html"
  python3 -m zipfile --create "$repository/$name.zip" "$name"
  jq --null-input "{tag_name: \"v$2\", draft: false, assets: [{name: \"$name.zip\"}]} | ${3:-.}" >>"$repository/releases.json"
}

build() {
  rm -rf site && mkdir site && echo main >site/index.html
  "$script" add site
}

deploy() {
  rm -rf live && cp -r site live
}

# Takes the name of a test, an exit code, a text that the output must have, and a command.
expect() {
  local output status=0
  output=$("${@:4}" 2>&1) || status=$?
  if [[ $status != "$2" || $output != *"$3"* ]]; then
    printf 'FAILED: %s\nexit code %s\n%s\n' "$1" "$status" "$output"
    exit 1
  fi
  echo "ok: $1"
}

mkdir -p repos/teacher/fork repos/project/main
touch repos/{teacher/fork,project/main}/releases.json
echo '{"full_name": "teacher/fork"}' >repos/teacher/fork.json
echo '{"public": true}' >repos/teacher/fork/pages.json
expect "a site without releases is built" 0 "" build
deploy
expect "a site without releases is confirmed" 0 "" "$script" confirm site

jq --null-input '{full_name: "teacher/fork", parent: {full_name: "project/main"}} | .source = .parent' >repos/teacher/fork.json
release project/main 0.1.2 '.assets = []'
release project/main 0.1.3
release project/main 0.1.10
release project/main 0.2.0 '.draft = true'
release teacher/fork 0.1.10
release teacher/fork ery-old
expect "a release without a zip gets a warning" 0 "::warning::Release v0.1.2" build
expect "a fork has the project's releases" 0 "project/main 0.1.3" cat site/v/0.1.3/index.html
expect "a fork's own release comes first" 0 "teacher/fork" cat site/v/0.1.10/index.html
expect "a draft has no address" 1 "" test -e site/v/0.2.0
expect "a tag that is no version has no address" 1 "" test -e site/v/ery-old
expect "the index begins with the newest release" 0 'href="0.1.10/"' grep --max-count 1 "<li>" site/v/index.html
expect "a stale deployment is noticed" 1 "does not list the releases" "$script" confirm site
deploy
expect "a deployment is confirmed" 0 "" "$script" confirm site
expect "a later deployment keeps the releases" 0 "v/0.1.3/ comes from" build

SITE_BYTES_MAX=100 expect "a site above the limit is refused" 1 "GitHub Pages allows 100" build
bytes=$(du --summarize --bytes live | cut --fields 1)
SITE_BYTES_MAX=$((bytes + 10)) expect "a site near the limit gets a warning" 0 "must be retired soon" build
LIVE_STATUS=503 expect "an unreadable live site stops the deployment" 1 "cannot be read" build

zip=repos/project/main/switchyard-site-0.1.3.zip
echo more >>switchyard-site-0.1.3/index.html
python3 -m zipfile --create "$zip" switchyard-site-0.1.3
expect "a replaced zip stops the deployment" 1 "has another zip" build
python3 -m zipfile --create "$zip" switchyard-site-0.1.10
expect "the zip of another version stops the deployment" 1 "lacks switchyard-site-0.1.3/index.html" build
echo damaged >"$zip"
expect "a damaged zip stops the deployment" 1 "is damaged" build
rm "$zip"
expect "a failed download stops the deployment" 1 "No such file" build
rm repos/project/main/releases.json
expect "a failed listing stops the deployment" 2 "releases.json" build
touch repos/project/main/releases.json
expect "a deleted release stops the deployment" 1 "v/0.1.3/ is live, but its release or its zip is gone" build

RETIRED_RELEASES="0.1.1 0.1.3" expect "a retired release may go" 0 "v/0.1.3/ is retired" build
expect "retiring 0.1.1 keeps 0.1.10" 0 "" test -d site/v/0.1.10
echo '{"public": false}' >repos/teacher/fork/pages.json
LIVE_STATUS=401 expect "a private site is deployed with a warning" 0 "The site is private" build
