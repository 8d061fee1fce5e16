#!/usr/bin/env python3
"""Wrong: increments and decrements share a tally. When it moves back towards 0, the merge takes the old copy for the
newer.
"""

from node import Body, Node

node = Node()
tallies: dict[str, int] = {}


@node.on
async def add(body: Body) -> Body:
    name = node.id
    tallies[name] = tallies.get(name, 0) + body["delta"]
    return {}


@node.on
async def read(body: Body) -> Body:
    return {"value": sum(tallies.values())}


@node.on
async def merge(body: Body) -> Body:
    for name, tally in body["tallies"].items():
        tallies[name] = max(tallies.get(name, 0), tally, key=abs)
    return {}


def gossip() -> None:
    for peer in node.ids:
        if peer != node.id:
            node.send(peer, {"type": "merge", "tallies": tallies})


node.every(0.5, gossip)


node.run()
