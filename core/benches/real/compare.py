"""Switchyard beside HAProxy and real servers, with the same arrivals and service times.

usage: compare.py BIN [--seconds 30] [--seed 1] [--only TEXT] [--plot FILE.svg] [--measurements FOLDER]

It needs `haproxy`, `memcached` and `redis-server`, uses only loopback, and stops all that it starts. It exits with 1 if
a difference is too large.
"""

import argparse
import json
import math
import resource
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

import real
from cases import (
    BACKEND_WORK,
    CALIBRATION,
    CASES,
    DOWNTIME,
    LONG_WORK,
    RETRY_DELAY,
    VISIBILITY_TIMEOUT,
    Case,
    Request,
    is_search,
)


class Figures(NamedTuple):
    """Of the answered requests."""

    median: float
    p99: float
    goodput: float
    hit_ratio: float | None


# The heading, factor and tolerance of each figure.
COLUMNS = [("Median, ms", 1000, 0.05), ("p99, ms", 1000, 0.15), ("Goodput, /s", 1, 0.05), ("Hit ratio, %", 100, 0.05)]
CALIBRATION_SECONDS = 5
# The mean delay of the requests above which a machine counts as busy. Timers alone cause up to 1 ms.
LATENESS_MAX = 0.0015


def measure(case: Case, seconds: float, seed: int, folder: Path | None) -> real.Measurement:
    """Runs the real programs, unless the folder has their measurement already."""
    file = folder / f"{case.name}, {seconds:g} s, seed {seed}.json" if folder else None
    if file and file.exists():
        measurement = real.Measurement(*json.loads(file.read_text()))
    else:
        measurement = real.measure(case, case.requests(seconds, seed))
        if file:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(json.dumps(measurement))

    if measurement.lateness > LATENESS_MAX:
        delay = f"{measurement.lateness * 1000:.1f} ms"
        print(f"warning: {case.name}: the machine was busy, and requests were sent {delay} late", file=sys.stderr)
    return measurement


def summarise(measurement: real.Measurement, skipped: int, seconds: float) -> Figures:
    """The percentiles leave out the first `skipped` requests."""
    counted = sorted(latency for latency in measurement.latencies[skipped:] if latency is not None)
    median, p99 = (counted[math.ceil(share * len(counted)) - 1] for share in (0.5, 0.99))
    answered = sum(latency is not None for latency in measurement.latencies)
    return Figures(median, p99, answered / seconds, measurement.hit_ratio)


def tasks(requests: Iterable[Request]) -> list[object]:
    return [{"arrival": arrival, "work": work, "key": str(key)} for arrival, work, key in requests]


def scenario(case: Case, requests: list[Request], overhead: float) -> dict[str, object]:
    """A request crosses 2 links, there and back, which share the overhead."""
    nodes: list[object] = [{"cpu": case.workers, "speed": speed, "labels": {"tier": "web"}} for speed in case.speeds]
    web: dict[str, object] = {"class": "web", "tasks": tasks(requests)}
    policies: dict[str, object] = {
        "binding": "early" if case.shared_queue is None else "late",
        "balance": "least_connections" if case.least_connections else "round_robin",
        "queue_limit": case.server_queue or case.shared_queue,
        "client": {"timeout": case.timeout},
        "retry": {"fixed": {"attempts": case.attempts, "base": RETRY_DELAY}},
    }
    workload = [web]
    network = {"latency": {"fixed": round(overhead / 4, 6)}}
    text = {"version": 1, "nodes": nodes, "workload": workload, "policies": policies, "network": network}
    if case.backend is None:
        return text
    backend: dict[str, object] = {"class": "backend", "nodes": ["backend"], "service": {"fixed": BACKEND_WORK}}
    workload.append(backend)
    web |= {"nodes": ["tier=web"], "threads": case.workers}
    nodes.append({"name": "backend", "count" if case.backend == "consumers" else "cpu": case.backend_workers})
    if case.has_search:
        web |= {"tasks": tasks(request for request in requests if not is_search(request.key)), "calls": "backend"}
        backend["pool"] = case.connections
        searches = tasks(request for request in requests if is_search(request.key))
        workload.append({"class": "search", "tier": "web", "tasks": searches, "calls": "long_query"})
        workload.append({"class": "long_query", "tier": "backend", "service": {"fixed": LONG_WORK}})
    elif case.backend == "database":
        web["calls"] = [{"class": "backend", "connections": case.connections}]
    elif case.backend == "consumers":
        web["calls"] = [{"class": "backend", "async": True}]
        backend["binding"] = "late"
    elif case.backend == "stream":
        web["calls"] = [{"class": "backend", "async": True}]
        backend |= {"binding": "late", "service": {"fixed": LONG_WORK}, "timeout": VISIBILITY_TIMEOUT}
        steps = [("crash", 0), ("restart", DOWNTIME)]
        text["script"] = [{"at": at + delay, step: "backend"} for at in case.crashes(requests) for step, delay in steps]
    else:
        web["calls"] = ["cache", {"class": "backend", "on_miss": "cache"}]
        nodes.append({"name": "cache"})
        cache = {"capacity": real.cache_capacity()}
        workload.append({"class": "cache", "nodes": ["cache"], "cache": cache, "service": {"fixed": "1us"}})
        warm_up = case.warm_up(requests)
        text |= {"warm_up": warm_up, "script": [{"at": warm_up, "flush": "cache"}]}
    return text


