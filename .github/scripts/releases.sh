#!/usr/bin/env bash
# Keeps each release of the site under v/VERSION/, so that a course can pin its figures.
#
#   releases.sh add FOLDER       unpacks the site's zip of each published release into the built site in FOLDER
#   releases.sh confirm FOLDER   waits until the live site has the releases that FOLDER has
#
# A deployment replaces the whole site. The file v/releases.txt therefore records each version with the digest of its zip, and
# `add` fails if a release in the live site's record would vanish or change.
#
#   GH_REPO            is the repository, as OWNER/NAME.
#   SITE_URL           is the address of the live site.
#   RETIRED_RELEASES   lists the versions to leave out, separated by spaces.
set -euo pipefail
shopt -s inherit_errexit

# GitHub Pages allows a site of 1 GB.
readonly SITE_BYTES_MAX=${SITE_BYTES_MAX:-1000000000}
# GitHub Pages lets a file be cached for 10 minutes, and the tries of `confirm` outlast that.
readonly CONFIRM_TRIES=24
readonly CONFIRM_PAUSE_SECONDS=${CONFIRM_PAUSE_SECONDS:-30}
readonly VERSION_PATTERN='[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?'
readonly RECORD=v/releases.txt
readonly HOW_TO_RETIRE="add its version to the repository's variable SWITCHYARD_RETIRED_RELEASES"

add() {
  [[ -f $site/index.html ]] || fail "$site is not a built site. Run cargo xtask build first."
  [[ ! -e $site/v ]] || fail "$site/v exists already, but that folder is reserved for the releases."
  mkdir "$site/v"

  local releases version repository has_zip
  releases=$(list_releases)
  touch "$site/$RECORD"
  while read -r version repository has_zip; do
    if [[ ! $version =~ ^$VERSION_PATTERN$ || -d $site/v/$version ]] || is_retired "$version"; then
      continue
    elif [[ $has_zip == true ]]; then
      unpack "$version" "$repository" </dev/null
    else
      echo "::warning::Release v$version of $repository gets no address, because it lacks switchyard-site-$version.zip."
    fi
  done <<<"$releases"
  sort --version-sort --reverse --output "$site/$RECORD" "$site/$RECORD"
  write_index >"$site/v/index.html"

  check_size
  if can_read_live_site; then check_live_releases_stay; fi
}

# GitHub can report success and keep serving an earlier deployment of the same commit:
# https://github.com/actions/deploy-pages/issues/383
confirm() {
  can_read_live_site || return 0
  local try
  for ((try = 0; try < CONFIRM_TRIES; try++)); do
    if fetch_live_record && cmp --silent "$scratch/live" "$site/$RECORD"; then return; fi
    sleep "$CONFIRM_PAUSE_SECONDS"
  done
  fail "$SITE_URL/$RECORD does not list the releases that were deployed. Push a commit to main, which deploys again."
}

# Prints "VERSION REPOSITORY HAS_ZIP" for each published release. GitHub copies no releases into a fork, so a fork's own releases
# are followed by those of the repositories that it comes from.
list_releases() {
  local repositories repository
  repositories=$(gh api "repos/$GH_REPO" --jq '.full_name, .parent.full_name // empty, .source.full_name // empty' | uniq)
  for repository in $repositories; do
    # shellcheck disable=SC2016 # $version is a variable of jq.
    gh api --paginate "repos/$repository/releases" --jq '
      .[] | select((.draft | not) and (.tag_name | startswith("v"))) | .tag_name[1:] as $version
      | "\($version) '"$repository"' \(any(.assets[]; .name == "switchyard-site-\($version).zip"))"'
  done
}

