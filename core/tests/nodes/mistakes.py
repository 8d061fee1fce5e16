#!/usr/bin/env python3
"""A node for echo, broadcast and g-counter that makes the mistake in its argument. Without one, it skips a peer."""

import json
import sys
from pathlib import Path
from typing import Any

mistake = sys.argv[1] if sys.argv[1:] else "skips"
peers: list[str] = []
values: set[int] = set()
total = Path("total")


def send(source: str, destination: str, body: dict[str, Any]) -> None:
    print(json.dumps({"src": source, "dest": destination, "body": body}), flush=mistake != "no-flush")


for line in sys.stdin:
    message = json.loads(line)
    name, body = message["dest"], message["body"]
    kind = body["type"]
    answer: dict[str, Any] = {"type": f"{kind}_ok", "in_reply_to": body.get("msg_id")}
    if kind == "init":
        peers = [peer for peer in body["node_ids"][mistake == "skips" :] if peer != name]
    elif kind == "echo":
        answer["echo"] = body["echo"]
        if mistake == "no-reply-id":
            del answer["in_reply_to"]
    elif kind == "broadcast":
        if body["message"] not in values or mistake == "storm":
            for peer in peers:
                send(name, peer, {"type": "broadcast", "message": body["message"]})
        values.add(body["message"])
    elif mistake == "file":
        total.write_text(str(int(total.read_text() if total.exists() else 0) + body.get("delta", 0)))
        answer.update({"value": int(total.read_text())} if kind == "read" else {})
    elif kind == "read":
        answer["messages"] = sorted(values)
    if "msg_id" in body:
        send(name, message["src"], answer)
