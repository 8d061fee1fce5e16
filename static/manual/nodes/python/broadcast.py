#!/usr/bin/env python3
"""Broadcast over a star, with retries. The suggested topology is ignored: with the first node as the hub, no message
needs more than 2 hops.
"""

import contextlib

from node import Body, Error, Node

node = Node()
seen: set[int] = set()
unacknowledged: dict[str, set[int]] = {}


def learn(message: int, sender: str) -> None:
    if message not in seen:
        seen.add(message)
        for neighbour, messages in unacknowledged.items():
            if neighbour != sender:
                messages.add(message)


async def offer(neighbour: str, messages: list[int]) -> None:
    # After a time-out the messages are still unacknowledged, so the next round has them.
    with contextlib.suppress(Error):
        await node.call(neighbour, {"type": "gossip", "messages": messages, "sender": node.id})
        unacknowledged[neighbour].difference_update(messages)


def offer_all() -> None:
    for neighbour, messages in unacknowledged.items():
        if messages:
            node.spawn(offer(neighbour, sorted(messages)))


node.every(0.1, offer_all)


@node.on
async def topology(body: Body) -> Body:
    neighbours = node.ids[1:] if node.id == node.ids[0] else node.ids[:1]
    unacknowledged.update({neighbour: set(seen) for neighbour in neighbours})
    return {}


@node.on
async def broadcast(body: Body) -> Body:
    learn(body["message"], node.id)
    return {}


@node.on
async def gossip(body: Body) -> Body:
    for message in body["messages"]:
        learn(message, body["sender"])
    return {}


@node.on
async def read(body: Body) -> Body:
    return {"messages": sorted(seen)}


node.run()
