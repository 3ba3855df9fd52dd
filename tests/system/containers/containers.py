"""Real Podman and Docker run a local image as a service, with the units of docs/guide/containers.md.

usage: containers.py podman|docker

RELEVO_PODMAN_PREFIX and RELEVO_DOCKER_PREFIX select an installation other than /usr. Podman must have Quadlet.
Each engine runs inside a lab host, and contacts no registry.
"""
import os
import re
import sys
import textwrap

from labkit import VIP, Lab, expect, main, wait_until
from skips import SOURCE, need_program
from systemd_lab import shell, wait_idle, write_file

ENGINE = sys.argv[1]
PREFIX = os.environ.get(f"RELEVO_{ENGINE.upper()}_PREFIX", "/usr")
PROGRAM = f"{PREFIX}/bin/docker -H unix:///run/docker.sock" if ENGINE == "docker" else "/etc/containers/podman"
QUADLET = f"{PREFIX}/libexec/podman/quadlet"
IMAGE = "localhost/web:1"
ADD = f"relevo service add web --vip {VIP} --check 'http /'"
# The /var of a lab host is an overlay, which cannot hold another one. Both engines therefore use the vfs driver.
# Its /proc/sys is read-only, so the engines cannot set up a bridge network.
# It also lacks some of the default capabilities of a container, so the container gets only the one that it needs.
DOCKER_DAEMON = f"""[Service]
Type=notify
Environment=PATH={PREFIX}/bin:{PREFIX}/sbin:/usr/sbin:/usr/bin
ExecStart={PREFIX}/sbin/dockerd --storage-driver vfs --bridge none --ip-forward=false --iptables=false -H unix:///run/docker.sock
Delegate=yes
[Install]
WantedBy=multi-user.target
"""
# Podman in another prefix does not read /etc by default.
PODMAN_WRAPPER = f"""#!/bin/sh
export CONTAINERS_CONF=/etc/containers/containers.conf CONTAINERS_STORAGE_CONF=/etc/containers/storage.conf
exec {PREFIX}/bin/podman "$@"
"""
PODMAN_STORAGE = '[storage]\ndriver="vfs"\nrunroot="/run/containers/storage"\ngraphroot="/var/lib/containers/storage"\n'
PODMAN_SETTINGS = f"""[containers]
default_capabilities=["NET_BIND_SERVICE"]
default_ulimits=[]
pids_limit=0
[network]
network_config_dir="/etc/containers/networks"
[engine]
pull_policy="never"
runtime="{PREFIX}/bin/runc"
conmon_path=["{PREFIX}/bin/conmon"]
helper_binaries_dir=["{PREFIX}/lib/podman", "{PREFIX}/libexec/podman"]
"""


def install_unit(lab: Lab, node: str) -> None:
    blocks = re.findall(r"```ini\n(.*?) *```", (SOURCE / "docs/guide/containers.md").read_text(), re.DOTALL)
    quadlet, docker = (textwrap.dedent(block) + "[Install]\nWantedBy=multi-user.target\n" for block in blocks)
    if ENGINE == "podman":
        shell(lab, node, f"mkdir -p /etc/containers; cd /etc/containers; test -e policy.json || cp {PREFIX}/etc/containers/policy.json .")
        write_file(lab, node, PROGRAM, PODMAN_WRAPPER, "755")
        write_file(lab, node, "/etc/containers/storage.conf", PODMAN_STORAGE)
        write_file(lab, node, "/etc/containers/containers.conf", PODMAN_SETTINGS)
        write_file(lab, node, "/etc/containers/systemd/web.container", quadlet)
        write_file(lab, node, "/etc/systemd/system-generators/podman-system-generator",
                   f'#!/bin/sh\nPODMAN={PROGRAM} exec {QUADLET} "$@"\n', "755")
        shell(lab, node, "systemctl start dbus; systemctl daemon-reload")
    else:
        docker = docker.replace(" run ", " run --pull never --cap-drop ALL --cap-add NET_BIND_SERVICE ")
        shell(lab, node, "rm -f /etc/systemd/system/docker.service")
        write_file(lab, node, "/etc/systemd/system/docker.service", DOCKER_DAEMON)
        write_file(lab, node, "/etc/systemd/system/web.service", docker.replace("/usr/bin/docker", PROGRAM))
        shell(lab, node, "systemctl start dbus; systemctl daemon-reload; systemctl enable --now docker; systemctl enable web")


