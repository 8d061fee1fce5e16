"""Runs a case on loopback: HAProxy before sleeping servers, under an open-loop load."""

import asyncio
import contextlib
import getpass
import json
import math
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from cases import BACKEND_WORK, DOWNTIME, KEYS, RETRY_DELAY, Case, Request
from pace import Pace
from ports import LOOPBACK, reserve_port
from server import Settings
from stores import Memcached, RedisList, RedisStream

CACHE_MEGABYTES = 2
# The value that tells a consumer to stop.
NO_MORE_JOBS = math.inf
# The time that the consumers of a stream get after the last request. A job that has not ended by then counts as lost.
DRAIN_SECONDS = 3

# An action, and its time in the run.
Step = tuple[float, Callable[[], object]]


class Measurement(NamedTuple):
    """The latency of each request, or with consumers of each job. A failed request has none."""

    latencies: list[float | None]
    hit_ratio: float | None = None
    # The mean delay with which requests were sent, which shows how busy the machine was.
    lateness: float = 0


@contextlib.contextmanager
def running(command: list[str], inherited: tuple[int, ...] = ()) -> Iterator["subprocess.Popen[bytes]"]:
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, pass_fds=inherited) as process:
        try:
            yield process
        finally:
            process.kill()


def start_server(stack: contextlib.ExitStack, settings: Settings) -> int:
    program = str(Path(__file__).with_name("server.py"))
    process = stack.enter_context(running([sys.executable, program, json.dumps(settings)]))
    assert process.stdout is not None
    return int(process.stdout.readline())


def start_haproxy(stack: contextlib.ExitStack, case: Case, ports: list[int]) -> int:
    listener = stack.enter_context(socket.create_server((LOOPBACK, 0), backlog=1024))
    is_shared = case.shared_queue is not None
    lines = [
        "global\n nbthread 1\n maxconn 4000",
        "defaults\n mode http\n retries 0\n timeout connect 60s\n timeout client 60s\n timeout server 60s",
        f"listen pool\n bind fd@{listener.fileno()}",
        f" balance {'leastconn' if case.least_connections else 'roundrobin'}",
        f" http-request deny deny_status 503 if {{ queue ge {case.shared_queue} }}" * is_shared,
        *(f" server s{port} {LOOPBACK}:{port}" + f" maxconn {case.workers}" * is_shared for port in ports),
    ]
    config = Path(stack.enter_context(tempfile.TemporaryDirectory()), "haproxy.cfg")
    config.write_text("\n".join(lines) + "\n")
    stack.enter_context(running(["haproxy", "-q", "-db", "-f", str(config)], (listener.fileno(),)))
    return int(listener.getsockname()[1])


def start_memcached(stack: contextlib.ExitStack) -> int:
    port = reserve_port(stack)
    options = ["-l", LOOPBACK, "-p", str(port), "-m", str(CACHE_MEGABYTES), "-u", getpass.getuser()]
    stack.enter_context(running(["memcached", *options]))
    return port


def start_redis(stack: contextlib.ExitStack) -> int:
    port, folder = reserve_port(stack), stack.enter_context(tempfile.TemporaryDirectory())
    options = ["--bind", LOOPBACK, "--port", str(port), "--dir", folder, "--save", ""]
    stack.enter_context(running(["redis-server", *options]))
    return port


def start_stream_consumers(
    stack: contextlib.ExitStack, case: Case, port: int, crashes: range
) -> tuple[list[Step], Callable[[], list[float | None]]]:
    """Returns the steps that crash and replace the consumers, and a function that collects the latencies of the jobs.

    All processes start now, so that the time that Python takes to start is no part of the downtime.
    """
    RedisStream(port).create()
    command = [sys.executable, str(Path(__file__).with_name("consumer.py")), str(port), str(case.backend_workers)]
    processes = [stack.enter_context(running(command)) for _ in range(len(crashes) + 1)]
    steps: list[Step] = [(at, process.kill) for at, process in zip(crashes, processes[:-1], strict=True)]
    outputs = []
    for start, process in zip([0, *(at + DOWNTIME for at in crashes)], processes, strict=True):
        assert process.stdin is not None
        assert process.stdout is not None
        process.stdout.readline()
        steps.append((start, process.stdin.close))
        outputs.append(process.stdout)

    def collect() -> list[float | None]:
        time.sleep(DRAIN_SECONDS)
        for process in processes:
            process.kill()
        # A job that ended just before a crash may have run twice.
        ends = dict(line.split() for output in outputs for line in output)
        return [float(end) - float(pushed_at) for pushed_at, end in ends.items()]

    return steps, collect


