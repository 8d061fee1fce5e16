#!/usr/bin/env python3
"""Logs in the linearizable store: each is a list under its own key, and a message's offset is its place there. A
send appends by compare-and-set, and tries again if another came first.
"""

from node import Body, Node
from store import Store

node = Node()
store = Store(node, "lin-kv")


@node.on
async def send(body: Body) -> Body:
    key = "log/" + body["key"]
    while True:
        log = await store.read(key, [])
        if await store.cas(key, log, [*log, body["msg"]]):
            return {"offset": len(log)}


@node.on
async def poll(body: Body) -> Body:
    msgs = {}
    for key, offset in body["offsets"].items():
        msgs[key] = list(enumerate(await store.read("log/" + key, [])))[offset:]
    return {"msgs": msgs}


@node.on
async def commit_offsets(body: Body) -> Body:
    for key, offset in body["offsets"].items():
        await store.write("committed/" + key, offset)
    return {}


@node.on
async def list_committed_offsets(body: Body) -> Body:
    offsets = {key: await store.read("committed/" + key, None) for key in body["keys"]}
    return {"offsets": {key: offset for key, offset in offsets.items() if offset is not None}}


node.run()