def predicted(program: str, case: Case, text: dict[str, object], seconds: float) -> Figures:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "scenario.json")
        file.write_text(json.dumps(text))
        report = subprocess.run([program, "run", file, "--format", "json"], check=True, stdout=subprocess.PIPE).stdout
    result = json.loads(report)
    last_class = result["layers"][-1] if case.backend else {}
    if case.backend in ("consumers", "stream"):
        subject = last_class
    elif case.has_search:
        subject = result["layers"][0]
    else:
        subject = result["metrics"]["resilience"]["clients"]
    hit_ratio = last_class["cache"]["hit_ratio"] if case.backend == "cache" else None
    return Figures(subject["latency"]["p50"], subject["latency"]["p99"], subject["answered"] / seconds, hit_ratio)


def overhead(seed: int, folder: Path | None) -> float:
    """The median by which an idle system is slower than its work: the only thing that is fitted."""
    latencies = measure(CALIBRATION, CALIBRATION_SECONDS, seed, folder).latencies
    pairs = zip(latencies, CALIBRATION.requests(CALIBRATION_SECONDS, seed), strict=True)
    return statistics.median(latency - request.work for latency, request in pairs if latency is not None)


def print_row(case: Case, seen: Figures, told: Figures) -> bool:
    """Prints a row of the table. Returns whether all its differences are within their tolerances."""
    cells, is_close = [], True
    for theirs, ours, (_, factor, tolerance) in zip(seen, told, COLUMNS, strict=True):
        if theirs is None:
            cells.append("")
        else:
            error = (ours or 0) / theirs - 1
            is_close &= abs(error) <= max(tolerance, case.min_tolerance)
            cells.append(f"{theirs * factor:.1f} ({error * 100:+.1f} %)")
    print(f"| {case.name} | {' | '.join(cells)} |", flush=True)
    return is_close


def plot(rows: list[tuple[Case, Figures, Figures]]) -> str:
    """A row for each case on a logarithmic axis: rings are measured, dots predicted."""
    words = ["median", "p99", "rings: real; dots: Switchyard"]
    colours, bottom = ["#2139b6", "#bd5714"], 44 + 26 * len(rows)

    def x(seconds: float) -> str:
        return f"{190 + 420 * math.log(seconds / 0.03) / math.log(100):.1f}"

    parts = [f'<rect width="640" height="{bottom + 28}" rx="8" fill="#fff"/>']
    for left, word, colour in zip((190, 260, 320), words, [*colours, "#5c6675"], strict=True):
        parts.append(f'<text x="{left}" y="24" fill="{colour}">{word}</text>')
    for tick, label in [(0.03, "30 ms"), (0.1, "100 ms"), (0.3, "300 ms"), (1, "1 s"), (3, "3 s")]:
        parts.append(f'<path d="M{x(tick)} 38V{bottom}" stroke="#e4e1d9"/>')
        parts.append(f'<text x="{x(tick)}" y="{bottom + 17}" text-anchor="middle">{label}</text>')
    for index, (case, seen, told) in enumerate(rows):
        y = 56 + 26 * index
        parts.append(f'<text x="174" y="{y + 5}" text-anchor="end">{case.name}</text>')
        for ring, dot, colour in zip(seen[:2], told[:2], colours, strict=True):
            parts.append(f'<circle cx="{x(ring)}" cy="{y}" r="7" fill="none" stroke="{colour}" stroke-width="1.5"/>')
            parts.append(f'<circle cx="{x(dot)}" cy="{y}" r="3" fill="{colour}"/>')
    font = 'font-family="sans-serif" font-size="14"'
    head = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 {bottom + 28}" {font}>'
    return "\n".join([head, *parts, "</svg>\n"])


def main() -> int:
    parser = argparse.ArgumentParser(description="Switchyard beside HAProxy and real servers")
    parser.add_argument("program")
    parser.add_argument("--seconds", type=float, default=30)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="")
    parser.add_argument("--plot", type=Path)
    parser.add_argument("--measurements", type=Path, help="keep the real measurements in this folder, and reuse them")
    options = parser.parse_args()
    # A retry storm leaves thousands of connections open.
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(most_files, 16_384), most_files))
    fitted, rows, is_close = overhead(options.seed, options.measurements), [], True
    print(f"overhead: {fitted * 1000:.2f} ms\n")
    print("| Case |", *(f"{heading} |" for heading, _, _ in COLUMNS))
    print("| --- |" + " --- |" * len(COLUMNS))
    for case in (case for case in CASES if options.only in case.name):
        requests = case.requests(options.seconds, options.seed)
        measurement = measure(case, options.seconds, options.seed, options.measurements)
        if case.has_search:
            pairs = zip(measurement.latencies, requests, strict=True)
            measurement = real.Measurement([latency for latency, request in pairs if not is_search(request.key)])
        skipped = sum(request.arrival < case.warm_up(requests) for request in requests)
        seen = summarise(measurement, skipped, options.seconds)
        told = predicted(options.program, case, scenario(case, requests, fitted), options.seconds)
        is_close &= print_row(case, seen, told)
        rows.append((case, seen, told))
    if options.plot:
        options.plot.write_text(plot(rows))
    return 0 if is_close else 1


if __name__ == "__main__":
    sys.exit(main())
