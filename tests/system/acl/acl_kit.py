"""Runs an ACL test inside a lab node, and runs commands there as different users."""
import http.client
import json
import os
import pwd
import socket
import ssl
import struct
import subprocess
import sys
from collections.abc import Callable
from typing import Any

from api_schema import validate_response
from labkit import BIN, RELEVO, Lab, main
from metrics_client import wait_for_hosts

# The value that the ACLs deny to alice.
DENIED_VALUE = "classified"
NODE, OTHER_NODE = "nodo1.example.com", "nodo2.example.com"
SETUP = f"""
pcs cluster cib > setup.xml
pcs -f setup.xml resource create web ocf:pacemaker:Dummy fake={DENIED_VALUE}1
pcs -f setup.xml resource create db ocf:pacemaker:Dummy
pcs -f setup.xml resource create vault ocf:pacemaker:Dummy fake={DENIED_VALUE}2
pcs -f setup.xml constraint order vault then db kind=Optional
pcs -f setup.xml constraint location web prefers {NODE}=10
pcs -f setup.xml stonith create power fence_relevo_lab
pcs -f setup.xml acl role create reader read xpath /cib
pcs -f setup.xml acl role create web-admin read xpath /cib write id web write xpath //constraints \\
    deny id vault deny xpath "//nvpair[@name='fake']"
pcs -f setup.xml acl user create alice web-admin
pcs -f setup.xml acl group create viewers reader
pcs -f setup.xml acl enable
pcs cluster cib-push setup.xml --config
pcs resource update web fake={DENIED_VALUE}3
crm_resource --wait
"""


class Connection:
    """A connection to a daemon of the lab node, with the credentials of a user."""

    def __init__(self, user: str, daemon: str = "resmgr") -> None:
        account = pwd.getpwnam(user)
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.settimeout(30)
        os.setgroups(os.getgrouplist(user, account.pw_gid))
        os.seteuid(account.pw_uid)
        try:
            self.socket.connect("/run/relevo-hostd/hostd.sock" if daemon == "hostd" else f"/run/relevo/{daemon}.sock")
        finally:
            os.seteuid(0)
        self.stream = self.socket.makefile("rb")

    def send(self, frame_type: int, payload: bytes) -> None:
        self.socket.sendall(struct.pack("<IH", len(payload), frame_type) + payload)

    def receive(self) -> Any:
        length, _ = struct.unpack("<IH", self.stream.read(6))
        return json.loads(self.stream.read(length))

    def request(self, **members: Any) -> Any:
        self.send(1, json.dumps({"id": 1, **members}).encode())
        return self.receive()


def start(user: str, line: str) -> "subprocess.Popen[str]":
    """Starts a shell command in the user's own directory."""
    account = pwd.getpwnam(user)
    home = f"/tmp/acl/{user}"
    variables = {"HOME": home, "CIB_shadow_dir": home, "N1": NODE, "N2": OTHER_NODE}
    return subprocess.Popen(["sh", "-ec", line], cwd=home, env=os.environ | variables,
                            user=account.pw_uid, group=account.pw_gid, extra_groups=os.getgrouplist(user, account.pw_gid),
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace")


def run_as(user: str, line: str) -> tuple[int, str]:
    """Returns the exit status and all output of a shell command."""
    process = start(user, line)
    output = process.communicate(timeout=120)[0]
    return process.returncode, output


def succeed(user: str, line: str) -> str:
    status, output = run_as(user, line)
    assert status == 0, f"{user}: {line}: exit {status}\n{output}"
    return output


def configuration() -> str:
    return succeed("root", "cibadmin -Q -o configuration")


def assign_role(user: str, role: str) -> None:
    """Sets a user's role in the web UI. Only the HTTP API can do this."""
    token = succeed("root", "relevo token create roles --role admin 2>/dev/null").strip()
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    connection = http.client.HTTPSConnection("127.0.0.1", 2224, timeout=60, context=tls)
    connection.request("POST", "/relevo/v1/roles", json.dumps({"user": user, "role": role}), {"Authorization": f"Bearer {token}"})
    response = connection.getresponse()
    body = response.read().decode()
    assert response.status == 200, f"cannot assign the role: {body}"
    validate_response("POST", "/relevo/v1/roles", None, response.status, response.getheader("Content-Type", ""), body)
    succeed("root", "relevo token revoke roles")


def create_users() -> None:
    subprocess.run(["sh", "-ec", """
        groupadd viewers
        useradd -M -G haclient alice; useradd -M -G haclient,viewers viewer; useradd -M -G haclient norole; useradd -M stranger
        for user in root hacluster alice viewer norole stranger; do install -d -m 700 -o $user /tmp/acl/$user; done
        # The packages admit this group to the membership daemon.
        corosync-cmapctl -s uidgid.gid.$(getent group haclient | cut -d: -f3) u8 1"""], check=True)


def main_in_lab(test: Callable[[], None]) -> None:
    """Starts a lab, and runs the calling script again on its first node. There, it enables ACLs and calls `test`."""
    def outside() -> None:
        with Lab(nodes=2, links=2, watchdog=1) as lab:
            wait_for_hosts(lab)
            done = subprocess.run([RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "env", f"RELEVO_BIN={BIN}",
                                   "PYTHONPATH=" + ":".join(map(os.path.abspath, sys.path)), sys.executable, "-B",
                                   os.path.abspath(sys.argv[0]), *sys.argv[1:], "--in-lab"], check=False)
            assert done.returncode == 0, "the checks on the lab node failed"

    if "--in-lab" not in sys.argv:
        main(outside)
        return
    assert os.path.exists("/var/lib/relevo-lab-host"), "--in-lab creates users, so it runs only on a lab node"
    os.umask(0o022)
    create_users()
    succeed("root", SETUP)
    test()
