#!/usr/bin/env python3
"""Totally available transactions over registers, under read committed. A transaction runs at once on the node's own
copy. All its writes get the same Lamport timestamp, and the highest wins on every node, so they never interleave.
"""

from node import Body, Node

node = Node()
clock = 0
registers: dict[int, tuple[int, str, int]] = {}
"""For each key its timestamp, which is a time and a node, and its value."""


@node.on
async def txn(body: Body) -> Body:
    global clock
    clock += 1
    for step in body["txn"]:
        f, key, value = step
        if f == "w":
            registers[key] = (clock, node.id, value)
        elif key in registers:
            step[2] = registers[key][2]
    return {"txn": body["txn"]}


@node.on
async def merge(body: Body) -> Body:
    global clock
    for key, (time, writer, value) in body["registers"]:
        clock = max(clock, time)
        registers[key] = max(registers.get(key, (0, "", 0)), (time, writer, value))
    return {}


def gossip() -> None:
    for other in node.ids:
        if other != node.id:
            node.send(other, {"type": "merge", "registers": list(registers.items())})


node.every(0.5, gossip)
node.run()
