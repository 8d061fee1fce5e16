#!/usr/bin/env python3
"""Wrong: the store is only sequentially consistent, so a transaction that only reads can commit on an old database.
That is serializable, but not strictly.
"""

from node import TXN_CONFLICT, Body, Error, Node
from store import Store

node = Node()
store = Store(node, "seq-kv")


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
