"""A client that keeps sending requests to the virtual IP and to the units on every host. It asks no daemon of the cluster.

As a program, it takes the arguments PAUSE TIMEOUT ADDRESS:PORT..., polls each target, and prints one line of JSON for each request.
"""
import json
import os
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterable
from dataclasses import dataclass


@dataclass(frozen=True)
class Copy:
    """One invocation of a unit."""
    node: str
    invocation: str
    version: int


@dataclass(frozen=True)
class Request:
    target: str
    sent: float
    ended: float
    answer: Copy | None


class Client:
    def __init__(self, namespace: str, targets: Iterable[str], pause: float = 0.2, timeout: float = 2) -> None:
        self.requests: list[Request] = []
        self.process = subprocess.Popen(["ip", "netns", "exec", namespace, sys.executable, __file__, str(pause), str(timeout), *targets],
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self) -> None:
        for line in self.process.stdout or ():
            target, sent, ended, words = json.loads(line)
            self.requests.append(Request(target, sent, ended, Copy(words[0], words[1], int(words[2])) if len(words) == 3 else None))

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

    def requests_to(self, target: str, since: float) -> list[Request]:
        return [one for one in list(self.requests) if one.target == target and one.sent >= since]

    def ask(self, target: str, since: float | None = None) -> Copy | None:
        """Returns the answer to the newest request, which was sent after `since` or after this call."""
        since = since or time.monotonic()
        while not (requests := self.requests_to(target, since)):
            assert self.process.poll() is None, "the client has exited"
            time.sleep(0.05)
        return requests[-1].answer

    def copies(self, target: str, since: float) -> list[Copy]:
        """Returns the copies that have answered, in their order. A copy is listed again if another one answered in between."""
        answers = [one.answer for one in self.requests_to(target, since) if one.answer]
        return [one for index, one in enumerate(answers) if index == 0 or one != answers[index - 1]]

    def lifetimes(self, target: str, since: float) -> dict[Copy, tuple[float, float]]:
        """Returns for each copy a period during which it certainly ran. It is empty or negative after only one answer."""
        found: dict[Copy, tuple[float, float]] = {}
        for one in self.requests_to(target, since):
            if one.answer:
                found[one.answer] = found.get(one.answer, (one.ended,))[0], one.sent
        return found


def poll(target: str, pause: float, timeout: float) -> None:
    address, port = target.split(":")
    while True:
        sent = time.monotonic()
        try:
            with socket.create_connection((address, int(port)), timeout=timeout) as connection:
                connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
                words = connection.makefile().read().partition("\n\n")[2].split()
        except OSError:
            words = []
        os.write(1, json.dumps([target, sent, time.monotonic(), words]).encode() + b"\n")
        time.sleep(pause)


if __name__ == "__main__":
    for argument in sys.argv[3:]:
        threading.Thread(target=poll, args=(argument, float(sys.argv[1]), float(sys.argv[2])), daemon=True).start()
    sys.stdin.read()  # The client ends with the test, even if the test is killed.
