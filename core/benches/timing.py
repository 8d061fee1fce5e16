"""Measures the processor time and peak memory of two commands that take turns, on Linux."""

import os
import statistics
import subprocess
import sys
from collections.abc import Iterable
from typing import NamedTuple


class Run(NamedTuple):
    seconds: float
    peak_mib: float
    output: bytes


def run(command: list[str]) -> Run:
    """Runs a command, and ends the benchmark if the command fails."""
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        assert process.stdout is not None
        output = process.stdout.read()
        _, status, usage = os.wait4(process.pid, 0)
    if status != 0:
        sys.exit(f"this command failed: {' '.join(command)}")
    return Run(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024, output)


def alternate(first: list[str], second: list[str], pairs: int) -> list[tuple[Run, Run]]:
    """Runs the commands in turn, so that a change in the machine's speed affects both."""
    return [(run(first), run(second)) for _ in range(pairs)]


def spread(values: Iterable[float], decimals: int = 1) -> str:
    """Formats the median and the range."""
    ordered = sorted(values)
    return f"{statistics.median(ordered):.{decimals}f} ({ordered[0]:.{decimals}f} to {ordered[-1]:.{decimals}f})"
