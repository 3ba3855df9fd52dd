"""Checks ACLs on a running cluster: filtered edits, undo, subscriptions, delegation, and the files and sockets of a node."""
import json
import struct

from acl_kit import DENIED_VALUE, Connection, configuration, main_in_lab, run_as, start, succeed
from labkit import expect, wait_until

JOIN_FRAME = 1  # MembershipFrame::join in common/ipc/membership.hpp


def check_edits_and_undo() -> None:
    before = configuration()
    succeed("alice", "pcs cluster cib > copy.xml; pcs -f copy.xml resource meta web a=1; pcs cluster cib-push copy.xml")
    expect(set(before.splitlines()) < set(configuration().splitlines()), "pushing a filtered copy keeps the hidden elements")
    wait_until("the history names alice", lambda: "alice@" in succeed("alice", "relevo history --changes"))
    expect(run_as("viewer", "relevo undo --yes")[0] != 0, "a viewer cannot undo a change")
    expect(DENIED_VALUE not in succeed("alice", "relevo undo --yes") and configuration() == before, "alice can undo her change")
    status, output = run_as("alice", "relevo undo --yes")
    expect(status != 0 and DENIED_VALUE not in output and configuration() == before, "alice cannot undo the change of a hidden value")
    expect(DENIED_VALUE in succeed("viewer", "relevo history --changes"), "a user who may read everything sees values in the history")
    expect("Restart" not in succeed("alice", "crm_simulate -L -R"), "a hidden parameter does not look like a changed one")
    expect("hide part" in succeed("alice", "relevo explain web"), "explain warns about a filtered view")
    writers = [start("alice", f"""cibadmin -C -o constraints -X '<rsc_location id="c{i}" rsc="db" node="n" score="1"/>'""") for i in range(8)]
    expect([writer.wait(60) for writer in writers] == [0] * 8 and configuration().count('node="n"') == 8, "concurrent changes all succeed")
    expect("cannot evaluate" in run_as("root", "pcs acl permission add reader deny xpath '//a/following::b'")[1],
           "an unsupported XPath expression is refused")


def check_identity() -> None:
    for user in ("root", "hacluster"):
        expect(DENIED_VALUE in succeed(user, "cibadmin -Q") and DENIED_VALUE not in succeed(user, "cibadmin -Q -U alice"),
               f"{user} is exempt, and can act as alice")
    for line in ("cibadmin -Q -U root", "CIB_user=viewer cibadmin -Q"):
        expect(run_as("alice", line)[0] == 4, f"alice cannot run '{line}'")
    change = {"operations": [{"verb": "bump"}]}
    for op in ("snapshot", "subscribe", "wait_idle", "apply", "cleanup", "attribute", "fence", "fence_cleanup", "stop-node",
               "shutdown", "history", "plan_undo", "access", "health", "statistics", "secret_keys"):
        answer = Connection("norole").request(op=op, change=change, node="missing", name="a", action="off", right="read")
        expect(answer.get("error", {}).get("kind") == "permission", f"a user without a role cannot send '{op}'")
    succeed("root", "gpasswd -d viewer viewers")
    wait_until("leaving a group ends its rights", lambda: run_as("viewer", "cibadmin -Q")[0] == 4)


def check_subscription() -> None:
    succeed("root", "pcs acl disable")
    succeed("norole", "pcs resource meta db a=1; corosync-cfgtool -R")
    subscriber = Connection("alice")
    subscriber.request(op="subscribe")
    expect(DENIED_VALUE in subscriber.receive()["cib"], "without ACLs, members of haclient have full access")
    succeed("root", "pcs acl enable")
    while 'name="enable-acl" value="true"' not in (event := subscriber.receive())["cib"]:
        pass
    expect(DENIED_VALUE not in json.dumps(event), "enabling ACLs filters an open subscription")
    succeed("root", "pcs acl user delete alice")
    while "error" not in subscriber.receive():
        pass
    expect(subscriber.stream.read() == b"", "a subscription ends when the user loses read access")


def check_other_paths() -> None:
    search = f"grep -rls -D skip {DENIED_VALUE} /var/lib/relevo* /var/log/relevo /etc/relevo /run"
    expect(run_as("root", search)[1] != "" and run_as("alice", search)[1] == "", "only root can read the files with a denied value")
    membership = Connection("alice", "membership")
    membership.send(JOIN_FRAME, struct.pack("<I", 6) + b"resmgr")
    expect(b"reserved" in membership.stream.read(), "alice cannot join the process group of the resource managers")


def check_privileged_attributes() -> None:
    before = configuration()
    for line in ("relevo resource meta web relevo-units=ssh.service", "crm_resource -r web --meta -p relevo_check-command -v true",
                 "pcs resource op add web start relevo-service=db --force", "crm resource meta web set relevo-service db"):
        expect(run_as("alice", line)[0] != 0 and configuration() == before, f"alice cannot run '{line}'")
    succeed("root", "relevo resource meta web relevo-check-command=true")
    expect(run_as("alice", "relevo resource meta web relevo-check-command=")[0] != 0, "alice cannot delete a check command")
    succeed("alice", "relevo resource meta web relevo-drain=1s priority=1; relevo resource disable web; relevo resource enable web")


def check_write_access_to_root() -> None:
    succeed("root", "pcs acl role create admin write xpath /cib; pcs acl user create norole admin")
    succeed("norole", "attrd_updater -n weight -U 1; crm_ticket -t site --grant --force; pcs resource cleanup; pcs stonith fence $N2 --off")
    expect("granted" in succeed("root", "crm_ticket --info"), "write access to /cib allows status changes and fencing")


def test() -> None:
    check_edits_and_undo()
    check_privileged_attributes()
    check_other_paths()
    check_identity()
    check_subscription()
    check_write_access_to_root()


main_in_lab(test)
