"""Switchyard's Raft beside etcd: the time of a failover and the latency of a write.

usage: compare_etcd.py BIN [--seconds 240] [--seed 1] [--only TEXT]

It needs `etcd` and `strace`, uses only loopback, and stops all that it starts. It exits with 1 if a median differs by
more than 10 %, and with 2 if it cannot measure.
"""

import argparse
import asyncio
import csv
import json
import math
import random
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Literal, NamedTuple

import etcd
from etcd import ELECTION_TIMEOUT, HEARTBEAT, MAX_WAIT, WRITE_PAUSE, EtcdError, Setup

TOLERANCE = 0.1
RESAMPLES = 1000
# Failover times vary widely, so they need more samples than writes do.
FAILOVER_CLUSTERS = 2
FAILOVER_SEEDS = 500
WRITE_SEEDS = 5
MAX_WRITE_SECONDS = 60


class Experiment(NamedTuple):
    """A measurement of etcd. Cases with the same experiment share its samples."""

    kind: Literal["failover", "leader write", "follower write"]
    setup: Setup


class Case(NamedTuple):
    """A row of the table. With `common_draws`, the scenario has `compare`, which changes how timeouts are drawn."""

    name: str
    experiment: Experiment
    common_draws: bool = False


CASES = [
    Case("failover, 3 members", Experiment("failover", Setup(members=3))),
    Case("failover, 3 members, with `compare`", Experiment("failover", Setup(members=3)), common_draws=True),
    Case("failover, 5 members", Experiment("failover", Setup(members=5))),
    Case("write at the leader", Experiment("leader write", Setup(delay=0.25))),
    Case("write at a follower", Experiment("follower write", Setup(delay=0.25))),
    Case("write at the leader, slow disks", Experiment("leader write", Setup(delay=0.25, sync=0.2))),
]


def scenario(case: Case, seed: int) -> dict[str, object]:
    kind, setup = case.experiment
    raft = {
        "nodes": setup.members,
        "sync": setup.sync,
        "pre_vote": True,
        "heartbeat": HEARTBEAT,
        # etcd waits for 10 to 19 ticks, and the first tick comes at any time within one heartbeat interval.
        "election_timeout_min": ELECTION_TIMEOUT - HEARTBEAT,
        "election_timeout_max": 2 * ELECTION_TIMEOUT - HEARTBEAT,
    }
    common: dict[str, object] = {"version": 1, "seed": seed, "until": 20, "nodes": [], "control": {"raft": raft}}
    if kind == "failover":
        if case.common_draws:
            common["compare"] = {"probe": 0}
        return common | {"network": {"latency": {"fixed": "1ms"}}, "script": [{"at": 8, "crash": "leader"}]}
    network = {
        "latency": {"fixed": 0},
        "region": "a" if kind == "leader write" else "b",
        "control": ["a", "b", "c"],
        "regions": {"a": {"b": setup.delay, "c": setup.delay}, "b": {"c": setup.delay}},
    }
    probe = {"probe": WRITE_PAUSE, "timeout": WRITE_PAUSE}
    return common | {"network": network, "compare": probe, "script": [{"at": 0, "timeout": "n1"}]}


def simulate(program: str, case: Case, seed: int) -> list[float]:
    """Returns Switchyard's value under each seed."""
    is_failover = case.experiment.kind == "failover"
    metric = "failover_max" if is_failover else "probe_latency_p50"
    seeds = FAILOVER_SEEDS if is_failover else WRITE_SEEDS
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "scenario.json").write_text(json.dumps(scenario(case, seed)))
        plan = Path(folder, "plan.json")
        plan.write_text(json.dumps({"version": 1, "scenario": "scenario.json", "seeds": seeds, "metrics": [metric]}))
        command = [program, "sweep", str(plan), "--format", "trials-csv"]
        table = subprocess.run(command, check=True, capture_output=True, text=True, timeout=MAX_WAIT).stdout
    # A run that ends without a successor or an answer has no value.
    return [float(row[metric] or math.inf) for row in csv.DictReader(table.splitlines())]


async def measure(experiments: list[Experiment], seconds: float, rng: random.Random) -> dict[Experiment, list[float]]:
    """Runs all experiments at once, since their clusters mostly sleep."""
    runs = []
    for experiment in experiments:
        kind, setup = experiment
        if kind == "failover":
            runs += [(experiment, etcd.failover_times(setup, seconds, rng)) for _ in range(FAILOVER_CLUSTERS)]
        else:
            duration = min(seconds, MAX_WRITE_SECONDS)
            runs.append((experiment, etcd.write_latencies(setup, duration, at_leader=kind == "leader write")))
    results = asyncio.gather(*(run for _, run in runs))
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        asyncio.get_running_loop().add_signal_handler(number, results.cancel)
    samples: dict[Experiment, list[float]] = {experiment: [] for experiment in experiments}
    for (experiment, _), values in zip(runs, await results, strict=True):
        samples[experiment] += values
    return samples


def percentile(values: list[float], share: float) -> float:
    return sorted(values)[math.ceil(share * len(values)) - 1]


def ratio(simulated: list[float], measured: list[float]) -> float:
    return statistics.median(simulated) / statistics.median(measured)


def table_row(case: Case, simulated: list[float], measured: list[float], rng: random.Random) -> str:
    def spread(values: list[float]) -> str:
        low, high = (percentile(values, share) * 1000 for share in (0.1, 0.9))
        return f"{statistics.median(values) * 1000:.0f} ({low:.0f} to {high:.0f})"

    def resample(values: list[float]) -> list[float]:
        return rng.choices(values, k=len(values))

    ratios = [ratio(resample(simulated), resample(measured)) for _ in range(RESAMPLES)]
    estimate = f"{ratio(simulated, measured):.2f} ({percentile(ratios, 0.025):.2f} to {percentile(ratios, 0.975):.2f})"
    return f"| {case.name} | {len(measured)} | {spread(measured)} | {spread(simulated)} | {estimate} |"


def main() -> int:
    parser = argparse.ArgumentParser(description="Switchyard's Raft beside etcd")
    parser.add_argument("program")
    parser.add_argument("--seconds", type=float, default=240, help="how long to keep killing leaders")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", help="run only the cases whose names contain this text")
    options = parser.parse_args()
    cases = [case for case in CASES if options.only in case.name]
    if not cases:
        parser.error(f"no case has {options.only!r} in its name")
    if not 1 <= options.seconds <= 3600:
        parser.error("--seconds must be between 1 and 3600")
    experiments = list(dict.fromkeys(case.experiment for case in cases))
    for program in [options.program, "etcd", *("strace" for _, setup in experiments if setup.sync)]:
        if shutil.which(program) is None:
            parser.error(f"cannot find the program {program}")
    rng = random.Random(options.seed)
    try:
        simulated = {case: simulate(options.program, case, options.seed) for case in cases}
        measured = asyncio.run(measure(experiments, options.seconds, rng))
    except subprocess.CalledProcessError as error:
        parser.exit(2, error.stderr)
    except (EtcdError, subprocess.TimeoutExpired) as error:
        parser.exit(2, f"{error}\n")
    except asyncio.CancelledError:
        parser.exit(2, "interrupted\n")
    print("| Case | Samples of etcd | etcd, ms | Switchyard, ms | Ratio |\n| --- | --- | --- | --- | --- |")
    for case in cases:
        print(table_row(case, simulated[case], measured[case.experiment], rng))
    is_close = all(abs(ratio(simulated[case], measured[case.experiment]) - 1) <= TOLERANCE for case in cases)
    return 0 if is_close else 1


if __name__ == "__main__":
    sys.exit(main())
