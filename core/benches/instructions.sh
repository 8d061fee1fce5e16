#!/usr/bin/env bash
# Counts the instructions that a release build takes for a task, and fails above a bound: instructions.sh BIN. It needs Valgrind.
# The bounds hold only on x86-64. Each is about 10 % above its count, so that it catches accidents and never shapes a design.
set -euo pipefail
shopt -s inherit_errexit
program=${1:?usage: instructions.sh BIN}
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
status=0

# LIMIT SCENARIO [ARGUMENTS]
total() {
  valgrind --quiet --tool=callgrind --callgrind-out-file="$folder/counts" \
    "$program" run "$(dirname "$0")/$2" --set "workload.0.limit=$1" "${@:3}" >/dev/null
  sed -n 's/^totals: //p' "$folder/counts"
}

# LIMIT SCENARIO [ARGUMENTS]
per_task() {
  local all
  all=$(total "$@")
  echo $((all / $1))
}

# FACTOR multiplies the shop's nodes and load. The difference between two runs leaves out the start-up and the report.
per_request() {
  local short long requests=20000
  local shop=(shop.yaml --set warm_up=0s --set "workload.0.arrivals.poisson.rate=$((400 * $1))"
    --set "nodes.0.count=$((3 * $1))" --set "nodes.1.count=$1" --set "nodes.2.count=$1")
  short=$(total "$requests" "${shop[@]}")
  long=$(total $((2 * requests)) "${shop[@]}")
  echo $(((long - short) / requests))
}

# NAME BOUND COMMAND [ARGUMENTS]. The command's result stays in `count`.
check() {
  count=$("${@:3}")
  echo "$1: $count instructions, of at most $2"
  [[ $(uname -m) != x86_64 ]] || ((count <= $2)) || status=1
}

check "a task through one server" 5100 per_task 100000 mm1.yaml
check "a task under Raft on 3 nodes" 31700 per_task 20000 raft.yaml --set until=30s
check "a request through three tiers on 5 nodes" 15300 per_request 1
check "a request through three tiers on 500 nodes" $((count * 14 / 10)) per_request 100
exit "$status"
