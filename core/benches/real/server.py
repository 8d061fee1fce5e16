"""A pool of threads behind one FIFO queue. Each sleeps as long as the request's path says.

usage: server.py SETTINGS_AS_JSON

The server prints its port. `GET /0.02/7` sleeps 0.02 s divided by the speed, and then holds its thread while it calls
the other servers of its settings for key 7. A full queue answers 503.
"""

import contextlib
import json
import queue
import socket
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from cases import BACKEND_WORK, LONG_WORK, is_search
from pace import Pace
from ports import LOOPBACK
from stores import Memcached, RedisList, RedisStream

Waiting = queue.SimpleQueue[tuple[socket.socket, str, float]]


class Settings(NamedTuple):
    workers: int
    speed: float = 1
    queue_limit: int | None = None
    connections: int | None = None
    database_port: int | None = None
    memcached_port: int | None = None
    redis_port: int | None = None
    has_stream: bool = False
    has_search: bool = False


def answer(connection: socket.socket, status: int) -> None:
    # The client may have given up.
    with connection, contextlib.suppress(OSError):
        connection.sendall(b"HTTP/1.0 %d -\r\nContent-Length: 0\r\n\r\n" % status)


def query(port: int, seconds: float) -> None:
    with socket.create_connection((LOOPBACK, port)) as call:
        call.sendall(f"GET /{seconds}/0 HTTP/1.0\r\n\r\n".encode())
        call.recv(1024)


def work(waiting: Waiting, settings: Settings, pool: ThreadPoolExecutor) -> None:
    cache = Memcached(settings.memcached_port) if settings.memcached_port else None
    queue_type = RedisStream if settings.has_stream else RedisList
    jobs = queue_type(settings.redis_port) if settings.redis_port else None
    pace = Pace()
    while True:
        connection, path, queued_at = waiting.get()
        _, seconds, key = path.split("/")
        pace.work(queued_at, float(seconds) / settings.speed)
        if settings.database_port and not (cache and cache.contains(int(key))):
            query_seconds = LONG_WORK if settings.has_search and is_search(int(key)) else BACKEND_WORK
            pool.submit(query, settings.database_port, query_seconds).result()
            pace.resume()
            if cache:
                cache.store(int(key))
        if jobs:
            jobs.push(time.monotonic())
        answer(connection, 200)


def main() -> None:
    settings = Settings(*json.loads(sys.argv[1]))
    waiting = Waiting()
    # An executor hands out connections in arrival order, which a semaphore does not guarantee.
    pool = ThreadPoolExecutor(settings.connections or settings.workers)
    for _ in range(settings.workers):
        threading.Thread(target=work, args=(waiting, settings, pool), daemon=True).start()
    listener = socket.create_server((LOOPBACK, 0), backlog=1024)
    print(listener.getsockname()[1], flush=True)
    while True:
        connection, _ = listener.accept()
        words = connection.recv(1024).decode().split()
        if len(words) < 2 or (settings.queue_limit is not None and waiting.qsize() >= settings.queue_limit):
            answer(connection, 503)
        else:
            waiting.put((connection, words[1], time.monotonic()))


if __name__ == "__main__":
    main()
