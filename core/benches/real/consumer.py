"""Threads that take jobs from a Redis stream, in a process of their own so that they can crash.

usage: consumer.py PORT THREADS

The process prints an empty line when it is ready, and begins when its input ends. For each finished job it prints the
time of the push and the time of the end.
"""

import os
import sys
import threading
import time

from cases import LONG_WORK
from pace import Pace
from stores import RedisStream


def consume(jobs: RedisStream) -> None:
    pace = Pace()
    while True:
        identifier, pushed_at = jobs.take(os.getpid())
        pace.work(pushed_at, LONG_WORK)
        # A single write keeps the lines of the threads apart.
        os.write(sys.stdout.fileno(), b"%f %f\n" % (pushed_at, time.monotonic()))
        jobs.acknowledge(identifier)


def main() -> None:
    port, thread_count = map(int, sys.argv[1:])
    connections = [RedisStream(port) for _ in range(thread_count)]
    print(flush=True)
    sys.stdin.read()
    for jobs in connections:
        threading.Thread(target=consume, args=(jobs,)).start()


if __name__ == "__main__":
    main()
