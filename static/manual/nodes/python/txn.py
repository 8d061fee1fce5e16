#!/usr/bin/env python3
"""Strictly serializable transactions, over registers and lists. The whole database is 1 value in the linearizable
store. A transaction works on a copy and commits by compare-and-set, or aborts if another has committed meanwhile.
"""

from node import TXN_CONFLICT, Body, Error, Node
from store import Store

node = Node()
store = Store(node, "lin-kv")


@node.on
async def txn(body: Body) -> Body:
    before = await store.read("database", {})
    after, steps = dict(before), []
    for f, key, value in body["txn"]:
        if f == "r":
            value = after.get(str(key))
        else:
            after[str(key)] = value if f == "w" else [*after.get(str(key), []), value]
        steps.append([f, key, value])
    if not await store.cas("database", before, after):
        raise Error(TXN_CONFLICT)
    return {"txn": steps}


node.run()
