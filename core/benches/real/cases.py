"""The systems that are compared, each described once for both sides, and their requests."""

import random
from dataclasses import dataclass

# In seconds, as all times here.
MEAN_WORK = 0.05
RETRY_DELAY = 0.1
DATABASE_WORK = 0.03
DATABASE_WORKERS = 3


@dataclass(frozen=True)
class Case:
    name: str
    load: float
    least_connections: bool = False
    speeds: tuple[float, ...] = (1, 1, 1, 1)
    workers: int = 1
    # Each server has a queue, which may be bounded; or HAProxy keeps one for all, of this length.
    server_queue: int | None = None
    shared_queue: int | None = None
    calls_database: bool = False
    timeout: float = 20
    attempts: int = 1
    # From a fifth of the run on, the load is 3 times as high for this long.
    burst: float = 0

    def requests(self, seconds: float, seed: int) -> list[tuple[float, float]]:
        """Poisson arrivals, each with its exponential work."""
        draw = random.Random(seed)
        held = MEAN_WORK + DATABASE_WORK * self.calls_database
        rate = self.load * sum(self.speeds) * self.workers / held
        requests, now = [], 0.0
        while now < seconds:
            requests.append((round(now, 6), round(0.0005 + draw.expovariate(1 / (MEAN_WORK - 0.0005)), 6)))
            now += draw.expovariate(rate * (3 if 0 <= now - seconds / 5 < self.burst else 1))
        return requests


CALIBRATION = Case("calibration", 0.2, speeds=(1,), workers=8)
CASES = [
    *(Case(f"round robin, {load} %", load / 100) for load in (50, 80, 95)),
    *(Case(f"least connections, {load} %", load / 100, True) for load in (50, 80, 95)),
    Case("a server at half speed", 0.5, speeds=(1, 1, 1, 0.5)),
    Case("a bounded queue, 120 %", 1.2, True, shared_queue=8),
    Case("two tiers, held workers", 0.8, True, speeds=(1, 1), workers=3, calls_database=True),
    Case("a retry storm", 0.7, timeout=1, attempts=3, burst=3),
    Case("its cure: short queues", 0.7, timeout=1, attempts=3, burst=3, server_queue=4),
]
