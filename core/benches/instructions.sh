#!/usr/bin/env bash
# Counts the instructions that a release build takes for a task, and fails above a bound: instructions.sh BIN. It needs Valgrind.
# The bounds are 2 to 3 % above the counts on x86-64, and hold only there.
set -euo pipefail
program=${1:?usage: instructions.sh BIN}
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
status=0

# NAME TASKS BOUND SCENARIO [ARGUMENTS]
count() {
  valgrind --quiet --tool=callgrind --callgrind-out-file="$folder/counts" \
    "$program" run "$(dirname "$0")/$4" --set "workload.0.limit=$2" "${@:5}" >/dev/null
  local each=$(($(sed -n 's/^totals: //p' "$folder/counts") / $2))
  echo "$1: $each instructions for a task, of at most $3"
  [[ $(uname -m) != x86_64 ]] || ((each <= $3)) || status=1
}

count "one server" 100000 4760 mm1.yaml
count "Raft on 3 nodes" 20000 37000 raft.yaml --set until=30s
exit "$status"
