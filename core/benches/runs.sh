#!/usr/bin/env bash
# Times long runs of the command line: runs.sh BIN [OTHER_BIN]. Two programs take turns. Prints the least, the median and the
# most seconds of ROUNDS runs.
set -euo pipefail
programs=("${1:?usage: runs.sh BIN [OTHER_BIN]}" "${@:2}")
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT

cp "$(dirname "$0")"/{mm1,raft}.yaml "$folder"
sed -e 's/count: 16/count: 2/' -e 's/limit: 1000000/limit: 100000/' "$folder/raft.yaml" >"$folder/raft-backlog.yaml"
# COUNT workers at COUNT tasks a second, for 60 s.
for count in 1000 10000; do
  sed -e "s/count: 16/count: $count/" -e "s/rate: 1000}/rate: $count}/" -e 's/limit: 1000000/end: 60s/' -e 's/1010s/70s/' \
    -e 's/mean: 10ms/mean: 500ms/' "$folder/raft.yaml" >"$folder/workers-$count.yaml"
done

# JOBS jobs of 1 to 128 processors on 256, GAP seconds apart, which ask for 1 to FACTOR times the time that they take.
swf() {
  awk -v jobs="$1" -v gap="$2" -v factor="$3" '
    function unit() { state = state * 16807 % 2147483647; return state / 2147483647 }
    BEGIN {
      state = 12345; print "; MaxProcs: 256"
      for (id = 1; id <= jobs; id++) {
        run = 1 + int(-600 * log(unit())); size = 2 ^ int(8 * unit()); asked = run * (1 + int(factor * unit()))
        print id, id * gap, -1, run, size, -1, -1, size, asked, -1, 1, id % 300, 1, -1, 1, -1, -1, -1
      }
    }'
}
swf 100000 60 3 >"$folder/backlog.swf"
swf 3000 0 1 >"$folder/exact.swf"
swf 3000 0 3 >"$folder/overestimated.swf"

measure() {
  local TIMEFORMAT=%R place
  for _ in $(seq "${ROUNDS:-5}"); do
    for place in "${!programs[@]}"; do
      { time "${programs[place]}" run "$folder/$1" "${@:2}" -o "$folder/out" 2>&3; } 3>&2 2>>"$folder/times$place"
    done
  done
  echo "$*"
  for place in "${!programs[@]}"; do
    sort -n "$folder/times$place" |
      awk -v name="${programs[place]}" '{ t[NR] = $1 } END { print "  " t[1], t[int((NR + 1) / 2)], t[NR], name }'
    rm "$folder/times$place"
  done
}
measure mm1.yaml
measure mm1.yaml --format csv
measure raft.yaml
measure raft-backlog.yaml
for count in 1000 10000; do
  measure "workers-$count.yaml"
  measure "workers-$count.yaml" --set policies.balance=least_connections
done
measure backlog.swf --set policies.queue=easy
measure exact.swf --set policies.queue=conservative
measure overestimated.swf --set policies.queue=conservative
