#!/usr/bin/env python3
"""Unique ids without a message: the node's name, and a number that the node uses once. A restart forgets the number."""

import itertools

from node import Body, Node

node = Node()
numbers = itertools.count()


@node.on
async def generate(body: Body) -> Body:
    return {"id": f"{node.id}-{next(numbers)}"}


node.run()
