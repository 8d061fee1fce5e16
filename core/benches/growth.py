"""Processor time and peak memory for inputs of size n and 10 n. The number of requests grows with n.

usage: growth.py BIN [--pairs 5] [--scale 1] [--only TEXT]

The script exits with 1 if the median time or memory grows more than 12 times.
"""

import argparse
import json
import statistics
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from timing import alternate, spread

FACTOR = 10
MAX_GROWTH = 12

Fields = dict[str, object]


def source(rate: float, name: str = "web", **fields: object) -> Fields:
    return {"class": name, "arrivals": {"poisson": {"rate": rate}}, "service": {"exponential": {"mean": 0.1}}} | fields


def impatient_queue(length: int) -> Fields:
    """Clients leave from anywhere in the queue of an overloaded server."""
    workload = [source(length / 10, patience={"exponential": {"mean": 10}})]
    return {"until": 30, "nodes": [{"count": 1}], "workload": workload}


def cancelled_queue(length: int) -> Fields:
    """Clients cancel the requests that are furthest from being served."""
    policies = {"queue": "lifo", "client": {"timeout": 10, "cancel": True}}
    return {"until": 30, "nodes": [{"count": 1}], "workload": [source(length / 10)], "policies": policies}


def shared_queue(length: int) -> Fields:
    """Asynchronous calls pile up before 2 consumers."""
    web = source(length / 10, nodes=["web"], service="10us", calls=[{"class": "job", "async": True}])
    job = {"class": "job", "nodes": ["job"], "service": "1s", "binding": "late"}
    return {"nodes": [{"name": "web"}, {"name": "job", "count": 2}], "workload": [web, job]}


def sources_with_groups(count: int) -> Fields:
    names = [f"group{index}x" for index in range(count)]
    workload = [source(20, nodes=[name]) for name in names]
    return {"nodes": [{"name": name, "count": 10} for name in names], "workload": workload}


def listed_groups(count: int) -> Fields:
    names = [f"group{index}x" for index in range(count)]
    return {"nodes": [{"name": name, "count": 2} for name in names], "workload": [source(5 * count, nodes=names)]}


def listed_labels(count: int) -> Fields:
    nodes = [{"count": 2, "labels": {"rack": f"r{index}"}} for index in range(count)]
    return {"nodes": nodes, "workload": [source(5 * count, nodes=[f"rack=r{index}" for index in range(count)])]}


def node_replicas(count: int) -> Fields:
    workload = [source(5 * count, nodes=["web"], calls="db"), {"class": "db", "nodes": ["db"], "service": "100ms"}]
    nodes = [{"name": name, "count": count} for name in ("web", "db")]
    return {"nodes": nodes, "workload": workload, "policies": {"balance": "least_connections"}}


def container_replicas(count: int) -> Fields:
    services = [{"name": "api", "replicas": count, "requests": {"cpu": 1}}]
    nodes = [{"count": count // 10 + 1, "cpu": 10}]
    return {"nodes": nodes, "services": services, "workload": [source(5 * count, served_by="api")]}


def cache_keys(count: int) -> Fields:
    """Half of the keys fit into the cache, so that entries are both evicted and expired."""
    cache = {"capacity": count // 2, "ttl": 5, "coalesce": True}
    web = source(count / 5, nodes=["web"], service="10us", keys={"count": count, "skew": 0.5}, cache=cache, calls="db")
    database = {"class": "db", "nodes": ["db"], "service": "10us"}
    return {"nodes": [{"name": "web"}, {"name": "db"}], "workload": [web, database]}


CASES: list[tuple[str, int, Callable[[int], Fields]]] = [
    ("queue length, with `patience`", 10_000, impatient_queue),
    ("queue length, with `cancel` under `lifo`", 10_000, cancelled_queue),
    ("queue length, shared by consumers", 10_000, shared_queue),
    ("selectors, one for each source", 100, sources_with_groups),
    ("selectors, in one list of groups", 400, listed_groups),
    ("selectors, in one list of labels", 400, listed_labels),
    ("replicas as nodes, in each of 2 tiers", 200, node_replicas),
    ("replicas as containers", 200, container_replicas),
    ("cache keys", 10_000, cache_keys),
]


def write_scenario(program: str, file: Path, fields: Fields) -> list[str]:
    """Writes a scenario, and returns the command that runs it."""
    file.write_text(json.dumps({"version": 1, "until": 10} | fields))
    return [program, "run", str(file)]


def main() -> int:
    parser = argparse.ArgumentParser(description="Processor time and peak memory for inputs of size n and 10 n")
    parser.add_argument("program")
    parser.add_argument("--pairs", type=int, default=5)
    parser.add_argument("--scale", type=float, default=1, help="multiply each n by this number")
    parser.add_argument("--only", default="", help="run only the cases whose names contain this text")
    options = parser.parse_args()
    print("| Input | n | Seconds at 10 n | Growth in time | MiB at 10 n | Growth in memory |")
    print("| --- | --- | --- | --- | --- | --- |")
    is_linear = True
    for name, default_size, scenario in (case for case in CASES if options.only in case[0]):
        size = round(default_size * options.scale)
        with tempfile.TemporaryDirectory() as folder:
            small_command = write_scenario(options.program, Path(folder, "small.json"), scenario(size))
            large_command = write_scenario(options.program, Path(folder, "large.json"), scenario(FACTOR * size))
            pairs = alternate(small_command, large_command, options.pairs)
        times = [large.seconds / small.seconds for small, large in pairs]
        memory = statistics.median(large.peak_mib / small.peak_mib for small, large in pairs)
        is_linear &= max(statistics.median(times), memory) <= MAX_GROWTH
        seconds = statistics.median(large.seconds for _, large in pairs)
        peak = statistics.median(large.peak_mib for _, large in pairs)
        print(f"| {name} | {size:,} | {seconds:.2f} | {spread(times)} | {peak:.0f} | {memory:.1f} |", flush=True)
    return 0 if is_linear else 1


if __name__ == "__main__":
    sys.exit(main())
