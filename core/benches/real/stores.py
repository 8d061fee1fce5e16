"""The few commands of memcached and Redis that the cases use, on loopback."""

import socket
import time

from cases import VISIBILITY_TIMEOUT
from ports import LOOPBACK

VALUE = b"x" * 4000
START_TIMEOUT = 10


class Store:
    """One connection to a server that may still be starting."""

    def __init__(self, port: int) -> None:
        deadline = time.monotonic() + START_TIMEOUT
        while True:
            try:
                with socket.create_connection((LOOPBACK, port)) as connection:
                    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                    self.stream = connection.makefile("rwb")
                return
            except ConnectionRefusedError:
                if time.monotonic() > deadline:
                    raise
                time.sleep(0.05)

    def ask(self, command: bytes) -> bytes:
        """Sends a command and returns the first line of the answer."""
        self.stream.write(command + b"\r\n")
        self.stream.flush()
        return self.stream.readline().strip()


class Memcached(Store):
    def contains(self, key: int) -> bool:
        if self.ask(b"get %d" % key) == b"END":
            return False
        self.stream.read(len(VALUE + b"\r\nEND\r\n"))
        return True

    def store(self, key: int) -> None:
        answer = self.ask(b"set %d 0 0 %d\r\n%s" % (key, len(VALUE), VALUE))
        assert answer == b"STORED", answer

    def flush(self) -> None:
        """Empties the cache and resets its counters."""
        self.ask(b"flush_all")
        self.ask(b"stats reset")

    def counters(self) -> dict[str, int]:
        lines = [self.ask(b"stats"), *iter(self.stream.readline, b"END\r\n")]
        return {words[1].decode(): int(words[2]) for words in map(bytes.split, lines) if words[2].isdigit()}


class RedisList(Store):
    def push(self, value: float) -> None:
        self.ask(b"LPUSH jobs %f" % value)

    def pop(self) -> float:
        """Waits for the oldest value."""
        self.ask(b"BRPOP jobs 0")
        _name_length, _name, _value_length, value = (self.stream.readline() for _ in range(4))
        return float(value)


class RedisStream(Store):
    """A stream with one consumer group, which remembers each job until it is acknowledged."""

    def create(self) -> None:
        answer = self.ask(b"XGROUP CREATE jobs group 0 MKSTREAM")
        assert answer == b"+OK", answer

    def push(self, value: float) -> None:
        self.read_strings(self.ask(b"XADD jobs * value %f" % value))

    def take(self, consumer: int) -> tuple[bytes, float]:
        """Waits for a job, and returns its identifier and value. An abandoned job comes before a new one."""
        claim = b"XAUTOCLAIM jobs group %d %d 0 COUNT 1" % (consumer, VISIBILITY_TIMEOUT * 1000)
        read = b"XREADGROUP GROUP group %d COUNT 1 BLOCK 200 STREAMS jobs >" % consumer
        while True:
            for command in (claim, read):
                match self.read_strings(self.ask(command)):
                    case [_cursor_or_stream, identifier, _field, value]:
                        return identifier, float(value)

    def acknowledge(self, identifier: bytes) -> None:
        self.ask(b"XACK jobs group " + identifier)

    def read_strings(self, header: bytes) -> list[bytes]:
        """Reads the rest of a string or of nested arrays, and returns all the strings."""
        if header.startswith(b"$"):
            return [self.stream.readline().strip()]
        assert header.startswith(b"*"), header
        return [string for _ in range(int(header[1:])) for string in self.read_strings(self.stream.readline())]
