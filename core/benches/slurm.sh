#!/usr/bin/env bash
# A sweep on a real Slurm of this one machine: slurm.sh BIN. 3 policies under 1,000 seeds run as an array of 8, one part is
# killed and done again, and the result has to be the local one to the last digit. The partition is hidden, the folder has a
# name that Slurm would expand, and the environment has defaults that would hide the array.
# Needs root and Debian's slurmctld, slurmd, slurm-client, munge and sqlite3. The daemons listen on 127.0.0.1, and end with it.
set -euo pipefail
program=$(realpath "${1:?usage: slurm.sh BIN}")
folder=$(mktemp -d)
daemons=()
end() {
  timeout 5 scancel --me 2>/dev/null || true
  kill "${daemons[@]}" 2>/dev/null || true
  wait
  rm -r "$folder"
}
export SLURM_CONF=$folder/slurm.conf
trap end EXIT
cd "$folder"
chmod 755 .
mkdir state spool

host=$(hostname -s)
cat >slurm.conf <<END
ClusterName=one
SlurmctldHost=$host(127.0.0.1)
SlurmUser=root
AuthInfo=socket=$folder/munge.socket
MpiDefault=none
ProctrackType=proctrack/linuxproc
TaskPlugin=task/none
SelectType=select/cons_tres
SelectTypeParameters=CR_CPU
SchedulerParameters=batch_sched_delay=0
SlurmdParameters=config_overrides
ReturnToService=2
StateSaveLocation=$folder/state
SlurmdSpoolDir=$folder/spool
SlurmctldPidFile=$folder/slurmctld.pid
SlurmdPidFile=$folder/slurmd.pid
SlurmctldPort=16817
SlurmdPort=16818
CommunicationParameters=NoCtldInAddrAny,NoInAddrAny
NodeName=$host NodeAddr=127.0.0.1 CPUs=2
PartitionName=all Nodes=$host Default=YES Hidden=YES State=UP
END
cat >queue.yaml <<END
version: 1
nodes: [{count: 1}]
workload: [{arrivals: {poisson: {rate: 0.8}}, service: {exponential: {mean: 1s}}, limit: ${TASKS:-5000}}]
END
cat >plan.yaml <<END
version: 1
scenario: queue.yaml
vary: {queue: [fcfs, sjf, srtf]}
seeds: 1000
figures: [turnaround_mean, turnaround_p99]
END

await() {
  for _ in $(seq 6000); do
    if "$@" 2>/dev/null; then return; fi
    sleep 0.1
  done
  echo "waited in vain for $*" >&2
  exit 1
}
is_idle() { [[ $(sinfo --all --noheader --format=%t) == idle ]]; }
is_empty() { [[ -z $(squeue --all --noheader) ]]; }
kept() { sqlite3 -readonly plan.parts/*/plan.1-of-8.db 'SELECT count(*) FROM trial_rows'; }
has_begun() { [[ $(kept) -gt 0 ]]; }
sweep() { SQUEUE_PARTITION=other SQUEUE_STATES=all SBATCH_JOB_NAME=mine "$program" sweep plan.yaml "$@"; }

mungekey --create --keyfile="$folder/munge.key"
munged --foreground --key-file="$folder/munge.key" --socket="$folder/munge.socket" --pid-file="$folder/munge.pid" \
  --seed-file="$folder/munge.seed" 2>munged.log &
daemons+=($!)
await test -S munge.socket
slurmctld -D 2>slurmctld.log &
daemons+=($!)
slurmd -D 2>slurmd.log &
daemons+=($!)
await is_idle

work=${FOLDER:-'load 90%u a\b'}
mkdir "$work"
mv queue.yaml plan.yaml "$work"
cd "$work"
sweep --on slurm --parts 8
sweep --on slurm --parts 8 2>&1 | grep 'wait or run'
job=$(squeue --all --noheader --format=%F | sort -u)
await has_begun
scancel --batch --signal=KILL "${job}_1"
await is_empty
echo "part 1 was killed after $(kept) of 375 trials"
sweep --on slurm --parts 8 2>&1 | grep -B1 'submitted parts 1 as'
await is_empty
sweep --on slurm --parts 8 --format csv -o cluster.csv
sweep --store local.db --format csv -o local.csv
cmp cluster.csv local.csv
cmp <(sweep --format trials-csv) <(sweep --store local.db --format trials-csv)
cat cluster.csv
echo "equal to the local result, in all $(sqlite3 plan.db 'SELECT count(*) FROM trial_rows') trials"
