#!/usr/bin/env python3
"""A grow-only set as a state-based CRDT: nodes send each other their whole sets, and merge them by union."""

from node import Body, Node

node = Node()
elements: set[int] = set()


@node.on
async def add(body: Body) -> Body:
    elements.add(body["element"])
    return {}


@node.on
async def read(body: Body) -> Body:
    return {"value": sorted(elements)}


@node.on
async def merge(body: Body) -> Body:
    elements.update(body["elements"])
    return {}


def gossip() -> None:
    for peer in node.ids:
        if peer != node.id:
            node.send(peer, {"type": "merge", "elements": sorted(elements)})


node.every(0.5, gossip)


node.run()
