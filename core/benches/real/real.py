"""Runs a case on loopback: HAProxy before sleeping servers, under an open-loop load."""

import asyncio
import contextlib
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from cases import DATABASE_WORK, DATABASE_WORKERS, RETRY_DELAY, Case
from server import LOOPBACK


@contextlib.contextmanager
def running(command: list[str], inherited: tuple[int, ...] = ()) -> Iterator["subprocess.Popen[bytes]"]:
    with subprocess.Popen(command, stdout=subprocess.PIPE, pass_fds=inherited) as process:
        try:
            yield process
        finally:
            process.kill()


def start_server(stack: contextlib.ExitStack, workers: int, speed: float, limit: int | None) -> int:
    arguments = [str(value) for value in (workers, speed, -1 if limit is None else limit)]
    process = stack.enter_context(running([sys.executable, str(Path(__file__).with_name("server.py")), *arguments]))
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


async def send(case: Case, port: int, paths: list[tuple[float, str]]) -> list[float | None]:
    # Time for HAProxy to start.
    start, sent = time.monotonic() + 1, []
    for arrival, path in paths:
        await asyncio.sleep(start + arrival - time.monotonic())
        sent.append(asyncio.create_task(request(case, port, path)))
    return list(await asyncio.gather(*sent))


def latencies(case: Case, requests: list[tuple[float, float]]) -> list[float | None]:
    with contextlib.ExitStack() as stack:
        call = ""
        if case.calls_database:
            # As in Switchyard, a call passes a balancer too.
            database = start_haproxy(stack, case, [start_server(stack, DATABASE_WORKERS, 1, None)])
            call = f"/{database}/{DATABASE_WORK}"
        ports = [start_server(stack, case.workers, speed, case.server_queue) for speed in case.speeds]
        paths = [(arrival, f"/{work:.6f}{call}") for arrival, work in requests]
        return asyncio.run(send(case, start_haproxy(stack, case, ports), paths))
