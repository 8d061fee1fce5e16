"""Switchyard's processor time beside simcore's, for the same queueing systems.

usage: compare_simcore.py BIN PEER [--pairs 5]

PEER is a release build of core/simulator/world/peers.
The script exits with 1 if the latencies of the two programs disagree.
"""

import argparse
import json
import sys
from pathlib import Path
from typing import NamedTuple

from timing import Run, alternate, spread

REQUESTS = 1_000_000
# The programs draw different random numbers, so their latencies differ by sampling noise.
TOLERANCES = {"mean": 0.05, "p50": 0.05, "p99": 0.1}


class Case(NamedTuple):
    name: str
    peer_model: str
    scenario: str
    settings: tuple[str, ...] = ()


CASES = [
    Case("one server", "1", "mm1.yaml"),
    Case("100 servers", "100", "mm1.yaml", ("nodes.0.count=100", "workload.0.arrivals.poisson.rate=80")),
    Case("three tiers", "shop", "shop.yaml"),
]


def latency_differences(ours: Run, theirs: Run) -> dict[str, float]:
    metrics = json.loads(ours.output)["metrics"]
    resilience = metrics.get("resilience")
    latency = resilience["clients"]["latency"] if resilience else metrics["all"]["turnaround"]
    figures = zip(TOLERANCES, theirs.output.split(), strict=True)
    return {name: latency[name] / float(value) - 1 for name, value in figures}


def main() -> int:
    parser = argparse.ArgumentParser(description="Switchyard's processor time beside simcore's")
    parser.add_argument("program")
    parser.add_argument("peer")
    parser.add_argument("--pairs", type=int, default=5)
    options = parser.parse_args()
    print("| Case | Switchyard, s | simcore, s | Ratio | Difference in mean, median and p99, % |")
    print("| --- | --- | --- | --- | --- |")
    all_agree = True
    for case in CASES:
        command = [options.program, "run", str(Path(__file__).with_name(case.scenario)), "--format=json"]
        command += [f"--set={setting}" for setting in (*case.settings, f"workload.0.limit={REQUESTS}")]
        pairs = alternate(command, [options.peer, case.peer_model, str(REQUESTS)], options.pairs)
        differences = latency_differences(*pairs[0])
        all_agree &= all(abs(differences[name]) <= tolerance for name, tolerance in TOLERANCES.items())
        cells = [
            spread((ours.seconds for ours, _ in pairs), 2),
            spread((theirs.seconds for _, theirs in pairs), 2),
            spread(ours.seconds / theirs.seconds for ours, theirs in pairs),
            ", ".join(f"{difference * 100:+.1f}" for difference in differences.values()),
        ]
        print(f"| {case.name} | {' | '.join(cells)} |", flush=True)
    return 0 if all_agree else 1


if __name__ == "__main__":
    sys.exit(main())
