#!/usr/bin/env python3
"""Wrong: the id lacks the node's name, and every node counts from 0."""

import itertools

from node import Body, Node

node = Node()
numbers = itertools.count()


@node.on
async def generate(body: Body) -> Body:
    return {"id": next(numbers)}


node.run()
