"""Runs the static pod under containerd and a kubelet on three lab hosts, with the commands of docs/guide/run.md.

usage: static_pod.py docker BUILD    the image gets the programs of that build directory

`make deps-kubelet` installs the kubelet. tests/system/containers/run unpacks containerd, and starts this test.
"""
import json
import re
import sys
import tempfile
from pathlib import Path

from image_hosts import API_SERVER, manual_block, write_files
from kubelet_hosts import ENVIRONMENT, KUBELET, ctr, running_container, start_containerd, start_kubelet
from labkit import Lab, expect, main, run, wait_until
from skips import SOURCE, need_program, skip
from systemd_lab import shell, write_file

MANIFEST = (SOURCE / "packaging/container/static-pod.yaml").read_text()
MANIFEST_PATH = "/etc/kubernetes/manifests/relevo.yaml"
SECOND = "172.31.0.101"


def make_image(build: Path, directory: Path) -> None:
    version = re.findall(r"image: localhost/relevo:(\S+)", MANIFEST)[0]
    run("env", f"DESTDIR={directory}", "cmake", "--install", str(build), "--prefix", "/usr", "--strip", timeout=600)
    run("python3", "-B", str(SOURCE / "packaging/dist/make_image.py"), str(directory / "usr"), "/", version,
        str(directory / f"relevo-{version}-image-amd64.tgz"), timeout=600)


def in_pod(lab: Lab, node: str, command: str) -> str:
    return ctr(lab, node, f"tasks exec --exec-id test {running_container(lab, node, 'relevo')[0]} sh -c '{command}'")


def expect_holder(lab: Lab, node: str, what: str) -> None:
    wait_until(what, lambda: list(lab.owners()) == [node], 120, 0.3)
    print(f"ok   {what}", flush=True)


def check_commands(lab: Lab) -> None:
    """The root file system is read-only, and has neither /tmp nor tar."""
    wait_until("doctor finds no failure in the pod", lambda: " 0 FAIL" in in_pod(lab, "nodo2", "relevo doctor || true"), 120, 1)
    in_pod(lab, "nodo2", "relevo report /var/lib/relevo-run/report")
    expect("nodo1" in shell(lab, "nodo2", "tar -xOf /var/lib/relevo-run/report.tar.bz2 ./report/status.txt"), "the pod writes a report")


def check_failovers(lab: Lab) -> None:
    expect_holder(lab, "nodo1", "the pod starts, and nodo1 holds the address")
    pods = json.loads(shell(lab, "nodo1", "curl --silent --noproxy '*' http://127.0.0.1:10255/pods"))
    expect(pods["items"][0]["status"]["qosClass"] == "Burstable", "the pod requests processor time")
    shell(lab, "nodo1", "systemctl stop api")
    expect_holder(lab, "nodo2", "a failed check moves the address")
    shell(lab, "nodo1", API_SERVER)
    expect_holder(lab, "nodo1", "the address returns when the check passes")
    wait_until("all pods run", lambda: in_pod(lab, "nodo1", "relevo crm_node --partition").count("nodo") == 3, 120, 1)
    check_commands(lab)
    for node in lab.nodes():
        shell(lab, node, f"echo '  - {SECOND}/16' >> /etc/relevo/run.yaml")
        in_pod(lab, node, "kill -HUP 1")
    wait_until("a reload adds an address", lambda: any(f" {SECOND}/" in shell(lab, node, "ip -o address") for node in lab.nodes()), 120, 0.5)
    crashed, pid = running_container(lab, "nodo1", "relevo")
    shell(lab, "nodo1", f"kill -KILL {pid}")
    wait_until("the kubelet restarts a crashed container", lambda: "is in effect" in shell(lab, "nodo1", "cat /var/log/pods/*/relevo/1.log", check=False), 120, 1)
    expect(running_container(lab, "nodo1", "relevo")[0] != crashed, "the pod has a new container")
    expect_holder(lab, "nodo1", "the address returns after the crash")
    shell(lab, "nodo1", f"rm {MANIFEST_PATH}")
    expect_holder(lab, "nodo2", "removing the manifest hands the address over")


def test() -> None:
    for program, package in (("openssl", "openssl"), ("/lib/systemd/systemd", "systemd"), ("busybox", "busybox-static")):
        need_program(program, package)
    if KUBELET is None:
        skip("the kubelet is missing. Run 'make deps-kubelet'")
    build = Path(sys.argv[2]).resolve()
    # A lab host has its own /tmp.
    with tempfile.TemporaryDirectory(dir=build) as directory:
        make_image(build, Path(directory))
        with Lab(nodes=3, bare=True, systemd=True) as lab:
            for node in lab.nodes():
                write_files(lab, node)
                start_containerd(lab, node)
                shell(lab, node, f"{API_SERVER}; {ENVIRONMENT}; cd {directory}\n{manual_block('sh', 'images import')}")
                write_file(lab, node, MANIFEST_PATH, MANIFEST)
                start_kubelet(lab, node)
            try:
                check_failovers(lab)
            except BaseException:
                print(shell(lab, "nodo1", "journalctl -q -n 30 -u kubelet -u engine; tail -n 30 /var/log/pods/*/relevo/*.log", check=False))
                raise


if __name__ == "__main__":
    main(test)
