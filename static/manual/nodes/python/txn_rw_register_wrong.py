#!/usr/bin/env python3
"""Wrong: each step goes to the store at once, with no private copy, so others read writes that their transaction
goes on to replace.
"""

from node import Body, Node
from store import Store

node = Node()
store = Store(node, "lin-kv")


@node.on
async def txn(body: Body) -> Body:
    steps = []
    for f, key, value in body["txn"]:
        if f == "r":
            value = await store.read(str(key), None)
        else:
            await store.write(str(key), value)
        steps.append([f, key, value])
    return {"txn": steps}


node.run()
