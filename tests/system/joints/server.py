"""The program of the test's units. It answers each request with its host, its invocation and its package version.

usage: server.py PORT VERSION
"""
import contextlib
import os
import socket
import sys

ANSWER = f"HTTP/1.0 200 OK\r\n\r\n{socket.gethostname().split('.')[0]} {os.environ['INVOCATION_ID']} {sys.argv[2]}\n"

with socket.create_server(("", int(sys.argv[1]))) as listener:
    while True:
        with listener.accept()[0] as connection, contextlib.suppress(OSError):
            connection.settimeout(1)
            connection.recv(4096)
            connection.sendall(ANSWER.encode())
