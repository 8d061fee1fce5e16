#!/usr/bin/env python3
"""Your Raft node. Test it with:

    chmod +x raft.py
    switchyard test --challenge raft-1 --bin raft.py

Keep all state in `node`, as JSON: one process serves all nodes, so a global would be shared.
node["id"] is a name such as "n1", and node["peers"] lists the other nodes.

You can call:
    send(to, message)
    set_timer(name, min_ms, max_ms)   name is "election" or "heartbeat"
    cancel_timer(name)
    save(value)                       survives a restart
    print(*values)                    is shown with its step
"""

import contextlib
import difflib
import io
import json
import sys
import traceback
from collections.abc import Callable
from types import FrameType
from typing import Any

Node = dict[str, Any]
Message = dict[str, Any]


def start(node: Node, saved: Any) -> None:
    """Starts the node. `saved` is None at the first start."""
    node["term"] = 0
    node["role"] = "follower"
    node["votedFor"] = None
    node["log"] = []
    node["commitIndex"] = 0


def on_timer(node: Node, name: str) -> None:
    pass


def on_message(node: Node, sender: str, message: Message) -> None:
    pass


def on_command(node: Node, command: int) -> None:
    """Takes a client's command. This is called only on a leader, from stage 2."""


# The rest of this file talks to Switchyard. You need not change it.

_HANDLERS: dict[str, Callable[..., object]] = {
    "start": start,
    "onTimer": on_timer,
    "onMessage": on_message,
    "onCommand": on_command,
}
_encode = json.JSONEncoder(separators=(",", ":"), allow_nan=False).encode

# What the current handler has done. Each value is encoded at once, so later changes do not reach it.
_effects: list[str] = []
_saves: list[str] = []


def send(to: str, message: Message) -> None:
    _effects.append(_encode(["send", to, message]))


def set_timer(name: str, min_ms: float, max_ms: float) -> None:
    _effects.append(_encode(["setTimer", name, min_ms, max_ms]))


def cancel_timer(name: str) -> None:
    _effects.append(_encode(["cancelTimer", name]))


def save(value: object) -> None:
    _saves.append(_encode(value))


def _answer(request: str) -> str:
    """Calls the handler that `request` names, and returns [node, saved, effects], or its error."""
    handler, node, *arguments = json.loads(request)
    _effects.clear()
    _saves.clear()
    printed = io.StringIO()
    try:
        with contextlib.redirect_stdout(printed):
            _HANDLERS[handler](node, *arguments)
    except (Exception, SystemExit) as error:
        return _describe(_explain(error, [node, *arguments]), _own_lines(error), node, printed)

    try:
        state = _encode(node)
    except (TypeError, ValueError):
        field = _find_invalid_field(node) or ""
        reason = f"JSON cannot hold this value: node[{field!r}] = {node.get(field)!r}"
        return _describe(reason, _find_invalid_line(request), node, printed)

    for line in printed.getvalue().splitlines():
        _effects.append(_encode(["log", line]))
    saved = _saves[-1] if _saves else "null"
    return f"[{state},{saved},[{','.join(_effects)}]]"


def _describe(reason: str, lines: list[int], node: Node, printed: io.StringIO) -> str:
    """Returns the answer for a handler that has failed on the first of `lines`."""
    output = printed.getvalue().encode(errors="replace").decode()
    error: dict[str, Any] = {"error": reason, "console": output.splitlines()[-100:]}
    if lines:
        error.update(line=lines[0], callers=lines[1:])
    with contextlib.suppress(TypeError, ValueError):
        error["node"] = json.dumps(node, separators=(",", ":"), default=repr)
    return _encode(error)


def _explain(error: BaseException, values: list[Any]) -> str:
    """Describes an exception. For a missing key, it suggests a similar one of `values`."""
    reason = f"{type(error).__name__}: {error}"
    if not isinstance(error, KeyError) or not error.args:
        return reason

    keys = [str(key) for value in values if isinstance(value, dict) for key in value if key != error.args[0]]
    similar = difflib.get_close_matches(str(error.args[0]), keys, n=1, cutoff=0.7)
    return f"{reason}. Did you mean {similar[0]!r}?" if similar else reason


def _is_own_code(filename: str, line: int) -> bool:
    return filename == __file__ and line < send.__code__.co_firstlineno


def _own_lines(error: BaseException) -> list[int]:
    """Returns the lines of your own code that were running, the innermost first."""
    frames = [(frame.filename, frame.lineno or 0) for frame in traceback.extract_tb(error.__traceback__)]
    return [line for filename, line in reversed(frames) if _is_own_code(filename, line)]


def _find_invalid_field(node: Node) -> str | None:
    """Returns the first field of `node` that JSON cannot hold, such as a set."""
    for field, value in node.items():
        try:
            _encode({field: value})
        except (TypeError, ValueError):
            return field
    return None


def _find_invalid_line(request: str) -> list[int]:
    """Repeats `request`, and returns the last line before which the node was valid."""
    handler, node, *arguments = json.loads(request)
    lines: list[int] = []

    def on_event(frame: FrameType, event: str, _: object) -> Any:
        is_own_line = event == "line" and _is_own_code(frame.f_code.co_filename, frame.f_lineno)
        if is_own_line and _find_invalid_field(node) is None:
            lines.append(frame.f_lineno)
        return on_event

    sys.settrace(on_event)
    try:
        with contextlib.redirect_stdout(io.StringIO()), contextlib.suppress(Exception):
            _HANDLERS[handler](node, *arguments)
    finally:
        sys.settrace(None)
    return lines[-1:]


def _main() -> None:
    for request in sys.stdin:
        sys.stdout.write(_answer(request) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    _main()
