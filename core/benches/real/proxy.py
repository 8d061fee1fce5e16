"""A TCP proxy on loopback that delays both directions, like a long link."""

import asyncio
import contextlib

from ports import LOOPBACK


async def forward(port: int, delay: float, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Connects an accepted connection to a port, with a delay in seconds each way."""
    # Before Python 3.12, a server logs an error for each handler that ends by cancellation.
    with contextlib.closing(writer), contextlib.suppress(OSError, asyncio.CancelledError):
        target_reader, target_writer = await asyncio.open_connection(LOOPBACK, port)
        await asyncio.gather(copy(reader, target_writer, delay), copy(target_reader, writer, delay))


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, delay: float) -> None:
    def deliver(data: bytes) -> None:
        if not writer.is_closing():
            writer.write(data)

    with contextlib.closing(writer), contextlib.suppress(OSError):
        while data := await reader.read(65_536):
            asyncio.get_running_loop().call_later(delay, deliver, data)
        # The last data is still on its way.
        await asyncio.sleep(delay)
