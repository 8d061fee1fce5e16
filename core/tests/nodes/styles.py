#!/usr/bin/env python3
"""A node for `g-set` in each of the ways in which Python programs read and wait. Its argument names the way."""

import asyncio
import json
import queue
import random
import select
import sys
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

names: list[str] = []
elements: set[int] = set()
lock = threading.RLock()


def send(dest: str, **body: object) -> None:
    with lock:
        print(json.dumps({"src": names[0], "dest": dest, "body": body}), flush=True)


def handle(line: str | bytes) -> None:
    message = json.loads(line)
    body = message["body"]
    if body["type"] == "init":
        names.extend([body["node_id"], *body["node_ids"]])
    elements.update([body["element"]] if body["type"] == "add" else body.get("elements", []))
    if "msg_id" in body:
        fields = {"value": list(elements)} if body["type"] == "read" else {}
        send(message["src"], type=body["type"] + "_ok", in_reply_to=body["msg_id"], **fields)


def gossip() -> float:
    """Returns the time until the next round. The stamp makes 2 runs part unless time and chance are the host's."""
    for name in set(names):
        send(name, type="gossip", elements=list(elements), stamp=[time.time(), str(uuid.uuid4())])
    return 1 + random.random()


def threads() -> None:
    def repeat() -> None:
        while True:
            time.sleep(gossip())

    threading.Thread(target=repeat, daemon=True).start()
    for line in sys.stdin:
        threading.Thread(target=handle, args=[line]).start()


def pool() -> None:
    def repeat() -> None:
        threading.Timer(gossip(), repeat).start()

    repeat()
    with ThreadPoolExecutor() as executor:
        while True:
            executor.submit(handle, input())


def mailbox() -> None:
    """The main thread ends at once."""
    lines: queue.Queue[bytes] = queue.Queue()

    def read() -> None:
        for line in sys.stdin.buffer:
            lines.put(line)

    def work() -> None:
        while True:
            try:
                handle(lines.get(timeout=1))
            except queue.Empty:
                gossip()

    for target in read, work:
        threading.Thread(target=target).start()


def polling() -> None:
    while True:
        if select.select([sys.stdin], [], [], 1)[0]:
            handle(sys.stdin.readline())
        else:
            gossip()


def streams() -> None:
    async def repeat() -> None:
        while True:
            delay = gossip()
            await asyncio.sleep(delay)

    async def read() -> None:
        reader = asyncio.StreamReader()
        await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
        await loop.connect_write_pipe(asyncio.Protocol, sys.stdout)
        async for line in reader:
            await loop.run_in_executor(None, handle, line)

    loop = asyncio.new_event_loop()
    loop.run_until_complete(asyncio.gather(loop.create_task(repeat()), loop.create_task(read())))


globals()[sys.argv[1]]()
