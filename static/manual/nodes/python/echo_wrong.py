#!/usr/bin/env python3
"""Wrong: the answer carries the whole body of the request, where only its field `echo` belongs."""

from node import Body, Node

node = Node()


@node.on
async def echo(body: Body) -> Body:
    return {"echo": body}


node.run()
