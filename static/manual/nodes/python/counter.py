#!/usr/bin/env python3
"""A counter as a state-based CRDT, for `g-counter` and `pn-counter`. Each node has 2 tallies, of its increments and
of its decrements. A tally only moves away from 0, so of 2 copies the one further out is the newer.
"""

from node import Body, Node

node = Node()
tallies: dict[str, int] = {}


@node.on
async def add(body: Body) -> Body:
    name = node.id + ("-" if body["delta"] < 0 else "+")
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
