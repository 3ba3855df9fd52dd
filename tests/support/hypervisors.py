"""Simulated hypervisors and a Redfish BMC for Debian's unmodified fence agents. They run on the client host of a lab.

Like real ones, they answer slowly, need a moment to power a machine off, and also control machines outside the cluster.
"""
import base64
import contextlib
import http.server
import json
import re
import ssl
import subprocess
import tempfile
import threading
import time
import urllib.parse
from collections.abc import Iterator
from dataclasses import dataclass

from fence_devices import CLIENT_ADDRESS, listen_on_client
from labkit import RELEVO, Lab, run, wait_until

PASSWORD = "lab only: 100% secret"
READ_ONLY_USER = "viewer"
ANSWER_SECONDS, POWER_OFF_SECONDS = 0.1, 1.0
# The hosts see the firmware of this machine. This replaces /sys/class with a directory that has other DMI names.
SET_FIRMWARE = """mkdir -p /run/class; mount --bind /sys/class /run/class; mount -t tmpfs none /sys/class
mkdir -p /sys/class/dmi/id /sys/class/net; mount --bind /run/class/net /sys/class/net
cd /sys/class/dmi/id; echo "$1" > sys_vendor; echo "$2" > bios_vendor; echo "$3" > product_uuid"""


@dataclass
class Machine:
    number: int
    name: str
    node: str = ""  # empty for a machine outside the cluster
    is_on: bool = True
    power_offs: int = 0

    @property
    def uuid(self) -> str:
        return f"00000000-0000-4000-8000-{self.number:012}"


