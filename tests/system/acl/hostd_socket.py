"""Sends requests to hostd.sock. A request needs both the role of the web UI and the ACL permission, whatever the command checks."""
import json
from typing import Any

from acl_kit import OTHER_NODE, Connection, assign_role, main_in_lab, run_as, succeed
from labkit import expect, wait_until

REQUEST_FRAME = 1  # frame_request in cli/hostd/protocol/wire.hpp
Request = tuple[str, dict[str, Any]]
READ: list[Request] = [("known", {}), ("states", {}), ("shown-certificate", {}), ("metrics-status", {})]
READ_ALL: list[Request] = [("doctor", {"only": "configuration.bans"})]
WRITE: list[Request] = [("metrics-set", {})]
WRITE += [("all", {"verb": verb, "hosts": ["missing"]}) for verb in ("start", "stop", "enable", "disable")]
EXEMPT: list[Request] = [("all", {"verb": verb, "hosts": ["missing"]}) for verb in ("destroy", "renew")]
EXEMPT += [(name, {"name": "missing", "hosts": ["missing"]}) for name in """
    accept api-token certificate come-in doctor-host drill-probe end-token go-out history invite join links look membership
    address-check new-certificate part report sbd service service-logs setup sync-certificate tokens trial unknown-request update
    witness-files witness-inspect witness-test""".split()]
ALL = READ + READ_ALL + WRITE + EXEMPT


def status_of(user: str, request: Request) -> int:
    connection = Connection(user, "hostd")
    connection.send(REQUEST_FRAME, json.dumps({"what": request[0], "words": request[1]}).encode())
    while "status" not in (reply := connection.receive()):
        pass
    return int(reply["status"])


def expect_allowed(user: str, allowed: list[Request], sentence: str) -> None:
    """Checks that exactly the allowed requests pass the access check. They may then fail because of their arguments."""
    wrong = [(request, status) for request in ALL if ((status := status_of(user, request)) == 403) == (request in allowed)]
    expect(not wrong, f"{sentence}: {wrong}" if wrong else sentence)


def check_stranger() -> None:
    try:
        Connection("stranger", "hostd")
    except PermissionError:
        return
    raise AssertionError("a user outside haclient can connect to hostd.sock")


def test() -> None:
    check_stranger()
    succeed("root", """useradd -M -G haclient writer; install -d -o writer ../writer
                       pcs acl role create admin write xpath /cib; pcs acl user create writer admin""")
    expect_allowed("writer", READ + READ_ALL, "write access to /cib does not replace the admin role")
    for user in ("norole", "alice", "viewer", "writer"):
        assign_role(user, "admin")
    expect_allowed("norole", [], "the admin role does not replace an ACL permission")
    expect_allowed("alice", READ, "a user with a deny permission can only read the state of the hosts")
    expect_allowed("viewer", READ + READ_ALL, "a user who may read the whole CIB can also run the checks of doctor")
    expect_allowed("writer", READ + READ_ALL + WRITE, "a user who may write /cib can also start and stop nodes")
    expect_allowed("hacluster", ALL, "hacluster is exempt")

    succeed("root", "pcs acl disable")
    expect_allowed("norole", ALL, "without ACLs, the admin role is sufficient")
    succeed("root", "pcs acl enable")
    expect_allowed("norole", [], "enabling ACLs takes effect at once")
    assign_role("viewer", "nobody")
    expect_allowed("viewer", [], "the role 'nobody' overrides the ACL permissions")

    expect(run_as("alice", "pcs cluster stop $N2")[0] != 0 and OTHER_NODE in succeed("root", "crm_node -p"), "alice cannot stop the other node")
    succeed("writer", "pcs cluster stop $N2")
    wait_until("the user with write access has stopped the other node", lambda: OTHER_NODE not in succeed("root", "crm_node -p"))
    succeed("root", "pcs cluster stop --force")
    expect_allowed("writer", [], "while the cluster is stopped, an ACL user has no access")
    expect(status_of("hacluster", READ[0]) == 200, "hacluster keeps its access")


main_in_lab(test)
