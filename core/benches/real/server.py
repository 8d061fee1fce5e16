"""A pool of threads behind one FIFO queue. Each sleeps as long as the request's path says.

usage: server.py WORKERS SPEED QUEUE_LIMIT

It prints its port. `GET /0.02` sleeps 0.02 s divided by the speed. `GET /0.02/PORT/0.03` then asks that port for
`/0.03`, and holds its thread until the answer. A full queue answers 503; a limit of -1 means none.
"""

import contextlib
import queue
import socket
import sys
import threading
import time

LOOPBACK = "127.0.0.1"


def answer(connection: socket.socket, status: int) -> None:
    # The client may have given up.
    with connection, contextlib.suppress(OSError):
        connection.sendall(b"HTTP/1.0 %d -\r\nContent-Length: 0\r\n\r\n" % status)


def work(waiting: "queue.SimpleQueue[tuple[socket.socket, list[str]]]", speed: float) -> None:
    while True:
        connection, path = waiting.get()
        time.sleep(float(path[0]) / speed)
        if len(path) == 3:
            with socket.create_connection((LOOPBACK, int(path[1]))) as call:
                call.sendall(f"GET /{path[2]} HTTP/1.0\r\n\r\n".encode())
                call.recv(1024)
        answer(connection, 200)


def main() -> None:
    workers, speed, limit = int(sys.argv[1]), float(sys.argv[2]), int(sys.argv[3])
    waiting: queue.SimpleQueue[tuple[socket.socket, list[str]]] = queue.SimpleQueue()
    for _ in range(workers):
        threading.Thread(target=work, args=(waiting, speed), daemon=True).start()
    listener = socket.create_server((LOOPBACK, 0), backlog=1024)
    print(listener.getsockname()[1], flush=True)
    while True:
        connection, _ = listener.accept()
        words = connection.recv(1024).decode().split()
        if len(words) < 2 or 0 <= limit <= waiting.qsize():
            answer(connection, 503)
        else:
            waiting.put((connection, words[1].split("/")[1:]))


if __name__ == "__main__":
    main()
