"""Ports on loopback."""

import contextlib
import socket

LOOPBACK = "127.0.0.1"


def reserve_port(stack: contextlib.ExitStack | contextlib.AsyncExitStack) -> int:
    """Binds a port without listening. A server can listen on it, and Linux gives it to nobody else meanwhile."""
    holder = stack.enter_context(socket.socket())
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind((LOOPBACK, 0))
    return int(holder.getsockname()[1])
