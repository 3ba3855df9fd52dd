"""The service of the outage benchmark. It answers each HTTP request with a line that identifies this process.

After the answer to /wait, it keeps the connection open and sends nothing. It deadlocks while /run/deadlock exists.
"""
import os
import signal
import socket
import socketserver
import time

IDENTITY = f"{socket.gethostname()}/{os.urandom(4).hex()}"


def wait_while_deadlocked() -> None:
    while os.path.exists("/run/deadlock"):
        time.sleep(1)


def finish_requests_and_exit(*_: object) -> None:
    wait_while_deadlocked()
    os._exit(0)


class Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        request = self.request.recv(4096)
        wait_while_deadlocked()
        self.request.sendall(f"HTTP/1.0 200 OK\r\n\r\n{IDENTITY}\n".encode())
        if request.startswith(b"GET /wait"):
            self.request.recv(1)


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, finish_requests_and_exit)
    Server(("", 8080), Handler).serve_forever()
