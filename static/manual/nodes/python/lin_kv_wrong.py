#!/usr/bin/env python3
"""Wrong: the store is only sequentially consistent, so a read can miss a write that another node has acknowledged."""

from node import Body, Node

node = Node()
STORE = "seq-kv"


@node.on
async def read(body: Body) -> Body:
    return {"value": (await node.call(STORE, body))["value"]}


@node.on
async def write(body: Body) -> Body:
    await node.call(STORE, body)
    return {}


@node.on
async def cas(body: Body) -> Body:
    await node.call(STORE, body)
    return {}


node.run()
