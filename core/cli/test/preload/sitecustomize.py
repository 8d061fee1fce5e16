"""Virtual time for a Python node of `switchyard test`. Python imports this file first, through PYTHONPATH.

Threads take turns: 1 runs at a time, until it waits for a lock, a sleep, `select` or standard input. When none can go
on, the node tells the host that it is idle, and until when. asyncio, queues and thread pools are built on these few
waits, and run as they are. A wait that is not known here, such as one in C, keeps the node from becoming idle, and the
host falls back to real time.
"""

from __future__ import annotations

import _thread
import builtins
import datetime
import io
import math
import os
import queue
import random
import select
import selectors
import signal
import sys
import threading
import time
from collections.abc import Callable
from importlib import machinery, util

TYPE_CHECKING = False  # Importing `typing` would slow the start of every node.
if TYPE_CHECKING:
    from typing import Any

EPOCH_US = 1_800_000_000_000_000
"""What the wall clock shows at the start of a run."""
POLL_S = 0.01
"""How long a loop that polls is made to wait for input, so that time passes."""


class Host:
    """The link to the host, and the clock. Descriptor 0 becomes a pipe of this process, with the messages alone."""

    def __init__(self) -> None:
        self.now_us = int(os.environ.get("SWITCHYARD_NOW", "0"))
        self.lines: io.BufferedReader | None = None
        self.feed = -1
        self.unfed = b""
        self.polls = 0
        self.polls_max = 1_000

    def is_spinning(self) -> bool:
        """Counts a wait of no length. A program that has once made many in a row is taken to poll in a loop."""
        self.polls += 1
        if self.polls > self.polls_max:
            self.polls_max = 3
        return self.polls > self.polls_max

    def tick(self) -> int:
        """Reading the clock takes 1 µs, so that no 2 readings are equal and a loop that watches the clock ends."""
        self.now_us += 1
        return self.now_us

    def idle(self, until_us: int | None) -> None:
        """Waits for the host's next line, unless the program has yet to get all of the last."""
        if self.lines and not self.unfed:
            os.write(1, b'{"idle":%b}\n' % (b"null" if until_us is None else b"%d" % until_us))
            self.take(self.lines.readline())
        # A stream of asyncio would keep the rest of a long line for later, and the node would seem idle.
        os.set_blocking(1, True)
        try:
            self.unfed = self.unfed[os.write(self.feed, self.unfed) :] if self.unfed else b""
        except BlockingIOError:
            self.refuse("it does not read its standard input")

    def join(self) -> None:
        """Asks for virtual time, and takes `init`. A launcher that waits for nothing never does."""
        own, is_blocking = os.dup(0), os.get_blocking(0)
        source, self.feed = os.pipe()
        os.dup2(source, 0)
        os.close(source)
        for descriptor, blocks in (own, True), (0, is_blocking), (self.feed, False):
            os.set_blocking(descriptor, blocks)
        os.write(1, b'{"clock":"virtual"}\n')
        self.lines = io.BufferedReader(io.FileIO(own))
        self.take(self.lines.readline())

    def take(self, line: bytes) -> None:
        if not line:
            os._exit(0)
        self.polls = 0
        if line.startswith(b'{"now":'):
            now, _, rest = line[7:].partition(b",")
            self.now_us = max(self.now_us, int(now.rstrip(b"}\n")))
            line = b"{" + rest if rest else b""
        self.unfed = line

    def refuse(self, why: str) -> None:
        os.write(1, b'{"clock":"real","why":"%b"}\n' % why.encode())
        os._exit(1)


class Turn:
    """A thread that waits until `is_ready`, or until a time."""

    def __init__(self, is_ready: Callable[[], object], until_us: int | None = None) -> None:
        self.is_ready, self.until_us = is_ready, until_us
        self.baton = _thread.allocate_lock()
        self.baton.acquire()


host = Host()
real_select = select.select
waiting: list[Turn] = []


def wait(is_ready: Callable[[], object], timeout: float | None = None) -> None:
    """Lets the other threads run, and time pass."""
    if not host.lines:
        host.join()
    if timeout is not None and timeout <= 0 and host.is_spinning():
        timeout = POLL_S
    is_endless = timeout is None or timeout == math.inf
    turn = Turn(is_ready, None if is_endless else host.now_us + math.ceil((timeout or 0) * 1e6))
    waiting.append(turn)
    pass_on()
    turn.baton.acquire()


def pass_on() -> None:
    """Gives the baton to the thread that has waited longest among those that can go on."""
    while True:
        for turn in waiting:
            if (turn.until_us is not None and turn.until_us <= host.now_us) or turn.is_ready():
                waiting.remove(turn)
                turn.baton.release()
                return
        host.idle(min((turn.until_us for turn in waiting if turn.until_us is not None), default=None))


class Lock:
    """Conditions, events, semaphores and queues are made of this."""

    def __init__(self) -> None:
        self.is_held = False

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self.is_held and blocking:
            wait(lambda: not self.is_held, None if timeout < 0 else timeout)
        was_held, self.is_held = self.is_held, True
        return not was_held

    def release(self) -> None:
        if not self.is_held:
            raise RuntimeError("release unlocked lock")
        self.is_held = False

    def locked(self) -> bool:
        return self.is_held

    def _at_fork_reinit(self) -> None:
        self.is_held = False

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *_: object) -> None:
        self.release()


