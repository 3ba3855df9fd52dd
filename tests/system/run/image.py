"""Runs the container image under Docker on three lab hosts, with the command of docs/guide/run.md and with the Compose file.

usage: image.py docker DIRECTORY    the directory has the image for amd64
"""
import sys
from collections.abc import Callable
from pathlib import Path

from containers import PROGRAM
from image_hosts import API_SERVER, start_container, time_takeover
from labkit import Lab, expect, main, wait_until
from skips import SOURCE, need_program
from systemd_lab import shell

COMPOSE = f"docker-compose -H unix:///run/docker.sock --file {SOURCE}/packaging/container/compose.yaml"


def measure(lab: Lab, fault: str, cause: Callable[[], object], longest_overlap: float) -> None:
    takeover, overlap = time_takeover(lab, f"{PROGRAM} exec relevo relevo", cause)
    print(f"     {fault}: the takeover took {takeover:.2f} s, and the overlap {overlap:.2f} s")
    expect(overlap <= longest_overlap, f"the address moves after {fault}")


def check_restart_after_reload(lab: Lab) -> None:
    lab.wait_owner("nodo1")
    inspect = f"{PROGRAM} inspect relevo --format"
    shell(lab, "nodo1", f"{PROGRAM} kill --signal HUP relevo; kill -KILL $({inspect} '{{{{.State.Pid}}}}')")
    wait_until("Docker restarts a container that crashes after a reload",
               lambda: shell(lab, "nodo1", inspect + " '{{.RestartCount}} {{.State.Status}}'") == "1 running", 30, 0.5)


def test() -> None:
    for program, package in (("openssl", "openssl"), ("/lib/systemd/systemd", "systemd"), ("docker-compose", "docker-compose")):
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
        check_restart_after_reload(lab)
        measure(lab, "the removal of the container", lambda: shell(lab, "nodo1", f"{PROGRAM} stop relevo; {PROGRAM} rm relevo"), 0)
        shell(lab, "nodo1", f"{COMPOSE} up --detach")
        measure(lab, "a stop by Compose", lambda: shell(lab, "nodo1", f"{COMPOSE} down"), 0)
        shell(lab, "nodo1", f"{COMPOSE} up --detach")
        expect("relevo_" in shell(lab, "nodo2", "curl --silent --noproxy '*' http://127.0.0.1:9664/metrics"), "the container serves metrics")
        measure(lab, "a power loss", lambda: lab.lab("power-off", "nodo1"), 0)


if __name__ == "__main__":
    main(test)