# Unpacks a release unchanged, because its service worker checks each file against a digest.
unpack() {
  local version=$1 repository=$2 name=switchyard-site-$1 digest
  gh release download "v$version" --repo "$repository" --pattern "$name.zip" --dir "$scratch"
  unzip -q "$scratch/$name.zip" -d "$scratch/$version" || fail "$name.zip of $repository is damaged."
  [[ -f $scratch/$version/$name/index.html ]] || fail "$name.zip of $repository lacks $name/index.html."
  mv "$scratch/$version/$name" "$site/v/$version"

  digest=$(sha256sum <"$scratch/$name.zip")
  echo "$version ${digest%% *}" >>"$site/$RECORD"
  echo "v/$version/ comes from $repository and takes $(($(bytes_in "$site/v/$version") / 1000000)) MB."
}

write_index() {
  echo '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">'
  echo "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; base-uri 'none'; form-action 'none'\">"
  echo '<meta name="color-scheme" content="light dark"><title>Switchyard: releases</title>'
  echo '<h1>Releases · <span lang="zh-CN">发行版</span></h1><ul>'
  sed 's|^\([^ ]*\) .*|<li><a href="\1/">\1</a></li>|' "$site/$RECORD"
  echo '</ul><p><a href="../">The current site · <span lang="zh-CN">当前网站</span></a></p></html>'
}

check_size() {
  local bytes
  bytes=$(bytes_in "$site")
  if ((bytes > SITE_BYTES_MAX)); then
    fail "The site has $bytes bytes, but GitHub Pages allows $SITE_BYTES_MAX. Choose a release that no course uses, and $HOW_TO_RETIRE."
  elif ((bytes > SITE_BYTES_MAX * 8 / 10)); then
    echo "::warning::The site has $bytes of the $SITE_BYTES_MAX bytes that GitHub Pages allows. An old release must be retired soon."
  fi
}

check_live_releases_stay() {
  fetch_live_record || fail "$SITE_URL/$RECORD cannot be read, so a release might be dropped unnoticed. Run the workflow again."
  local version digest
  while read -r version digest; do
    if is_retired "$version"; then
      echo "::warning::v/$version/ is retired, and this deployment removes it."
    elif [[ ! -d $site/v/$version ]]; then
      fail "v/$version/ is live, but its release or its zip is gone. Restore it, or $HOW_TO_RETIRE."
    elif ! grep --quiet --fixed-strings --line-regexp "$version $digest" "$site/$RECORD"; then
      fail "v/$version/ is live, but its release now has another zip. Restore the zip, or $HOW_TO_RETIRE."
    fi
  done <"$scratch/live"
}

# Writes the live site's record to $scratch/live. A site that has no record yet gives an empty file.
fetch_live_record() {
  local status
  status=$(curl --silent --show-error --location --max-time 60 --retry 2 --output "$scratch/live" --write-out '%{http_code}' \
    "$SITE_URL/$RECORD") || return
  case $status in
    200) ! grep --quiet --invert-match --extended-regexp --line-regexp "$VERSION_PATTERN [0-9a-f]{64}" "$scratch/live" ;;
    404) : >"$scratch/live" ;;
    *) return 1 ;;
  esac
}

# An organisation can put its site behind a login, which the workflow does not have.
can_read_live_site() {
  local is_public
  is_public=$(gh api "repos/$GH_REPO/pages" --jq .public) || fail "The Pages settings of $GH_REPO cannot be read."
  [[ $is_public == false ]] || return 0
  echo "::warning::The site is private, so its live releases cannot be checked."
  return 1
}

is_retired() {
  [[ " ${RETIRED_RELEASES:-} " == *[[:space:],]"$1"[[:space:],]* ]]
}

bytes_in() {
  du --summarize --bytes "$1" | cut --fields 1
}

fail() {
  echo "::error::$1" >&2
  exit 1
}

[[ $# == 2 && $1 =~ ^(add|confirm)$ ]] || fail "Usage: releases.sh add|confirm FOLDER"
: "${GH_REPO:?must name the repository}" "${SITE_URL:?must be the address of the live site}"
SITE_URL=${SITE_URL%/}
site=$2
scratch=$(mktemp --directory)
trap 'rm -rf "$scratch"' EXIT
case $1 in
  add) add ;;
  confirm) confirm ;;
esac
