"""Runs the container image under Docker on three lab hosts, with the file and the command of docs/guide/run.md.

usage: image.py docker DIRECTORY    the directory has the image for amd64
"""
import re
import secrets
import sys
import textwrap
import time
from collections.abc import Callable
from pathlib import Path

from containers import DOCKER_DAEMON, PROGRAM
from labkit import VIP, Lab, Ownership, expect, main, wait_until
from skips import SOURCE, need_program
from systemd_lab import shell, write_file

KEY = secrets.token_hex(64)
API_SERVER = """openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=api -keyout /etc/api.pem -out /etc/api.pem
    systemd-run --unit api openssl s_server -quiet -www -accept 127.0.0.1:6443 -cert /etc/api.pem"""


def start_container(lab: Lab, node: str, directory: Path) -> None:
    page = (SOURCE / "docs/guide/run.md").read_text()
    text = textwrap.dedent(re.findall(r"```yaml\n(.*?) *```", page, re.DOTALL)[0]).replace("192.168.1.20/24", f"{VIP}/16")
    write_file(lab, node, "/etc/relevo/run.yaml", text.replace("192.168.1.", "172.31.0.").replace("node1", "nodo1").replace("node2", "nodo2").replace("node3", "nodo3"))
    write_file(lab, node, "/etc/relevo/authkey", KEY, "600")
    shell(lab, node, "rm -f /etc/systemd/system/docker.service")
    write_file(lab, node, "/etc/systemd/system/docker.service", DOCKER_DAEMON)
    commands = re.findall(r"```sh\n(.*?)```", page, re.DOTALL)[0].replace("docker ", f"{PROGRAM} ")
    shell(lab, node, f"{API_SERVER}; systemctl start dbus; systemctl daemon-reload; systemctl start docker; cd {directory}\n{commands}")


def wait_until_ready(lab: Lab) -> None:
    query = f"{PROGRAM} exec relevo relevo cibadmin --query"
    wait_until("all checks have a result", lambda: shell(lab, "nodo2", query, check=False).count(f'name="vip-address-{VIP}"') == 3, 90, 0.5)
    lab.wait_owner("nodo1")


def measure(lab: Lab, fault: str, cause: Callable[[], object], longest_overlap: float) -> None:
    wait_until_ready(lab)
    time.sleep(4)  # a node that has just started does not count as healthy yet
    with Ownership(lab) as address:
        began = time.monotonic()
        cause()
        lab.wait_owner("nodo2")
        time.sleep(0.2)
        taken = next(at for at, node, gained in address.events if node == "nodo2" and gained)
        overlap = address.longest_overlap()
    print(f"     {fault}: the takeover took {taken - began:.2f} s, and the overlap {overlap:.2f} s")
    expect(overlap <= longest_overlap, f"the address moves after {fault}")


def test() -> None:
    for program, package in (("openssl", "openssl"), ("/lib/systemd/systemd", "systemd")):
        need_program(program, package)
    with Lab(nodes=3, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            start_container(lab, node, Path(sys.argv[2]).resolve())
        measure(lab, "a failed HTTPS check", lambda: shell(lab, "nodo1", "systemctl stop api"), 0)
        shell(lab, "nodo1", API_SERVER)
        # The kernel checks the lifetimes of addresses only once a second.
        for fault, verb, overlap in (("a kill", "kill", 4), ("a stop", "stop", 0)):
            measure(lab, fault, lambda: shell(lab, "nodo1", f"{PROGRAM} {verb} relevo"), overlap)
            shell(lab, "nodo1", f"{PROGRAM} start relevo")
        wait_until_ready(lab)
        expect("relevo_" in shell(lab, "nodo2", "curl --silent --noproxy '*' http://127.0.0.1:9664/metrics"), "the container serves metrics")
        print(shell(lab, "nodo1", f"{PROGRAM} stats --no-stream; {PROGRAM} images"))
        measure(lab, "a power loss", lambda: lab.lab("power-off", "nodo1"), 0)


if __name__ == "__main__":
    main(test)
