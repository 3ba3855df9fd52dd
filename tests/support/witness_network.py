"""What lies between a node and the store of its witness: a name server and a forward proxy."""
import contextlib
import select
import socket
import struct
import threading
from collections.abc import Iterator

from witness_servers import Network


class NameServer:
    """A context manager. It gives `addresses` for every name, and answers nothing while `is_silent` is set."""

    def __init__(self, network: Network, addresses: list[str]) -> None:
        self.network, self.addresses, self.is_silent = network, addresses, False

    def __enter__(self) -> "NameServer":
        self._socket = self.network.open_socket(socket.SOCK_DGRAM)
        self._socket.bind((self.network.address, 53))
        threading.Thread(target=self._serve, daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._socket.close()

    def _serve(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                query, sender = self._socket.recvfrom(1500)
                question = query[12:query.index(0, 12) + 5]
                addresses = self.addresses if question[-4:-2] == b"\0\1" else []  # only the type A has records
                records = b"".join(struct.pack(">3HIH", 0xC00C, 1, 1, 60, 4) + socket.inet_aton(one) for one in addresses)
                if not self.is_silent:
                    self._socket.sendto(query[:2] + struct.pack(">5H", 0x8180, 1, len(addresses), 0, 0) + question + records, sender)


@contextlib.contextmanager
def connect_proxy(network: Network, target_port: int) -> Iterator[tuple[int, list[str]]]:
    """Runs a proxy that leads every CONNECT to one port of its own address. Yields its port and the requested targets."""
    targets: list[str] = []

    def tunnel(client: socket.socket) -> None:
        with contextlib.suppress(OSError, IndexError), client, network.open_socket() as server:
            targets.append(client.recv(4096).decode().split()[1])
            server.connect((network.address, target_port))
            client.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            while data := (source := select.select([client, server], [], [])[0][0]).recv(65536):
                (server if source is client else client).sendall(data)

    def accept() -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=tunnel, args=(listener.accept()[0],), daemon=True).start()

    with network.open_socket() as listener:
        listener.bind((network.address, 0))
        listener.listen()
        threading.Thread(target=accept, daemon=True).start()
        yield listener.getsockname()[1], targets
