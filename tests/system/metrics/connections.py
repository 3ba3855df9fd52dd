"""A health check is answered although idle clients hold all connections of the metrics port."""
import contextlib
import socket
import ssl
import time

from labkit import Lab, expect, main, run, wait_until
from metrics_client import PORT, address_of, client_network, fetch, wait_for_hosts

SOURCES = [f"172.31.1.{number}" for number in range(1, 5)]
CONNECTIONS_PER_ADDRESS = 64
# The server closes an idle connection after 10 s. An answer that waits for that comes too late.
ANSWER_SECONDS = 4


def check_full_port(sources: list[str], tls: ssl.SSLContext | None, what: str) -> None:
    wait_until("the port answers", lambda: fetch("nodo1", "/health/live", tls=tls)[0] == 200)
    with contextlib.ExitStack() as idle:
        for source in sources * CONNECTIONS_PER_ADDRESS:
            idle.enter_context(socket.create_connection((address_of("nodo1"), PORT), 10, (source, 0)))
        began = time.monotonic()
        statuses = [fetch("nodo1", path, tls=tls)[0] for path in ("/health/live", "/health/quorum")]
        expect(statuses == [200, 200] and time.monotonic() - began < ANSWER_SECONDS, f"health checks are answered while {what}: {statuses}")


def test() -> None:
    with Lab(nodes=1) as lab, client_network(lab):
        for source in SOURCES:
            run("ip", "address", "add", f"{source}/32", "dev", "lo")
        wait_for_hosts(lab)
        lab.sh("nodo1", "relevo", "metrics", "enable")
        check_full_port([""], None, "their own address has 64 idle connections")
        check_full_port(SOURCES, None, "256 connections are idle")
        lab.sh("nodo1", "relevo", "metrics", "enable", "--tls")
        tls = ssl.create_default_context(cadata=lab.sh("nodo1", "relevo", "host", "certificate"))
        tls.check_hostname = False
        check_full_port(SOURCES, tls, "256 connections have not begun their TLS handshake")


if __name__ == "__main__":
    main(test)
