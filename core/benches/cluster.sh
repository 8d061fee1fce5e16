#!/usr/bin/env bash
# Times `switchyard cluster` on the dump of dump.sh: cluster.sh BIN [NODES]. Prints the least seconds of ROUNDS runs. Every
# call reads the dump, so "beyond reading" is a difference; that of `why` is divided by the number of pending pods.
set -euo pipefail
program=${1:?usage: cluster.sh BIN [NODES]}
nodes=${2:-1000}
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
"$(dirname "$0")/dump.sh" "$nodes" >"$folder/dump.yaml"
echo "$("$program" cluster "$folder/dump.yaml" | sed -n 1p); $(($(wc -c <"$folder/dump.yaml") / 1000000)) MB"

least() {
  local TIMEFORMAT=%R
  for _ in $(seq "${ROUNDS:-5}"); do
    # The exit code 3 is the answer no.
    { time "$program" cluster "$folder/dump.yaml" "$@" >"$folder/out" 2>&3 || [ $? = 3 ]; } 3>&2 2>&1 || exit
  done | sort -n | sed -n 1p
}
reading=$(least)
printf '%-40s %7.3f s\n' read "$reading"

# Times a question that has so many answers.
measure() {
  local seconds
  seconds=$(least "${@:2}")
  awk -v name="${*:2}" -v all="$seconds" -v reading="$reading" -v answers="$1" \
    'BEGIN { printf "%-40s %7.3f s, beyond reading %8.1f ms for each of %d\n", name, all, (all - reading) * 1000 / answers, answers }'
}
measure $(((nodes + 9) / 10)) why
measure 1 drain ip-10-0-0-1.example.internal
measure 1 drain zone=west-1a
measure 1 fits app-0
measure 1 repack
