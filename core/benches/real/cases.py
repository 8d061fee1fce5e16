"""The systems that are compared, each described once for both sides, and their requests."""

import math
import random
from dataclasses import dataclass
from typing import Literal, NamedTuple

# In seconds, as all times here.
MEAN_WORK = 0.05
RETRY_DELAY = 0.1
# The time of one query of the database, and of one job of a consumer.
BACKEND_WORK = 0.03
# The time of a search's query, and of one job from a stream.
LONG_WORK = 0.25
KEYS = 2000
# The consumers of a stream crash this often, and stay down this long.
CRASH_INTERVAL = 4
DOWNTIME = 0.6
# The time after which a job that was taken but not acknowledged is delivered again.
VISIBILITY_TIMEOUT = 0.5


class Request(NamedTuple):
    arrival: float
    work: float
    key: int


def is_search(key: int) -> bool:
    """Selects about 9 % of the requests, for the case with two endpoints."""
    return key % 8 == 7


@dataclass(frozen=True)
class Case:
    name: str
    # Requests per second.
    rate: float
    least_connections: bool = False
    speeds: tuple[float, ...] = (1, 1, 1, 1)
    workers: int = 1
    # Each server has a queue, which may be bounded; or HAProxy keeps one for all, of this length.
    server_queue: int | None = None
    shared_queue: int | None = None
    # A cache stands beside a database, and is flushed halfway through the run.
    backend: Literal["database", "cache", "consumers", "stream"] | None = None
    backend_workers: int = 3
    connections: int | None = None
    # A second endpoint makes long queries over the same connections. Only the first one is measured.
    has_search: bool = False
    timeout: float = 20
    attempts: int = 1
    # From a fifth of the run on, the load is 3 times as high for this long.
    burst: float = 0
    # The least tolerance of each figure, for a case whose real measurements vary much from run to run.
    min_tolerance: float = 0

    def requests(self, seconds: float, seed: int) -> list[Request]:
        """Poisson arrivals, each with its exponential work and its Zipf key."""
        draw = random.Random(seed)
        times, now = [], 0.0
        while now < seconds:
            times.append((round(now, 6), round(0.0005 + draw.expovariate(1 / (MEAN_WORK - 0.0005)), 6)))
            now += draw.expovariate(self.rate * (3 if 0 <= now - seconds / 5 < self.burst else 1))
        keys = draw.choices(range(KEYS), [1 / rank for rank in range(1, KEYS + 1)], k=len(times))
        return [Request(arrival, work, key) for (arrival, work), key in zip(times, keys, strict=True)]

    def warm_up(self, requests: list[Request]) -> float:
        """Returns the time from which latencies count. A cache is flushed then, so its cold start hides nothing."""
        return requests[len(requests) // 2].arrival if self.backend == "cache" else 0

    def crashes(self, requests: list[Request]) -> range:
        """Returns the times at which the consumers crash."""
        end = math.ceil(requests[-1].arrival) if self.backend == "stream" else 0
        return range(CRASH_INTERVAL, end, CRASH_INTERVAL)


# The requests per second that the 4 default servers can answer.
CAPACITY = 4 / MEAN_WORK
CALIBRATION = Case("calibration", 32, speeds=(1,), workers=8)
# At 95 % load, the real medians of the same requests differ by up to 9 % between runs.
SATURATED_TOLERANCE = 0.1
CASES = [
    *(Case(f"round robin, {load} %", CAPACITY * load / 100) for load in (50, 80)),
    Case("round robin, 95 %", CAPACITY * 95 / 100, min_tolerance=SATURATED_TOLERANCE),
    *(Case(f"least connections, {load} %", CAPACITY * load / 100, True) for load in (50, 80)),
    Case("least connections, 95 %", CAPACITY * 95 / 100, True, min_tolerance=SATURATED_TOLERANCE),
    Case("a server at half speed", 35, speeds=(1, 1, 1, 0.5)),
    Case("a bounded queue, 120 %", CAPACITY * 1.2, True, shared_queue=8),
    Case("two tiers, held workers", 60, True, speeds=(1, 1), workers=3, backend="database"),
    Case("a retry storm", CAPACITY * 0.7, timeout=1, attempts=3, burst=3),
    Case("its cure: short queues", CAPACITY * 0.7, timeout=1, attempts=3, burst=3, server_queue=4),
    Case("a connection pool", 105, speeds=(1, 1), workers=6, backend="database", backend_workers=12, connections=2),
    Case(
        "two endpoints, one pool",
        50,
        speeds=(1, 1),
        workers=16,
        backend="database",
        backend_workers=12,
        connections=2,
        has_search=True,
    ),
    Case("memcached, flushed", 200, speeds=(1, 1), workers=32, backend="cache"),
    Case("consumers on Redis", 60, speeds=(1, 1), workers=8, backend="consumers", burst=2),
    Case("consumers that crash", 24, speeds=(1, 1), workers=8, backend="stream", backend_workers=12),
]
