"""An HTTP proxy that injects faults between the nodes and a server of witness_servers.py.

    with proxy.faulty(Faults(drop_replies=0.5), client="172.31.0.11"):
        ...
"""
import calendar
import contextlib
import email.utils
import http.client
import http.server
import random
import re
import socket
import threading
import time
from collections.abc import Iterator
from typing import NamedTuple

from witness_servers import AMZ_DATE, Reply, Server


class Faults(NamedTuple):
    """Times are in seconds. A probability applies to each request."""
    down: bool = False  # closes the connection when a request arrives
    hang: bool = False  # holds each request until the fault ends, and then forwards it even if the client has given up
    delay: float = 0  # of the request
    reply_delay: float = 0
    jitter: float = 0  # the longest random addition to each of the three delays
    drop_requests: float = 0  # a probability
    drop_replies: float = 0  # a probability
    drop_silently: bool = False  # leaves the connection open after a drop, so that the client times out
    duplicate: float = 0  # a probability; without duplicate_delay, the client gets the reply to the second copy
    duplicate_delay: float = 0
    strip_condition: bool = False
    clock_offset: int = 0  # how far the clock of an S3 client appears to be ahead of the server's clock
    bucket: str = ""  # sends the requests to this bucket instead


class Exchange(NamedTuple):
    """A request that the server has answered."""
    time: float  # of time.monotonic()
    client: str
    method: str
    path: str
    body: bytes
    status: int


class FaultProxy:
    """A context manager. The proxy listens on the address of the server, without TLS. `url` replaces the URL of the bucket."""

    def __init__(self, store: Server, seed: int = 0) -> None:
        self.store = store
        self.exchanges: list[Exchange] = []
        self._random = random.Random(seed)
        self._faults: dict[str | None, Faults] = {}
        self._changed = threading.Condition()
        self._closed = threading.Event()
        self._pauses = self._in_flight = 0

    def __enter__(self) -> "FaultProxy":
        self._listener = _Listener(self)
        self.url = f"http://{self.store.network.address}:{self._listener.socket.getsockname()[1]}{self.store.path}"
        threading.Thread(target=self._listener.serve_forever, args=(0.2,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._closed.set()
        self.heal()
        self._listener.shutdown()
        self._listener.server_close()

    def set(self, faults: Faults | None, client: str | None = None) -> None:
        """Replaces or removes the faults of one client address. Faults without a client apply to all other addresses."""
        with self._changed:
            self._faults.pop(client, None)
            if faults is not None:
                self._faults[client] = faults
            self._changed.notify_all()

    def heal(self) -> None:
        with self._changed:
            self._faults.clear()
            self._changed.notify_all()

    @contextlib.contextmanager
    def faulty(self, faults: Faults, client: str | None = None) -> Iterator[None]:
        self.set(faults, client)
        try:
            yield
        finally:
            self.set(None, client)

    @contextlib.contextmanager
    def paused(self) -> Iterator[None]:
        """Holds all requests, so that a snapshot or a restore is atomic for the clients."""
        with self._changed:
            self._pauses += 1
            self._changed.wait_for(lambda: not self._in_flight)
        try:
            yield
        finally:
            with self._changed:
                self._pauses -= 1
                self._changed.notify_all()

    def faults_of(self, client: str) -> Faults:
        with self._changed:
            return self._faults.get(client) or self._faults.get(None) or Faults()

    def answer(self, client: str, method: str, target: str, headers: dict[str, str], body: bytes) -> Reply | None:
        """Applies the faults to one request. Returns None if the client gets no reply."""
        with self._changed:
            self._changed.wait_for(lambda: not self.faults_of(client).hang)
            faults = self.faults_of(client)
        if faults.down or self._random.random() < faults.drop_requests:
            return None
        request = (client, method, *self._rewrite(faults, method, target, headers), body)

        def wait(seconds: float) -> None:
            self._closed.wait(seconds + self._random.uniform(0, faults.jitter))

        def forward_after(seconds: float) -> Reply | None:
            wait(seconds)
            return self._forward(*request)

        reply = forward_after(faults.delay)
        if self._random.random() < faults.duplicate:
            if faults.duplicate_delay:
                threading.Thread(target=forward_after, args=(faults.duplicate_delay,), daemon=True).start()
            else:
                reply = self._forward(*request)
        if not reply or self._random.random() < faults.drop_replies:
            return None
        if faults.clock_offset:
            reply.headers["date"] = email.utils.formatdate(time.time() - faults.clock_offset, usegmt=True)
        wait(faults.reply_delay)
        return reply

    def _rewrite(self, faults: Faults, method: str, target: str, headers: dict[str, str]) -> tuple[str, dict[str, str]]:
        """Changes a request as the faults demand. Signs it again only if its S3 signature was valid."""
        signed = re.search(r"SignedHeaders=([^,]+), ?Signature=(\w+)", headers.get("authorization", ""))
        names = signed[1].split(";") if signed else []

        def authorization() -> str:
            return self.store.authorization(method, target, {name: headers[name] for name in names if name in headers})

        is_valid = "x-amz-date" in names and authorization().replace(" ", "") == headers["authorization"].replace(" ", "")
        if faults.strip_condition:
            headers.pop("if-none-match", None)
        if faults.bucket:
            target = target.replace(self.store.path, f"{self.store.path.rpartition('/')[0]}/{faults.bucket}", 1)
        if is_valid:
            sent = calendar.timegm(time.strptime(headers["x-amz-date"], AMZ_DATE))
            headers["x-amz-date"] = time.strftime(AMZ_DATE, time.gmtime(sent + faults.clock_offset))
            headers["authorization"] = authorization()
        return target, headers

    def _forward(self, client: str, method: str, target: str, headers: dict[str, str], body: bytes) -> Reply | None:
        with self._changed:
            self._changed.wait_for(lambda: not self._pauses)
            if self._closed.is_set():
                return None
            self._in_flight += 1
        try:
            reply = self.store.send(method, target, headers, body)
            self.exchanges.append(Exchange(time.monotonic(), client, method, target.partition("?")[0], body, reply.status))
            return reply
        except (OSError, http.client.HTTPException):
            return None
        finally:
            with self._changed:
                self._in_flight -= 1
                self._changed.notify_all()


class _Listener(http.server.ThreadingHTTPServer):
    def __init__(self, proxy: FaultProxy) -> None:
        address = (proxy.store.network.address, 0)
        super().__init__(address, _Connection, bind_and_activate=False)
        self.proxy = proxy
        self.socket.close()
        self.socket = proxy.store.network.open_socket()
        self.socket.bind(address)
        self.socket.listen(socket.SOMAXCONN)


class _Connection(http.server.BaseHTTPRequestHandler):
    server: _Listener
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    timeout = 120  # a node that loses power does not close its connections

    def handle(self) -> None:
        with contextlib.suppress(OSError):
            super().handle()

    def log_message(self, *_: object) -> None:
        pass

    def relay(self) -> None:
        proxy, client = self.server.proxy, self.client_address[0]
        headers = {name.lower(): value for name, value in self.headers.items()}
        length = int(headers.get("content-length", 0))
        body = self.rfile.read(length)
        reply = proxy.answer(client, self.command, self.path, headers, body) if len(body) == length else None
        if not reply:
            self.close_connection = True
            if proxy.faults_of(client).drop_silently:
                self.rfile.read()
            return
        self.send_response_only(reply.status)
        for name, value in {**reply.headers, "content-length": str(len(reply.body))}.items():
            if name not in ("connection", "keep-alive", "transfer-encoding"):
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write(reply.body)

    do_GET = do_PUT = do_DELETE = relay
