"""Sends requests to the metrics port of lab nodes, from the network of the lab's client."""
import contextlib
import ctypes
import http.client
import json
import re
import ssl
import subprocess
from collections.abc import Iterator

from labkit import RELEVO, Lab, wait_until

CLONE_NEWNET = 0x40000000
PORT = 9664
EXPORTER = "/usr/bin/ha_cluster_exporter"
EXPORTER_PORT = 9665


@contextlib.contextmanager
def client_network(lab: Lab) -> Iterator[None]:
    """Moves this thread, and the threads and processes that it starts, into the client's network namespace."""
    def enter(descriptor: int) -> None:
        if ctypes.CDLL(None, use_errno=True).setns(descriptor, CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "cannot change the network namespace")
    with open("/proc/thread-self/ns/net") as own, open(f"/run/netns/{lab.name}-client") as client:
        enter(client.fileno())
        try:
            yield
        finally:
            enter(own.fileno())


@contextlib.contextmanager
def background(*command: str) -> Iterator[None]:
    """Runs a program for the duration of the block."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.terminate()


def background_on(lab: Lab, node: str, *command: str) -> contextlib.AbstractContextManager[None]:
    return background(RELEVO, "lab", "exec", "--name", lab.name, node, "--", *command)


def exporter_on(lab: Lab, node: str) -> contextlib.AbstractContextManager[None]:
    """Runs ha_cluster_exporter with Relevo's tools."""
    tools = {"crm-mon": "crm_mon", "cibadmin": "cibadmin", "corosync-cfgtoolpath": "corosync-cfgtool", "corosync-quorumtool": "corosync-quorumtool", "sbd": "sbd"}
    paths = " ".join(f"--{option}-path=$(command -v {tool})" for option, tool in tools.items())
    return background_on(lab, node, "sh", "-c", f"exec {EXPORTER} --web.listen-address=:{EXPORTER_PORT} --sbd-config-path=/etc/default/sbd {paths}")


def address_of(host: str) -> str:
    return "127.0.0.1" if host == "client" else f"172.31.0.{10 + int(host.removeprefix('nodo'))}"


def fetch(host: str, path: str, port: int = PORT, method: str = "GET", tls: ssl.SSLContext | None = None, token: str = "") -> tuple[int, str]:
    """Returns the status and the body. The status is 0 if there is no HTTP response."""
    address = address_of(host)
    connection = http.client.HTTPSConnection(address, port, timeout=60, context=tls) if tls else http.client.HTTPConnection(address, port, timeout=60)
    try:
        connection.request(method, path, headers={"Authorization": f"Bearer {token}"} if token else {})
        response = connection.getresponse()
        return response.status, response.read().decode()
    except (OSError, http.client.HTTPException) as error:
        return 0, str(error)
    finally:
        connection.close()


def scrape(node: str, port: int = PORT) -> dict[str, float]:
    """Returns the value of each series. The label `cluster` is removed."""
    status, text = fetch(node, "/metrics", port)
    text = re.sub(r'(?<=\{)cluster="[^"]+",?', "", text).replace("{}", "")
    samples = [line.rsplit(" ", 1) for line in text.splitlines() if status == 200 and not line.startswith("#")]
    values = {name: float(value) for name, value in samples}
    assert len(values) == len(samples), f"a series appears twice:\n{text}"
    return values


def wait_for_hosts(lab: Lab) -> None:
    """Waits until the first node can send requests to all nodes."""
    def reachable() -> int:
        status = json.loads(lab.sh("nodo1", "relevo", "metrics", "status", "--json", check=False) or '{"hosts": []}')
        return sum(host["state"] != "unknown" for host in status["hosts"])
    wait_until("the hosts trust each other", lambda: reachable() == lab.count, 60, 0.5)
