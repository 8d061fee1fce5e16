"""What every node needs: JSON lines in and out, handlers by type, requests with a time limit, and timers."""

import asyncio
import contextlib
import itertools
import json
import sys
from collections.abc import Awaitable, Callable, Coroutine
from typing import Any

Body = dict[str, Any]
Handler = Callable[[Body], Awaitable[Body]]

TIMEOUT, NOT_SUPPORTED, KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, TXN_CONFLICT = 0, 10, 20, 22, 30


class Error(Exception):
    """An error of the protocol. One that leaves a handler becomes the answer."""

    def __init__(self, code: int) -> None:
        self.code = code


class Node:
    def __init__(self) -> None:
        self.id = ""
        self.ids: list[str] = []
        self._handlers: dict[str, Handler] = {"init": self._init}
        self._timers: list[tuple[float, Callable[[], None]]] = []
        self._msg_ids = itertools.count(1)
        self._answers: dict[int, asyncio.Future[Body]] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    def on(self, handler: Handler) -> None:
        """Handles the type that `handler` is named after. It returns the fields of the answer."""
        self._handlers[handler.__name__] = handler

    def every(self, seconds: float, action: Callable[[], None]) -> None:
        self._timers.append((seconds, action))

    def send(self, dest: str, body: Body) -> None:
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    async def call(self, dest: str, body: Body) -> Body:
        """Sends a request, and waits 1 s for its answer."""
        msg_id = next(self._msg_ids)
        self._answers[msg_id] = asyncio.get_running_loop().create_future()
        self.send(dest, {**body, "msg_id": msg_id})
        try:
            answer = await asyncio.wait_for(self._answers[msg_id], 1)
        except asyncio.TimeoutError:
            raise Error(TIMEOUT) from None
        finally:
            del self._answers[msg_id]
        if answer["type"] == "error":
            raise Error(answer["code"])
        return answer

    def spawn(self, work: Coroutine[Any, Any, None]) -> None:
        """Runs `work` in the background. The event loop alone does not keep a task alive."""
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def run(self) -> None:
        asyncio.run(self._serve())

    async def _serve(self) -> None:
        while line := await asyncio.to_thread(sys.stdin.readline):
            message = json.loads(line)
            body = message["body"]
            if "in_reply_to" in body:
                # An answer may come after its time limit, or twice.
                with contextlib.suppress(KeyError, asyncio.InvalidStateError):
                    self._answers[body["in_reply_to"]].set_result(body)
            else:
                self.spawn(self._handle(message["src"], body))

    async def _handle(self, src: str, body: Body) -> None:
        try:
            if body["type"] not in self._handlers:
                raise Error(NOT_SUPPORTED)
            answer = {"type": body["type"] + "_ok", **await self._handlers[body["type"]](body)}
        except Error as error:
            answer = {"type": "error", "code": error.code}
        if "msg_id" in body:
            self.send(src, {**answer, "in_reply_to": body["msg_id"]})

    async def _init(self, body: Body) -> Body:
        self.id, self.ids = body["node_id"], body["node_ids"]
        for seconds, action in self._timers:
            self.spawn(self._repeat(seconds, action))
        return {}

    async def _repeat(self, seconds: float, action: Callable[[], None]) -> None:
        while True:
            await asyncio.sleep(seconds)
            action()
