"""A client of server.py in the network of a lab's client host."""
import contextlib
import ctypes
import socket
import threading
import time

from fence_devices import CLONE_NEWNET
from labkit import VIP, Lab

CONNECT_TIMEOUT, ANSWER_TIMEOUT, PAUSE = 0.1, 0.5, 0.02  # seconds


class Client:
    """Requests one answer after another, each on a new connection. A context manager.

    With `waits`, it stays on each connection until that ends, without a timeout and without TCP keepalives.
    """

    def __init__(self, lab: Lab, waits: bool) -> None:
        self.answers: list[tuple[float, str]] = []  # the time, and the identity of the server
        self._namespace, self._waits, self._stopped = f"/run/netns/{lab.name}-client", waits, threading.Event()

    def __enter__(self) -> "Client":
        threading.Thread(target=self._run, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopped.set()

    def last_answer_of(self, server: str) -> float:
        return max(at for at, identity in self.answers if identity == server)

    def first_answer_of_another(self, server: str) -> float | None:
        return next((at for at, identity in self.answers if identity != server), None)

    def _run(self) -> None:
        with open(self._namespace) as namespace:
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), "cannot enter the client's network namespace")
        while not self._stopped.wait(PAUSE):
            with contextlib.suppress(OSError), socket.create_connection((VIP, 8080), CONNECT_TIMEOUT) as connection:
                connection.settimeout(ANSWER_TIMEOUT)
                connection.sendall(b"GET /wait HTTP/1.0\r\n\r\n" if self._waits else b"GET / HTTP/1.0\r\n\r\n")
                if not (answer := connection.recv(4096)):
                    continue
                self.answers.append((time.monotonic(), answer.decode().split()[-1]))
                if self._waits:
                    connection.settimeout(None)
                    connection.recv(1)