def build_image(lab: Lab, node: str) -> None:
    write_file(lab, node, "/tmp/image/start", "#!/busybox sh\ntrap 'exit 0' TERM\n/busybox httpd -f -p 80 &\nwait $!\n", "755")
    shell(lab, node, f"""cd /tmp/image; cp /bin/busybox .; echo built on {node} > index.html; tar cf ../root.tar .
        {PROGRAM} import --change 'CMD ["/start"]' ../root.tar {IMAGE}""")


def copy_image(lab: Lab) -> None:
    shell(lab, "nodo1", f"{PROGRAM} save -o /tmp/image/saved {IMAGE}; systemd-run --unit images busybox httpd -f -p 8000 -h /tmp/image")
    shell(lab, "nodo2", f"curl -sf --retry 9 --retry-connrefused http://172.31.0.11:8000/saved | {PROGRAM} load")
    shell(lab, "nodo1", "systemctl stop images")


def containers(lab: Lab) -> list[tuple[str, str]]:
    """Returns the node and the ID of each running container."""
    return [(node, one) for node in lab.nodes() for one in lab.sh(node, *PROGRAM.split(), "ps", "-q").split()]


def wait_one_copy(lab: Lab, event: str, previous: str = "") -> tuple[str, str]:
    wait_until(f"a new container answers after {event}", lambda: any(one != previous for _, one in containers(lab)) and
               shell(lab, "client", f"curl -sf -m 1 http://{VIP}/", check=False) == "built on nodo1", 120, 1)
    wait_idle(lab, "nodo1")
    running = containers(lab)
    expect(len(running) == 1, f"one container runs after {event}: {running}")
    return running[0]


def test() -> None:
    need_program(*((QUADLET, "podman") if ENGINE == "podman" else (f"{PREFIX}/sbin/dockerd", "docker.io")))
    for program, package in (("busybox", "busybox-static"), ("curl", "curl"), ("/lib/systemd/systemd", "systemd")):
        need_program(program, package)
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            install_unit(lab, node)
        build_image(lab, "nodo1")
        shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        wait_idle(lab, "nodo1")
        expect(f"{IMAGE} is missing" in shell(lab, "nodo1", f"! {ADD}"), "a missing image is refused")
        build_image(lab, "nodo2")
        expect(f"{IMAGE} has the ID" in shell(lab, "nodo1", f"! {ADD}"), "a different image is refused")
        copy_image(lab)
        print(shell(lab, "nodo1", ADD))
        active, container = wait_one_copy(lab, "the addition")
        shell(lab, "nodo1", "relevo doctor --only takeover")

        shell(lab, active, f"{PROGRAM} kill {container}")
        standby, container = wait_one_copy(lab, "a crash", container)
        shell(lab, "nodo1", "relevo resource cleanup")
        wait_idle(lab, "nodo1")
        shell(lab, "nodo1", "relevo service move web")
        active, container = wait_one_copy(lab, "a move", container)
        expect(active != standby, "the container has moved")

        lab.lab("power-off", standby)
        lab.lab("power-on", standby)
        wait_until("the standby rejoins", lambda: "2 of 2" in shell(lab, standby, "relevo cluster status", check=False), 120, 1)
        shell(lab, standby, "systemctl is-system-running --wait || true; systemctl start web")
        started = shell(lab, standby, "systemctl show --value -p ExecMainStartTimestampMonotonic web")
        expect(started == "0" and containers(lab) == [(active, container)], "neither a boot nor systemctl starts a second container")

        shell(lab, standby, f"{PROGRAM} rmi {IMAGE}")
        expect(f"{IMAGE} is missing" in shell(lab, active, "! relevo doctor --only takeover.files"), "the doctor reports a missing image")


if __name__ == "__main__":
    main(test)
