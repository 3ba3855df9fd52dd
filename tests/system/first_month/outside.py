"""What is outside the cluster: a customer who places orders, and the servers that receive mail and webhook messages."""
import http.client
import io
import itertools
import socket
import threading
from collections.abc import Callable

from fence_devices import CLIENT_ADDRESS, listen_on_client
from labkit import Lab, expect, run, wait_until
from server import EARLIER_ORDERS, SMTP_PORT

WEBHOOK_PORT = 8080
LIMIT = 120  # seconds for any recovery, on a loaded machine


class Customer:
    """Use as a context manager. It keeps placing orders at `address`, which a test changes as a user would change the DNS record."""

    def __init__(self, lab: Lab, address: str) -> None:
        self.lab, self.address = lab, address
        self.confirmed = list(range(1, EARLIER_ORDERS + 1))
        self.stopping = threading.Event()
        self.thread = threading.Thread(target=self.place_orders)

    def __enter__(self) -> "Customer":
        self.thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stopping.set()
        self.thread.join()

    def request(self, path: str, *options: str) -> str | None:
        done = run("ip", "netns", "exec", f"{self.lab.name}-client", "curl", "--silent", "--fail", "--noproxy", "*", "--max-time", "5",
                   *options, f"http://{self.address}{path}", check=False)
        return str(done.stdout) if done.returncode == 0 else None

    def place_orders(self) -> None:
        for number in itertools.count(EARLIER_ORDERS + 1):
            if self.stopping.wait(0.3):
                return
            if self.request(f"/orders/{number}", "--request", "PUT") is not None:
                self.confirmed.append(number)

    def expect_all_orders(self, when: str) -> None:
        goal = len(self.confirmed) + 2
        wait_until(f"{when}: the shop takes orders", lambda: len(self.confirmed) >= goal, LIMIT, 0.2)
        confirmed = set(self.confirmed)
        stored = wait_until("the shop lists its orders", lambda: self.request("/orders"), LIMIT, 1)
        lost = sorted(confirmed - set(map(int, stored.split())))
        expect(not lost, f"{when}: the shop has all {len(confirmed)} confirmed orders" + (f", but lacks {lost[:9]}" if lost else ""))


def receive_mail(connection: socket.socket, stream: io.BufferedReader) -> str:
    connection.sendall(b"220 client\r\n")
    while (line := stream.readline()) and not line.startswith(b"DATA"):
        connection.sendall(b"250 ok\r\n")
    connection.sendall(b"354 go on\r\n")
    text = b"".join(itertools.takewhile(lambda line: line != b".\r\n", stream))
    connection.sendall(b"250 ok\r\n221 bye\r\n")
    return text.decode()


def receive_post(connection: socket.socket, stream: io.BufferedReader) -> str:
    stream.readline()
    text = stream.read(int(http.client.parse_headers(stream)["Content-Length"]))
    connection.sendall(b"HTTP/1.0 204 No Content\r\n\r\n")
    return text.decode()


class Inboxes:
    """The attributes `mail` and `webhook` have the messages that have arrived."""

    def __init__(self, lab: Lab) -> None:
        self.mail = self.serve(lab, SMTP_PORT, receive_mail)
        self.webhook = self.serve(lab, WEBHOOK_PORT, receive_post)

    @staticmethod
    def serve(lab: Lab, port: int, receive: Callable[[socket.socket, io.BufferedReader], str]) -> list[str]:
        listener = listen_on_client(lab, CLIENT_ADDRESS, port)
        messages: list[str] = []

        def answer(connection: socket.socket) -> None:
            with connection, connection.makefile("rb") as stream:
                messages.append(receive(connection, stream))

        def accept() -> None:
            while True:
                threading.Thread(target=answer, args=(listener.accept()[0],), daemon=True).start()

        threading.Thread(target=accept, daemon=True).start()
        return messages

    def wait_for(self, text: str, count: int = 1) -> None:
        wait_until(f"the mail server and the webhook each have {count} messages with '{text}'",
                   lambda: all(sum(text in one for one in inbox) >= count for inbox in (self.mail, self.webhook)), LIMIT, 1)
