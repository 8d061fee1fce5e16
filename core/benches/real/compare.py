"""Switchyard beside HAProxy and real servers, with the same arrivals and service times.

usage: compare.py BIN [--seconds 30] [--seed 1] [--only TEXT] [--plot FILE.svg]

It needs `haproxy`, uses only loopback, stops all that it starts, and exits with 1 if a difference is too large.
"""

import argparse
import json
import math
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

import real
from cases import CALIBRATION, CASES, DATABASE_WORK, DATABASE_WORKERS, RETRY_DELAY, Case


class Figures(NamedTuple):
    """Of the answered requests."""

    median: float
    p99: float
    goodput: float


TOLERANCES = Figures(0.05, 0.15, 0.05)


def measured(case: Case, requests: list[tuple[float, float]], seconds: float) -> Figures:
    answered = sorted(latency for latency in real.latencies(case, requests) if latency is not None)
    median, p99 = (answered[math.ceil(share * len(answered)) - 1] for share in (0.5, 0.99))
    return Figures(median, p99, len(answered) / seconds)


def scenario(case: Case, requests: list[tuple[float, float]], overhead: float) -> dict[str, object]:
    """A request crosses 2 links, there and back, which share the overhead."""
    nodes: list[object] = [{"cpu": case.workers, "speed": speed, "labels": {"tier": "web"}} for speed in case.speeds]
    web: dict[str, object] = {"class": "web", "tasks": [{"arrival": at, "work": work} for at, work in requests]}
    policies: dict[str, object] = {
        "binding": "early" if case.shared_queue is None else "late",
        "balance": "least_connections" if case.least_connections else "round_robin",
        "queue_limit": case.server_queue or case.shared_queue,
        "client": {"timeout": case.timeout},
        "retry": {"fixed": {"attempts": case.attempts, "base": RETRY_DELAY}},
    }
    workload = [web]
    if case.calls_database:
        nodes.append({"name": "database", "cpu": DATABASE_WORKERS})
        web |= {"nodes": ["tier=web"], "calls": "database", "holds_worker": True}
        workload.append({"class": "database", "nodes": ["database"], "service": {"fixed": DATABASE_WORK}})
    network = {"latency": {"fixed": round(overhead / 4, 6)}}
    return {"version": 1, "nodes": nodes, "workload": workload, "policies": policies, "network": network}


def predicted(program: str, text: dict[str, object], seconds: float) -> Figures:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "scenario.json")
        file.write_text(json.dumps(text))
        report = subprocess.run([program, "run", file, "--format", "json"], check=True, stdout=subprocess.PIPE).stdout
    clients = json.loads(report)["metrics"]["resilience"]["clients"]
    return Figures(clients["latency"]["p50"], clients["latency"]["p99"], clients["answered"] / seconds)


def overhead(seed: int) -> float:
    """The median by which an idle system is slower than its work: the only thing that is fitted."""
    requests = CALIBRATION.requests(5, seed)
    pairs = zip(real.latencies(CALIBRATION, requests), requests, strict=True)
    return statistics.median(latency - work for latency, (_, work) in pairs if latency is not None)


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
        for ring, dot, colour in zip(seen, told, colours, strict=False):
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
    options = parser.parse_args()
    # A retry storm leaves thousands of connections open.
    most_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(most_files, 16_384), most_files))
    fitted, rows, is_close = overhead(options.seed), [], True
    print(
        f"overhead: {fitted * 1000:.2f} ms\n\n| Case | Median, ms | p99, ms | Goodput, /s |\n| --- | --- | --- | --- |"
    )
    for case in (case for case in CASES if options.only in case.name):
        requests = case.requests(options.seconds, options.seed)
        seen = measured(case, requests, options.seconds)
        told = predicted(options.program, scenario(case, requests, fitted), options.seconds)
        errors = [ours / theirs - 1 for theirs, ours in zip(seen, told, strict=True)]
        is_close &= all(abs(error) <= most for error, most in zip(errors, TOLERANCES, strict=True))
        cells = zip((seen.median * 1000, seen.p99 * 1000, seen.goodput), errors, strict=True)
        print("|", case.name, *(f"| {value:.1f} ({error * 100:+.1f} %)" for value, error in cells), "|", flush=True)
        rows.append((case, seen, told))
    if options.plot:
        options.plot.write_text(plot(rows))
    return 0 if is_close else 1


if __name__ == "__main__":
    sys.exit(main())
