#!/usr/bin/env bash
# What keeping a run costs, and what a second core gives a sweep: kept.sh BIN. The variants take turns. Prints the least, the
# median and the most seconds of ROUNDS runs, and the ratio of each median to the first.
set -euo pipefail
program=$(realpath "${1:?usage: kept.sh BIN}")
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
for name in mm1 raft; do
  sed -e 's/limit: 1000000/limit: 100000/' -e 's/1010s/105s/' "$(dirname "$0")/$name.yaml" >"$folder/$name.yaml"
done
cd "$folder"

cat >plan.yaml <<END
version: 1
scenario: mm1.yaml
set: {workload.0.limit: 2000}
vary: {queue: [fcfs, sjf, srtf]}
seeds: ${SEEDS:-1000}
END

# The words that all variants have, then those of each.
measure() {
  local TIMEFORMAT=%R variants=("${@:2}") place first=
  for _ in $(seq "${ROUNDS:-5}"); do
    for place in "${!variants[@]}"; do
      rm -f ./*.db
      # shellcheck disable=SC2086
      { time "$program" $1 ${variants[place]} >/dev/null 2>errors || { cat errors >&3 && exit 1; }; } 3>&2 2>>"times$place"
      cat ./*.db 2>/dev/null | wc -c >"size$place" || true
    done
  done
  echo "$1"
  for place in "${!variants[@]}"; do
    read -r least median most < <(sort -n "times$place" | awk '{ t[NR] = $1 } END { print t[1], t[int((NR + 1) / 2)], t[NR] }')
    first=${first:-$median}
    echo "  $least $median $most  $(awk "BEGIN { printf \"%.2f\", $median / $first }")x  $(<"size$place") bytes  ${variants[place]}"
    rm "times$place"
  done
}
echo "Each run has 100,000 tasks."
measure "run mm1.yaml" "" "--store runs.db" "--store runs.db --all-events"
measure "run raft.yaml" "" "--store runs.db"
measure "sweep plan.yaml" "--threads 1" "--threads 2"

echo "After kill -9:"
"$program" run mm1.yaml --set workload.0.limit=10000000 --store killed.db >/dev/null &
sleep 1
kill -9 $!
wait $! 2>/dev/null || true
"$program" show killed.db 1
if command -v sqlite3 >/dev/null; then sqlite3 killed.db 'PRAGMA integrity_check'; fi
