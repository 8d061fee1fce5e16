#!/usr/bin/env python3
"""Flooding: a new message goes to every neighbour but its sender. Wrong under partitions: it is sent only once, so
what a cut drops is lost for ever.
"""

from node import Body, Node

node = Node()
seen: set[int] = set()
neighbours: list[str] = []


def learn(message: int, sender: str) -> None:
    if message not in seen:
        seen.add(message)
        for neighbour in neighbours:
            if neighbour != sender:
                node.send(neighbour, {"type": "gossip", "message": message, "sender": node.id})


@node.on
async def topology(body: Body) -> Body:
    neighbours[:] = body["topology"].get(node.id, [])
    return {}


@node.on
async def broadcast(body: Body) -> Body:
    learn(body["message"], node.id)
    return {}


@node.on
async def gossip(body: Body) -> Body:
    learn(body["message"], body["sender"])
    return {}


@node.on
async def read(body: Body) -> Body:
    return {"messages": sorted(seen)}


node.run()
