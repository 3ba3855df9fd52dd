"""Prints the milliseconds from the last answer of the old holder until the new one has answered for every address.

usage: sweep.py ADDRESS...

It runs on the lab's client, and sends ARP requests itself, because the kernel's neighbor table holds only 1,024 entries.
"""
import ctypes
import select
import socket
import struct
import sys
import time

ARP = 0x0806
CLIENT = socket.inet_aton("172.31.0.1")


def open_socket() -> socket.socket:
    """The filter passes only packets that are addressed to this host, so an announcement does not count as an answer."""
    link = socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ARP))
    link.bind(("eth0", ARP))
    load_packet_type, jump_if_equal, accept, attach_filter = (0x20, 0, 0, 0xFFFFF004), 0x15, 0x06, 26
    steps = [load_packet_type, (jump_if_equal, 0, 1, socket.PACKET_HOST), (accept, 0, 0, 64), (accept, 0, 0, 0)]
    program = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
    link.setsockopt(socket.SOL_SOCKET, attach_filter, struct.pack("HP", len(steps), ctypes.addressof(program)))
    return link


def main() -> None:
    link = open_socket()
    request = struct.pack("!HHBBH6s4s6x", 1, 0x0800, 6, 4, 1, link.getsockname()[4], CLIENT)
    old_holder, last_answer = b"", time.monotonic()
    for address in map(socket.inet_aton, sys.argv[1:]):
        while True:
            link.sendto(request + address, ("eth0", ARP, 0, 0, b"\xff" * 6))
            reply = b""
            while reply[14:18] != address and select.select([link], [], [], 0.005)[0]:
                reply = link.recv(64)
            if reply[14:18] != address:
                continue
            old_holder = old_holder or reply[8:14]
            if reply[8:14] != old_holder:
                break
            last_answer = time.monotonic()
            time.sleep(0.005)
    print((time.monotonic() - last_answer) * 1000)


if __name__ == "__main__":
    main()
