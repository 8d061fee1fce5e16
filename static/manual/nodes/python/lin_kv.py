#!/usr/bin/env python3
"""Linearizable registers: the node keeps nothing, and passes every request on to the linearizable store."""

from node import Body, Node

node = Node()
STORE = "lin-kv"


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
