#!/usr/bin/env python3
"""Echo: the answer carries the payload of the request."""

from node import Body, Node

node = Node()


@node.on
async def echo(body: Body) -> Body:
    return {"echo": body["echo"]}


node.run()