class Hypervisor:
    """Serves the APIs of Proxmox VE, vCenter and Redfish over TLS, and the backend of a replacement for virsh."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.machines = [Machine(101 + i, node, node) for i, node in enumerate(lab.nodes())] + [Machine(200, "mail")]
        self.can_power_on = True
        self.has_numeric_ids = True  # fence_pve 4.12 can list the machines only if Proxmox sends their IDs as strings
        self.redfish_systems = 1  # how many systems each BMC lists
        self._lock = threading.Lock()
        self._cleanup = contextlib.ExitStack()

    def __enter__(self) -> "Hypervisor":
        with contextlib.ExitStack() as stack:
            folder = stack.enter_context(tempfile.TemporaryDirectory())
            run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=hypervisor",
                "-keyout", f"{folder}/key", "-out", f"{folder}/certificate")
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(f"{folder}/certificate", f"{folder}/key")
            for port in (443, 8006, 8080):
                stack.enter_context(self._server(port, None if port == 8080 else tls))
            self._cleanup = stack.pop_all()
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def machine(self, key: str) -> Machine:
        return next(one for one in self.machines if key in (str(one.number), one.name, one.uuid))

    def set_firmware(self, vendor: str, bios: str = "") -> None:
        """Makes the nodes look like guests of a hypervisor, until they reboot."""
        for node in self.lab.nodes():
            self.lab.sh(node, "sh", "-ec", SET_FIRMWARE, "-", vendor, bios, self.machine(node).uuid)

    def switch(self, machine: Machine, on: bool) -> None:
        """The machine is reported off only after its host has stopped."""
        with self._lock:
            if on == machine.is_on or (on and not self.can_power_on):
                return
            if not on:
                time.sleep(POWER_OFF_SECONDS)
                machine.power_offs += 1
            if machine.node:
                self.lab.lab("power-on" if on else "power-off", machine.node)
            machine.is_on = on

    @contextlib.contextmanager
    def ssh_server(self) -> Iterator[str]:
        """Runs OpenSSH on the client host, with a replacement for virsh. Returns the path of the key on the nodes."""
        folder, key = "/etc/hypervisor", "/etc/fence.key"
        self.lab.sh("client", "sh", "-ec", f"""mkdir -p {folder} /run/sshd; cd {folder}
            for name in host user; do ssh-keygen -q -t ed25519 -N '' -f $name; done
            printf '#!/bin/sh\\nexec curl -s "http://{CLIENT_ADDRESS}:8080/virsh/$1/$2"\\n' > virsh; chmod +x virsh
            printf '%s\\n' 'HostKey {folder}/host' 'AuthorizedKeysFile {folder}/user.pub' 'StrictModes no' 'UsePAM no' \\
              'SetEnv PATH={folder}:/usr/bin:/bin' 'PidFile none' 'ListenAddress {CLIENT_ADDRESS}' > config
            sed -i 's/^root:[^:]*/root:*/' /etc/shadow""")
        private = self.lab.sh("client", "cat", f"{folder}/user")
        for node in self.lab.nodes():
            self.lab.sh(node, "sh", "-ec", f'umask 077; printf %s "$1" > {key}', "-", private)
        server = subprocess.Popen([RELEVO, "lab", "exec", "--name", self.lab.name, "client", "--", "/usr/sbin/sshd", "-D",
                                   "-f", f"{folder}/config"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            wait_until("sshd listens", lambda: ":22 " in self.lab.sh("client", "ss", "-ltn"))
            yield key
        finally:
            server.terminate()
            server.wait()

    @contextlib.contextmanager
    def _server(self, port: int, tls: ssl.SSLContext | None) -> Iterator[None]:
        hypervisor = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def answer(self) -> None:
                body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
                time.sleep(ANSWER_SECONDS)
                status, value = hypervisor._answer(self.command, self.path, dict(self.headers), body)
                data = (value if isinstance(value, str) else json.dumps(value)).encode()
                self.send_response(status)
                self.send_header("Content-Length", str(len(data)))
                self.end_headers()
                self.wfile.write(data)

            do_GET = do_POST = do_DELETE = answer

            def log_message(self, format: str, *args: object) -> None:
                pass

        server = http.server.ThreadingHTTPServer((CLIENT_ADDRESS, port), Handler, bind_and_activate=False)
        server.socket.close()
        listener = listen_on_client(self.lab, "0.0.0.0", port)
        server.socket = tls.wrap_socket(listener, server_side=True) if tls else listener
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()
            server.socket.close()

    def _answer(self, method: str, target: str, headers: dict[str, str], body: str) -> tuple[int, object]:
        path = urllib.parse.unquote(target)
        user, _, password = base64.b64decode(headers.get("Authorization", "Basic ").split(" ")[1]).decode().partition(":")
        if path.startswith("/virsh/"):
            return 200, self._virsh(*path.split("/")[2:4])
        if path.startswith("/api2/json/"):
            return self._proxmox(path.removeprefix("/api2/json/"), headers.get("Cookie", ""), body)
        if path.startswith("/rest/"):
            user = user if password == PASSWORD else ""
            return self._vcenter(method, path.removeprefix("/rest/"), headers.get("vmware-api-session-id", user))
        # Each BMC has its own address, whose last digit is the number of the node.
        machine = self.machines[int(headers["Host"].split(":")[0][-1]) - 1]
        return self._redfish(machine, path, body) if password == PASSWORD else (401, {})

    def _virsh(self, command: str, name: str) -> str:
        def state(machine: Machine) -> str:
            return "running" if machine.is_on else "shut off"
        if command == "list":
            return " Id   Name   State\n-------------------\n" + "".join(
                f" {one.number}   {one.name}   {state(one)}\n" for one in self.machines)
        try:
            machine = self.machine(name)
        except StopIteration:
            return f"error: failed to get domain '{name}'\n"
        if command != "domstate":
            self.switch(machine, command == "start")
        return state(machine) + "\n"

    def _proxmox(self, path: str, cookie: str, body: str) -> tuple[int, object]:
        if path == "access/ticket":
            if urllib.parse.parse_qs(body).get("password") != [PASSWORD]:
                return 401, {"data": None}
            return 200, {"data": {"ticket": "valid", "CSRFPreventionToken": "token"}}
        if "PVEAuthCookie=valid" not in cookie:
            return 401, {"data": None}
        if path == "nodes":
            return 200, {"data": [{"node": "pve1"}, {"node": "pve2"}]}
        # The machines are spread over two servers, so the agent must search for them.
        _, server, _, *rest = path.split("/")
        local = {str(one.number): one for one in self.machines if server == f"pve{one.number % 2 + 1}"}
        states = {key: {"vmid": one.number if self.has_numeric_ids else key, "name": one.name,
                        "status": "running" if one.is_on else "stopped"}
                  for key, one in local.items()}
        if not rest:
            return 200, {"data": list(states.values())}
        if rest[0] not in local:
            return 500, {"data": None}
        if rest[2] == "current":
            return 200, {"data": states[rest[0]]}
        threading.Thread(target=self.switch, args=(local[rest[0]], rest[2] == "start")).start()
        return 200, {"data": "UPID:task"}

    def _vcenter(self, method: str, path: str, user: str) -> tuple[int, object]:
        def refusal(status: int, text: str) -> tuple[int, object]:
            return status, {"value": {"messages": [{"default_message": text}]}}
        if not user:
            return refusal(401, "Authentication required.")
        if path == "com/vmware/cis/session":
            return 200, {"value": user}
        if power := re.fullmatch(r"vcenter/vm/vm-(\d+)/power/(\w+)", path):
            if user == READ_ONLY_USER or method != "POST":
                return refusal(403, "Permission to perform this operation was denied.")
            self.switch(self.machine(power[1]), power[2] == "start")
            return 200, ""
        name = path.partition("filter.names=")[2]
        return 200, {"value": [{"vm": f"vm-{one.number}", "name": one.name,
                                "power_state": "POWERED_ON" if one.is_on else "POWERED_OFF"}
                               for one in self.machines if name in ("", one.name)]}

    def _redfish(self, machine: Machine, path: str, body: str) -> tuple[int, object]:
        system = "/redfish/v1/Systems/1"
        if body:
            threading.Thread(target=self.switch, args=(machine, json.loads(body)["ResetType"] == "On")).start()
        members = [{"@odata.id": f"/redfish/v1/Systems/{i + 1}"} for i in range(self.redfish_systems)]
        return 200, {"Systems": {"@odata.id": "/redfish/v1/Systems"}, "Members": members,
                     "PowerState": "On" if machine.is_on else "Off", "@odata.id": path,
                     "Actions": {"#ComputerSystem.Reset": {"target": f"{system}/Actions/ComputerSystem.Reset"}}}
