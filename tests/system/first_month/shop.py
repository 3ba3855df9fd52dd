"""The web application of the first month. `PUT /orders/NUMBER` stores an order, and `GET /orders` lists them.

It reads the address of its database from the variable DATABASE, and connects for each request.
"""
import os
import subprocess
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Shop(BaseHTTPRequestHandler):
    def answer(self, status: int, body: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def query(self, statement: str) -> None:
        url = f"postgresql://shop@{os.environ['DATABASE']}/shop?connect_timeout=2&tcp_user_timeout=3000&sslmode=disable"
        done = subprocess.run([os.environ["PSQL"], "-XAtqc", statement, url], capture_output=True, check=False)
        self.answer(503 if done.returncode else 200, done.stdout + done.stderr)

    def do_GET(self) -> None:
        if self.path == "/orders":
            self.query("SELECT number FROM orders")
        else:
            self.answer(200, b"ok\n")

    def do_PUT(self) -> None:
        self.query(f"INSERT INTO orders VALUES ({int(self.path.removeprefix('/orders/'))})")


if __name__ == "__main__":
    ThreadingHTTPServer(("127.0.0.1", 8000), Shop).serve_forever()
