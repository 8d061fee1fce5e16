"""Simulated work that takes its stated time, even on a busy machine."""

import time


class Pace:
    """The schedule of one thread.

    A sleep always ends a little late. Near saturation these delays would add up from each job to the next, as if every
    job were longer. A job therefore counts from when the previous one was due to end, if it was waiting by then.
    """

    def __init__(self) -> None:
        self.free_at = time.monotonic()

    def work(self, queued_at: float, seconds: float) -> None:
        self.free_at = max(self.free_at, queued_at) + seconds
        time.sleep(max(0, self.free_at - time.monotonic()))

    def resume(self) -> None:
        """Notes that the thread was held until now, by a call."""
        self.free_at = time.monotonic()
