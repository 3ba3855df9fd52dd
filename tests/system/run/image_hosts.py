"""Starts the container image on lab hosts as docs/guide/run.md does, and times a takeover."""
import re
import secrets
import textwrap
import time
from collections.abc import Callable
from pathlib import Path

from containers import DOCKER_DAEMON, PROGRAM
from labkit import VIP, Lab, Ownership, wait_until
from skips import SOURCE
from systemd_lab import shell, write_file

KEY = secrets.token_hex(64)
API_SERVER = """openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=api -keyout /etc/api.pem -out /etc/api.pem
    systemd-run --unit api openssl s_server -quiet -www -accept 127.0.0.1:6443 -cert /etc/api.pem"""


def manual_block(language: str, text: str) -> str:
    """Returns the first code block of the manual page that contains the text."""
    blocks: list[str] = re.findall(rf"```{language}\n(.*?) *```", (SOURCE / "docs/guide/run.md").read_text(), re.DOTALL)
    return textwrap.dedent(next(block for block in blocks if text in block))


def write_files(lab: Lab, node: str) -> None:
    text = manual_block("yaml", "6443").replace("192.168.1.20/24", f"{VIP}/16")
    write_file(lab, node, "/etc/relevo/run.yaml", text.replace("192.168.1.", "172.31.0.").replace("node1", "nodo1").replace("node2", "nodo2").replace("node3", "nodo3"))
    write_file(lab, node, "/etc/relevo/authkey", KEY, "600")


def start_container(lab: Lab, node: str, directory: Path) -> None:
    write_files(lab, node)
    shell(lab, node, "rm -f /etc/systemd/system/docker.service")
    write_file(lab, node, "/etc/systemd/system/docker.service", DOCKER_DAEMON)
    commands = manual_block("sh", "docker load").replace("docker ", f"{PROGRAM} ")
    shell(lab, node, f"{API_SERVER}; systemctl start dbus; systemctl daemon-reload; systemctl start docker; cd {directory}\n{commands}")


def time_takeover(lab: Lab, relevo: str, cause: Callable[[], object], delay: float = 0) -> tuple[float, float]:
    """Returns the seconds from a fault of nodo1 until nodo2 has the address, and those with two holders. `relevo` runs that command."""
    wait_until("all checks have a result",
               lambda: shell(lab, "nodo2", f"{relevo} cibadmin --query", check=False).count(f'name="vip-address-{VIP}"') == 3, 90, 0.5)
    lab.wait_owner("nodo1")
    time.sleep(4 + delay)  # a node that has just started does not count as healthy yet
    with Ownership(lab) as address:
        began = time.monotonic()
        cause()
        lab.wait_owner("nodo2")
        time.sleep(0.2)
        return next(at for at, node, gained in address.events if node == "nodo2" and gained) - began, address.longest_overlap()