def select_in_turn(readers: Any, writers: Any, others: Any, timeout: float | None = None) -> Any:
    wait(lambda: any(real_select(readers, writers, others, 0)), timeout)
    return real_select(readers, writers, others, 0)


class Input(io.FileIO):
    def readinto(self, buffer: Any) -> int:
        select_in_turn([0], [], [])
        return super().readinto(buffer) or 0


def open_in_turn(file: Any, mode: str = "r", *rest: Any, **named: Any) -> Any:
    """A second reader of descriptor 0 would block without giving up its turn."""
    if file == 0:
        return sys.stdin.buffer if "b" in mode else sys.stdin
    return real_open(file, mode, *rest, **named)


real_open: Any = open
internals: Any = threading
alive: list[threading.Thread] = []


def start(thread: Any) -> None:
    def run() -> None:
        turn.baton.acquire()
        thread._ident = _thread.get_ident()
        internals._active[thread._ident] = thread
        try:
            thread.run()
        except BaseException:
            threading.excepthook(threading.ExceptHookArgs((*sys.exc_info(), thread)))
        finally:
            del internals._active[thread._ident]
            alive.remove(thread)
            pass_on()

    if thread._started.is_set():
        raise RuntimeError("threads can only be started once")
    thread._started.set()
    turn = Turn(lambda: True)
    waiting.append(turn)
    alive.append(thread)
    _thread.start_new_thread(run, ())


def join(thread: threading.Thread, timeout: float | None = None) -> None:
    wait(lambda: thread not in alive, timeout)


def shut_down() -> None:
    """The program goes on after its main thread, as long as another one that is no daemon does."""
    for hook in reversed(getattr(threading, "_threading_atexits", [])):
        hook()
    wait(lambda: all(thread.daemon for thread in alive))


def replace(owner: object, **attributes: object) -> None:
    for name, value in attributes.items():
        setattr(owner, name, value)


def take_threads() -> None:
    replace(threading, Lock=Lock, _allocate_lock=Lock, _CRLock=None, _shutdown=shut_down)
    replace(threading.Thread, start=start, join=join, is_alive=lambda it: it in alive or it is threading.main_thread())
    replace(queue, SimpleQueue=vars(queue)["_PySimpleQueue"])
    replace(builtins, open=open_in_turn)
    replace(select, select=select_in_turn)
    replace(selectors.SelectSelector, _select=staticmethod(select_in_turn))
    replace(selectors, DefaultSelector=selectors.SelectSelector)
    sys.stdin = io.TextIOWrapper(io.BufferedReader(Input(0, closefd=False)), sys.stdin.encoding, sys.stdin.errors)


def refuse_the_rest() -> None:
    """What happens in real time would come too late for a run that does not wait for it."""
    for name in "alarm", "setitimer":
        setattr(signal, name, lambda *_: host.refuse("it sets a timer of the operating system"))
    foreign = {"os.fork": "it starts a process", "subprocess.Popen": "it starts a process"}
    foreign["socket.connect"] = "it opens a connection"
    sys.addaudithook(lambda event, _: host.refuse(foreign[event]) if event in foreign else None)


def take_clocks(seed: int) -> None:
    class Datetime(datetime.datetime):
        @classmethod
        def now(cls, tz: datetime.tzinfo | None = None) -> Any:
            return cls.fromtimestamp(time.time(), tz)

        @classmethod
        def utcnow(cls) -> Any:
            return cls.now(datetime.timezone.utc).replace(tzinfo=None)

    # No 2 machines agree to the nanosecond, and nodes make ids and seeds of that.
    for name, start_us in ("time", EPOCH_US), ("monotonic", 0), ("perf_counter", 0):
        setattr(time, name, lambda start_us=start_us: (start_us + host.tick()) / 1e6)
        setattr(time, name + "_ns", lambda start_us=start_us: (start_us + host.tick()) * 1000 + seed % 1000)
    replace(time, sleep=lambda seconds: wait(lambda: False, seconds))
    replace(threading, _time=time.monotonic)
    replace(queue, time=time.monotonic)
    replace(datetime, datetime=Datetime)


def take_chance(seed: int) -> None:
    source, sow = random.Random(seed), random.Random.seed

    def urandom(size: int) -> bytes:
        return bytes(source.getrandbits(8) for _ in range(size))

    def seeded(generator: random.Random, a: Any = None, version: int = 2) -> None:
        sow(generator, source.getrandbits(64) if a is None else a, version)

    replace(os, urandom=urandom)
    replace(random.Random, seed=seeded)
    replace(random, _urandom=urandom, seed=vars(random)["_inst"].seed)
    random.seed()


def import_the_hidden_one() -> None:
    """An installation may have a `sitecustomize` of its own, in front of which this one stands."""
    others = [folder for folder in sys.path if folder != os.path.dirname(__file__)]
    spec = machinery.PathFinder.find_spec("sitecustomize", others)
    if spec and spec.loader:
        spec.loader.exec_module(util.module_from_spec(spec))


import_the_hidden_one()
# Python has audit hooks from 3.8 on.
if "SWITCHYARD_SEED" in os.environ and hasattr(sys, "addaudithook"):
    take_threads()
    take_clocks(int(os.environ["SWITCHYARD_SEED"]))
    take_chance(int(os.environ["SWITCHYARD_SEED"]))
    refuse_the_rest()
