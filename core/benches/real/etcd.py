"""Runs etcd clusters on loopback, and measures their failovers and writes. All times are in seconds."""

import asyncio
import contextlib
import functools
import os
import random
import signal
import tempfile
import time
from collections import deque
from collections.abc import AsyncIterator
from dataclasses import dataclass

from ports import LOOPBACK, reserve_port
from proxy import forward

# The timers are twice etcd's defaults, so that the delays of a busy machine matter less.
HEARTBEAT = 0.2
ELECTION_TIMEOUT = 2.0
# A cluster that takes longer than this to elect a leader or to answer ends the benchmark with an error.
MAX_WAIT = 60
# etcd syncs its database some time after each write. The next write waits until that is over.
WRITE_PAUSE = 1.0


@dataclass(frozen=True)
class Setup:
    """A cluster's size, the one-way delay between its members, and the time that a disk takes to sync."""

    members: int = 3
    delay: float = 0
    sync: float = 0


class EtcdError(Exception):
    """A cluster did not elect a leader or did not answer."""


class Member:
    """One etcd process, which can be killed and started again on the same data."""

    def __init__(self, command: list[str], client_port: int, elections: "Elections") -> None:
        self.command = command
        self.client_port = client_port
        self.elections = elections
        self.log: deque[str] = deque(maxlen=3)
        self.running: tuple[asyncio.subprocess.Process, asyncio.Task[None]] | None = None

    async def start(self) -> None:
        # The caller's ETCD_* and proxy variables must not reach the member.
        environment = {"PATH": os.environ["PATH"], "ETCD_UNSUPPORTED_ARCH": "arm64"}
        process = await asyncio.create_subprocess_exec(
            *self.command, stderr=asyncio.subprocess.PIPE, env=environment, start_new_session=True
        )
        assert process.stderr is not None
        self.running = (process, asyncio.create_task(self.read_log(process.stderr)))

    async def kill(self) -> None:
        if self.running is None:
            return
        process, log_reader = self.running
        self.running = None
        # Under strace, the member is a group of two processes.
        with contextlib.suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        await process.wait()
        await log_reader

    async def read_log(self, stream: asyncio.StreamReader) -> None:
        async for line in stream:
            self.log.append(line.decode(errors="replace"))
            if b"became leader at term" in line:
                self.elections.put_nowait((self, time.monotonic()))

    async def write(self) -> float:
        """Writes a key, retrying until the member acknowledges it. Returns the latency of the last attempt."""
        deadline = time.monotonic() + MAX_WAIT
        while (start := time.monotonic()) < deadline:
            with contextlib.suppress(OSError, asyncio.TimeoutError):
                if await asyncio.wait_for(self.put(), deadline - start):
                    return time.monotonic() - start
            await asyncio.sleep(HEARTBEAT)
        raise EtcdError(f"a member acknowledged no write in {MAX_WAIT} s. Its log ends with:\n{''.join(self.log)}")

    async def put(self) -> bool:
        body = '{"key": "aw==", "value": "dg=="}'
        reader, writer = await asyncio.open_connection(LOOPBACK, self.client_port)
        with contextlib.closing(writer):
            writer.write(f"POST /v3/kv/put HTTP/1.0\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
            return b" 200 " in await reader.readline()


Elections = asyncio.Queue[tuple[Member, float]]


async def failover_times(setup: Setup, seconds: float, rng: random.Random) -> list[float]:
    """Kills each leader in turn. Returns the times until another member logs that it leads."""
    async with cluster(setup) as (_, elections):
        leader, _ = await next_election(elections)
        times = []
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            # The leader dies at a random point between two heartbeats.
            await asyncio.sleep(HEARTBEAT * rng.uniform(2, 3))
            while not elections.empty():
                leader, _ = elections.get_nowait()
            killed_at = time.monotonic()
            await leader.kill()
            successor, elected_at = await next_election(elections)
            times.append(elected_at - killed_at)
            await leader.start()
            await leader.write()
            leader = successor
        return times


async def write_latencies(setup: Setup, seconds: float, *, at_leader: bool) -> list[float]:
    """Returns the latencies of single writes to an idle cluster."""
    async with cluster(setup) as (members, elections):
        leader, _ = await next_election(elections)
        latencies = []
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            await asyncio.sleep(WRITE_PAUSE)
            while not elections.empty():
                leader, _ = elections.get_nowait()
            follower = next(member for member in members if member is not leader)
            latencies.append(await (leader if at_leader else follower).write())
        return latencies


async def next_election(elections: Elections) -> tuple[Member, float]:
    try:
        return await asyncio.wait_for(elections.get(), MAX_WAIT)
    except asyncio.TimeoutError:
        raise EtcdError(f"no leader was elected in {MAX_WAIT} s") from None


@contextlib.asynccontextmanager
async def cluster(setup: Setup) -> AsyncIterator[tuple[list[Member], Elections]]:
    """Starts a cluster and waits until every member answers. Leaving the context removes its processes and files."""
    async with contextlib.AsyncExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="switchyard-etcd-"))
        peer_ports = [reserve_port(stack) for _ in range(setup.members)]
        advertised = [await start_proxy(stack, port, setup.delay) if setup.delay else port for port in peer_ports]
        peers = ",".join(f"n{index}={url(port)}" for index, port in enumerate(advertised))
        elections = Elections()
        members = []
        for index, peer_port in enumerate(peer_ports):
            client_port = reserve_port(stack)
            command = [
                *etcd_command(setup.sync),
                f"--name=n{index}",
                f"--data-dir={folder}/n{index}",
                f"--listen-client-urls={url(client_port)}",
                f"--advertise-client-urls={url(client_port)}",
                f"--listen-peer-urls={url(peer_port)}",
                f"--initial-advertise-peer-urls={url(advertised[index])}",
                f"--initial-cluster={peers}",
            ]
            member = Member(command, client_port, elections)
            members.append(member)
            stack.push_async_callback(member.kill)
            await member.start()
        for member in members:
            await member.write()
        yield members, elections


def etcd_command(sync: float) -> list[str]:
    """Returns the command of a member whose syncs take this long, whatever the machine's own disk does."""
    command = [
        "etcd",
        f"--heartbeat-interval={round(HEARTBEAT * 1000)}",
        f"--election-timeout={round(ELECTION_TIMEOUT * 1000)}",
        "--pre-vote",
        # A restarted member would otherwise begin with most of its election timeout used up.
        "--initial-election-tick-advance=false",
    ]
    if not sync:
        return [*command, "--unsafe-no-fsync"]
    injection = f"--inject=fdatasync:retval=0:delay_exit={round(sync * 1e6)}"
    return ["strace", "-f", "--seccomp-bpf", "-o", os.devnull, "--trace=fdatasync", injection, *command]


async def start_proxy(stack: contextlib.AsyncExitStack, port: int, delay: float) -> int:
    server = await asyncio.start_server(functools.partial(forward, port, delay), LOOPBACK, 0)
    stack.callback(server.close)
    return int(server.sockets[0].getsockname()[1])


def url(port: int) -> str:
    return f"http://{LOOPBACK}:{port}"