def cache_capacity() -> int:
    """Returns the number of values that fit into memcached."""
    with contextlib.ExitStack() as stack:
        cache = Memcached(start_memcached(stack))
        for key in range(KEYS):
            cache.store(key)
        return cache.counters()["curr_items"]


def consume(port: int) -> list[float]:
    """Takes one job at a time. Returns the time from the push of each job to its end."""
    latencies, pace = [], Pace()
    for pushed_at in iter(RedisList(port).pop, NO_MORE_JOBS):
        pace.work(pushed_at, BACKEND_WORK)
        latencies.append(time.monotonic() - pushed_at)
    return latencies


async def attempt(port: int, path: str) -> bool:
    reader, writer = await asyncio.open_connection(LOOPBACK, port)
    try:
        writer.write(f"GET {path} HTTP/1.0\r\n\r\n".encode())
        return b" 200 " in await reader.readline()
    finally:
        writer.close()


async def request(case: Case, port: int, path: str) -> float | None:
    """The latency, unless every attempt fails."""
    began = time.monotonic()
    for number in range(case.attempts):
        if number > 0:
            await asyncio.sleep(RETRY_DELAY)
        with contextlib.suppress(asyncio.TimeoutError):
            if await asyncio.wait_for(attempt(port, path), case.timeout):
                return time.monotonic() - began
    return None


async def send(case: Case, port: int, requests: list[Request], steps: list[Step]) -> Measurement:
    # Time for HAProxy to start.
    start, sent, delays = time.monotonic() + 1, [], []
    for at, action in steps:
        asyncio.get_running_loop().call_at(start + at, action)
    for arrival, work, key in requests:
        await asyncio.sleep(start + arrival - time.monotonic())
        delays.append(time.monotonic() - start - arrival)
        sent.append(asyncio.create_task(request(case, port, f"/{work:.6f}/{key}")))
    return Measurement(list(await asyncio.gather(*sent)), lateness=statistics.mean(delays))


def measure(case: Case, requests: list[Request]) -> Measurement:
    # The servers stop first, which also ends consumers that still wait after an error.
    with ThreadPoolExecutor(case.backend_workers) as threads, contextlib.ExitStack() as stack:
        has_database = case.backend in ("database", "cache")
        database = start_server(stack, Settings(case.backend_workers)) if has_database else None
        memcached = start_memcached(stack) if case.backend == "cache" else None
        redis = start_redis(stack) if case.backend in ("consumers", "stream") else None
        settings = Settings(case.workers, 1, case.server_queue, case.connections, database, memcached, redis)
        settings = settings._replace(has_stream=case.backend == "stream", has_search=case.has_search)
        ports = [start_server(stack, settings._replace(speed=speed)) for speed in case.speeds]
        port = start_haproxy(stack, case, ports)
        if redis and settings.has_stream:
            steps, collect = start_stream_consumers(stack, case, redis, case.crashes(requests))
            return asyncio.run(send(case, port, requests, steps))._replace(latencies=collect())
        cache = Memcached(memcached) if memcached else None
        consumers = [threads.submit(consume, redis) for _ in range(case.backend_workers)] if redis else []
        measurement = asyncio.run(send(case, port, requests, [(case.warm_up(requests), cache.flush)] if cache else []))
        if redis:
            for _ in consumers:
                RedisList(redis).push(NO_MORE_JOBS)
            return measurement._replace(latencies=[latency for consumer in consumers for latency in consumer.result()])
        if cache:
            counters = cache.counters()
            return measurement._replace(hit_ratio=counters["get_hits"] / counters["cmd_get"])
        return measurement
