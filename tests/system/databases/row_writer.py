"""A database client that writes numbered rows until it is stopped, and reconnects after every error.

usage: row_writer.py postgresql|mariadb|redis ADDRESS REPLICAS
It prints "NUMBER REPLICATED" for each row that the server acknowledged. REPLICATED is 0 if the server made no promise
that the row survives a failover.
"""
import socket
import struct
import sys
import time
from typing import BinaryIO


class Connection:
    port = 0

    def __init__(self, server: socket.socket) -> None:
        self.server = server
        self.stream: BinaryIO = server.makefile("rb")

    def log_in(self) -> None:
        """Starts the session."""

    def write(self, number: int) -> bool:
        """Writes one row and returns whether it is replicated. Raises OSError if the server refuses it."""
        raise NotImplementedError


class Postgresql(Connection):
    port = 5432

    def request(self, kind: bytes, body: bytes) -> None:
        self.server.sendall(kind + struct.pack("!i", len(body) + 4) + body)
        answers = []
        while b"Z" not in answers:
            answer, size = struct.unpack("!ci", self.stream.read(5))
            self.stream.read(size - 4)
            answers.append(answer)
        # A notice is the warning that the wait for a synchronous standby was cancelled.
        if b"E" in answers or b"N" in answers:
            raise OSError("the server refused the request")

    def log_in(self) -> None:
        self.request(b"", struct.pack("!i", 196608) + b"user\0postgres\0database\0postgres\0\0")

    def write(self, number: int) -> bool:
        self.request(b"Q", f"INSERT INTO numbers VALUES ({number})\0".encode())
        return True


class Mariadb(Connection):
    port = 3306

    def read(self) -> bytes:
        return self.stream.read(struct.unpack("<I", self.stream.read(4))[0] & 0xFFFFFF)

    def request(self, sequence: int, body: bytes) -> None:
        self.server.sendall(struct.pack("<I", len(body) | sequence << 24) + body)
        if not self.read().startswith(b"\0"):
            raise OSError("the server refused the request")

    def log_in(self) -> None:
        self.read()
        protocol_41, secure_connection = 0x200, 0x8000
        self.request(1, struct.pack("<IIB23x", protocol_41 | secure_connection, 1 << 20, 33) + b"writer\0\0")

    def write(self, number: int) -> bool:
        self.request(0, f"\x03INSERT INTO app.numbers VALUES ({number})".encode())
        return True


class Redis(Connection):
    port = 6379
    replicas = 0

    def request(self, command: str) -> int:
        self.server.sendall(f"{command}\r\n".encode())
        answer = self.stream.readline()
        if not answer.startswith(b":"):
            raise OSError("the server refused the request")
        return int(answer[1:])

    def write(self, number: int) -> bool:
        # Replication is asynchronous, and any replica may be promoted.
        self.request(f"SADD numbers {number}")
        return self.request(f"WAIT {self.replicas} 200") == self.replicas


def write_rows(protocol: type[Connection], address: str) -> None:
    number = 0
    while True:
        try:
            with socket.create_connection((address, protocol.port), 0.5) as server:
                server.settimeout(3)
                connection = protocol(server)
                connection.log_in()
                while True:
                    number += 1
                    print(number, int(connection.write(number)), flush=True)
                    time.sleep(0.05)
        except (OSError, struct.error):
            time.sleep(0.2)


if __name__ == "__main__":
    Redis.replicas = int(sys.argv[3])
    write_rows({"postgresql": Postgresql, "mariadb": Mariadb, "redis": Redis}[sys.argv[1]], sys.argv[2])
