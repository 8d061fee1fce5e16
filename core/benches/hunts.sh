#!/usr/bin/env bash
# Hunts every listed mistake from the defaults, on one thread: hunts.sh BIN. Prints a table, and exits with 1 if one is missed.
set -uo pipefail
program=${1:?usage: hunts.sh BIN}
status=0

# The system, the mistake, and the experiment.
row() {
  local found='seed ([0-9,]+) in ([0-9.]+) s.*from ([0-9]+) steps? to ([0-9]+)'
  if [[ $("$program" hunt - --threads 1 --time-limit 60s <<<"$3") =~ $found ]]; then
    echo "| $1 | $2 | ${BASH_REMATCH[1]} | ${BASH_REMATCH[2]} | ${BASH_REMATCH[3]} | ${BASH_REMATCH[4]} |"
  else
    echo "| $1 | $2 | missed | | | |"
    status=1
  fi
}

echo '| System | Mistake | First seed | Seconds | Steps found | After shrinking |'
echo '| --- | --- | --- | --- | --- | --- |'
while read -r protocol mistake; do
  row "$protocol" "$mistake" "{version: 1, schedule: {control: {$protocol: {mistake: $mistake}}}}"
done < <("$program" list consensus | awk '/^[a-z]/ { protocol = $1 } $1 == "mistake:" {
  sub(/.*\(one of /, ""); sub(/;.*/, ""); count = split($0, keys, ", "); for (i = 2; i <= count; i++) print protocol, keys[i] }')
for recipe in 'lock fencing: false' 'lock mistake: release_any' 'election step_down: false' 'semaphore step_down: false'; do
  row "${recipe%% *}" "${recipe#* }" "{version: 1, store: {recipe: {kind: ${recipe%% *}, ${recipe#* }}}}"
done
row quorum 'write_back: false' '{version: 1, store: {quorum: {n: 3, r: 2, w: 2}, clients: {operations: 18}}}'
exit "$status"
