"""HAProxy follows the promoted instance through 20 moves, with the configuration from the manual."""
import contextlib
import os
import re
import signal
import socket
import tempfile
import threading
import time
from pathlib import Path

from labkit import Lab, expect, main, wait_until
from metrics_client import PORT, address_of, background, background_on, client_network, fetch, wait_for_hosts
from skips import need_program

GUIDE = Path(__file__).resolve().parents[3] / "docs/guide/load-balancers.md"
SERVICE_PORT = 5432
PROMOTED = "resource/db/promoted"
# Like a database that refuses writes on a replica, this server fails each request unless its instance is promoted.
SERVER = f"""
import contextlib, pathlib, socket
server = socket.create_server(("", {SERVICE_PORT}))
while True:
    with contextlib.suppress(OSError), server.accept()[0] as client:
        client.recv(4096)
        promoted = "master" in pathlib.Path("/run/db.state").read_text()
        client.sendall(b"HTTP/1.0 %d X\\r\\n\\r\\n" % (200 if promoted else 500))
"""


def health(node: str, check: str) -> int:
    return fetch(node, f"/health/{check}")[0]


def expect_health(node: str, check: str, status: int) -> None:
    wait_until(f"{check} gives {status} on {node}", lambda: health(node, check) == status)
    print(f"ok   {check} gives {status} on {node}")


def promote_on(lab: Lab, node: str) -> None:
    lab.sh("nodo1", "cibadmin", "--replace", "--scope", "constraints", "--xml-text",
           f'<constraints><rsc_location id="primary" rsc="db-clone" role="Promoted" node="{node}.example.com" score="INFINITY"/></constraints>')


def check_endpoints(lab: Lab) -> None:
    for check in (PROMOTED, "live", "quorum", "node", "resource/db", "resource/db-clone/promoted"):
        expect_health("nodo1", check, 200)
    for check, status in (("resource/db/unpromoted", 200), (PROMOTED, 503), ("resource/missing", 404), ("resource/db/other", 404)):
        expect_health("nodo2", check, status)
    answers = [fetch("nodo1", "/health/live", method=method) for method in ("GET", "HEAD", "OPTIONS", "POST")]
    expect(answers == [(200, "ok\n"), (200, ""), (200, "ok\n"), (405, "unsupported\n")], "GET, HEAD and OPTIONS are accepted")
    output = lab.sh("nodo2", "sh", "-c", "for check in db 'db --promoted' missing; do relevo health $check; echo $?; done")
    expect(output.split() == ["ok", "0", "unavailable", "1", "unknown", "2"], "relevo health exits with 0, 1 or 2")


def check_simple_clients() -> None:
    for request in ("GET /health/node HTTP/1.1\r\nHost: a\r\n\r\n", "GET /health/node HTTP/1.0\n\n", "GET /health/node\r\n",
                    "GET http://nodo1:1/health/node?a HTTP/1.0\r\n\r\n", "GET /health/resource/%64b HTTP/1.0\r\n\r\n"):
        with socket.create_connection((address_of("nodo1"), PORT), timeout=10) as client:
            client.sendall(request.encode())
            client.shutdown(socket.SHUT_WR)
            expect(client.makefile("rb").read().startswith(b"HTTP/1.1 200"), f"{request!r} is answered after the client has closed its side")


def move(lab: Lab, old: str, new: str) -> None:
    promote_on(lab, new)
    wait_until(f"{new} passes the check", lambda: health(new, PROMOTED) == 200, every=0.01)
    assert health(old, PROMOTED) == 503, "two nodes pass the check"
    assert fetch(new, "/", SERVICE_PORT)[0] == 200, "the check passes before the promotion has succeeded"


def check_moves(lab: Lab) -> None:
    statuses: list[int] = []
    done = threading.Event()

    def send_requests() -> None:
        while not done.wait(0.01):
            statuses.append(fetch("client", "/", SERVICE_PORT)[0])
    client = threading.Thread(target=send_requests)
    client.start()
    try:
        for old, new in [("nodo1", "nodo2"), ("nodo2", "nodo1")] * 10:
            move(lab, old, new)
            wanted = len(statuses) + 5
            wait_until(f"requests reach {new}", lambda: len(statuses) >= wanted)
    finally:
        done.set()
        client.join()
    expect(set(statuses) == {200}, f"{statuses.count(200)} of {len(statuses)} requests succeed during 20 moves")


def check_hung_daemons(lab: Lab) -> None:
    for program in ("relevo-resmgrd", "relevo-membershipd"):
        expect_health("nodo3", "resource/db", 200)
        daemon = lab.pid_of("nodo3", program)
        os.kill(daemon, signal.SIGSTOP)
        stopped = time.monotonic()
        try:
            time.sleep(0.25)  # the last answer of the membership daemon is valid for 0.2 s
            status = health("nodo3", "resource/db")
            expect(status == 503, f"the check fails {time.monotonic() - stopped:.2f} s after {program} was suspended")
        finally:
            os.kill(daemon, signal.SIGCONT)


def check_quorum_loss_ends_drain(lab: Lab) -> None:
    lab.sh("nodo1", "sh", "-ec", "pcs property set cluster-delay=1h; pcs resource meta db relevo-drain=10min; crm_resource --wait")
    lab.sh("nodo1", "pcs", "node", "standby")
    expect_health("nodo1", PROMOTED, 503)
    expect_health("nodo1", "node", 503)
    expect(fetch("nodo1", "/", SERVICE_PORT)[0] == 200, "the instance is still promoted during the drain")
    lab.lab("partition", "1:2,3")
    wait_until("the loss of quorum ends the drain", lambda: not lab.sh("nodo1", "cat", "/run/db.state", check=False))
    expect_health("nodo1", "quorum", 503)
    expect_health("nodo1", "live", 200)


def test() -> None:
    need_program("haproxy", "haproxy")
    need_program("/usr/lib/ocf/resource.d/heartbeat/Stateful", "resource-agents")
    with Lab(nodes=3) as lab, client_network(lab), tempfile.NamedTemporaryFile("w") as config, contextlib.ExitStack() as programs:
        for node in lab.nodes():
            programs.enter_context(background_on(lab, node, "python3", "-c", SERVER))
        lab.sh("nodo1", "sh", "-ec", "pcs property set stonith-enabled=false; pcs resource create db ocf:heartbeat:Stateful state=/run/db.state promotable")
        lab.sh("nodo1", "pcs", "resource", "meta", "db", "relevo-drain=1s")
        promote_on(lab, "nodo1")
        wait_for_hosts(lab)
        lab.sh("nodo1", "relevo", "metrics", "enable")
        check_endpoints(lab)
        check_simple_clients()
        # Shorter intervals keep the test short.
        example = re.findall(r"```haproxy\n(.*?)```", GUIDE.read_text(), re.DOTALL)[0]
        config.write(example.replace("inter 500ms", "inter 100ms").replace("connect 1s", "connect 100ms").replace("retries 30", "retries 300"))
        config.flush()
        with background("haproxy", "-db", "-f", config.name):
            wait_until("HAProxy has found the primary", lambda: all(fetch("client", "/", SERVICE_PORT)[0] == 200 for _ in range(6)))
            check_moves(lab)
        check_hung_daemons(lab)
        expect_health("nodo3", "resource/db", 200)
        check_quorum_loss_ends_drain(lab)


if __name__ == "__main__":
    main(test)
