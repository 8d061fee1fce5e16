#!/usr/bin/env bash
# Counts the instructions that a release build takes for a task, and fails above a bound: instructions.sh BIN. It needs Valgrind.
# The bounds are 3 % above the counts on x86-64, and hold only there.
set -euo pipefail
program=${1:?usage: instructions.sh BIN}
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
status=0

# NAME TASKS BOUND, with the scenario on standard input.
count() {
  valgrind --quiet --tool=callgrind --callgrind-out-file="$folder/counts" \
    "$program" run - --set "workload.0.limit=$2" >/dev/null
  local each=$(($(sed -n 's/^totals: //p' "$folder/counts") / $2))
  echo "$1: $each instructions for a task, of at most $3"
  [[ $(uname -m) != x86_64 ]] || ((each <= $3)) || status=1
}

count "one server" 100000 5950 <<END
version: 1
seed: 1
nodes: [{count: 1}]
workload: [{arrivals: {poisson: {rate: 0.8}}, service: {exponential: {mean: 1s}}}]
END
count "Raft on 3 nodes" 20000 66000 <<END
version: 1
seed: 1
until: 30s
control: {raft: {nodes: 3}}
nodes: [{count: 16}]
network: {latency: {uniform: {low: 1ms, high: 2ms}}}
workload: [{arrivals: {poisson: {rate: 1000}}, service: {exponential: {mean: 10ms}}}]
END
exit "$status"
