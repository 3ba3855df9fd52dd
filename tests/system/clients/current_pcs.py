"""The commands and property names of pcs 0.12, and crm_resource --fail, work on a running cluster."""
import json

from labkit import Lab, expect, main, wait_until
from skips import has_program


def pcs(lab: Lab, line: str) -> str:
    return str(lab.sh("nodo1", "pcs", *line.split())).strip()


def exit_code(lab: Lab, line: str) -> int:
    return int(lab.lab("exec", "nodo1", "--", "pcs", *line.split(), check=False).returncode)


def status_wait_follows_a_slow_start(lab: Lab) -> None:
    pcs(lab, "resource create slow ocf:pacemaker:Dummy op_sleep=3")
    expect(exit_code(lab, "status wait 1") == 1, "status wait fails if the start takes longer than the timeout")
    pcs(lab, "status wait 2min")
    expect(pcs(lab, "status query resource slow is-state started") == "True", "status wait returns after the start")
    pcs(lab, "resource delete slow")


def a_resource_that_is_marked_as_failed_is_recovered(lab: Lab) -> None:
    def mark_failed(resource: str, node: str) -> int:
        code = lab.lab("exec", "nodo1", "--", "crm_resource", "--fail", "-r", resource, "-N", node, check=False).returncode
        pcs(lab, "status wait 2min")
        return int(code)

    def last_operation(resource: str) -> str:
        return str(lab.sh("nodo1", "cibadmin", "-Q", "-A", f"//lrm_rsc_op[@id='{resource}_last_0']"))

    if not has_program("/usr/lib/ocf/resource.d/pacemaker/Stateful", "pacemaker-resource-agents"):
        return
    first, second = "nodo1.example.com", "nodo2.example.com"
    pcs(lab, "resource create app ocf:pacemaker:Dummy meta migration-threshold=2")
    pcs(lab, f"constraint location app prefers {second}")
    pcs(lab, "resource create db ocf:pacemaker:Stateful promotable clone-max=1")
    wait_until("the clone is promoted", lambda: exit_code(lab, "status query resource db is-state promoted") == 0)
    pcs(lab, "status wait 2min")
    expect(mark_failed("app", first) == 105, "--fail is refused on a node that does not run the resource")
    expect(mark_failed("db-clone", first) == 3, "--fail is refused for a clone")
    before = last_operation("app")
    expect(mark_failed("app", second) == 0 and last_operation("app") != before, "the first failure restarts the resource")
    expect(pcs(lab, "status query resource app get-nodes") == second, "the resource stays on its node")
    expect(mark_failed("app", second) == 0, "the resource can be marked as failed again")
    expect(pcs(lab, "status query resource app get-nodes").startswith(("nodo1", "nodo3")), "the resource moves at its migration threshold")
    pcs(lab, "resource cleanup app")
    wait_until("the resource returns after a cleanup", lambda: pcs(lab, "status query resource app get-nodes") == second)
    before = last_operation("db")
    expect(mark_failed("db", pcs(lab, "status query resource db get-nodes")) == 0 and last_operation("db") != before,
           "a promoted instance is recovered")
    wait_until("the clone is promoted again", lambda: exit_code(lab, "status query resource db is-state promoted") == 0)
    pcs(lab, "resource delete app db")


def configuration_changes_reach_all_nodes(lab: Lab) -> None:
    for _ in range(2):
        pcs(lab, "cluster config update totem token=4000")
        pcs(lab, "quorum update wait_for_all=0")
        pcs(lab, "-- cluster node clear gone")
    wait_until("another node has both changes",
               lambda: {"  token: 4000", "  wait_for_all: 0"} <= set(lab.sh("nodo2", "pcs", "cluster", "config").splitlines()))
    expect(exit_code(lab, "cluster config update totem token=1") == 1, "a value that the daemon cannot use is refused")
    expect(exit_code(lab, "cluster rename other --force") == 1, "a running cluster is not renamed")
    expect(exit_code(lab, "cluster node clear nodo2.example.com --force") == 1, "a member is not cleared")


def fencing_enabled_overrides_the_old_name(lab: Lab) -> None:
    pcs(lab, "property set stonith-enabled=false")
    pcs(lab, "stonith create power fence_relevo_lab")
    pcs(lab, "property set fencing-enabled=true")
    pcs(lab, "resource create web ocf:pacemaker:Dummy")
    pcs(lab, "constraint location web prefers nodo3.example.com")
    pcs(lab, "property set fencing-action=off")
    pcs(lab, "status wait 2min")
    lab.lab("power-off", "nodo3")
    wait_until("the resource moves", lambda: pcs(lab, "status query resource web get-nodes").startswith(("nodo1", "nodo2")), 90, 0.2)
    fences = json.loads(pcs(lab, "status --json"))["fences"]
    expect(any(fence["target"].startswith("nodo3") and fence["state"] == "success" for fence in fences),
           "the node has been fenced when its resource runs elsewhere")


def check() -> None:
    with Lab(nodes=3) as lab:
        status_wait_follows_a_slow_start(lab)
        a_resource_that_is_marked_as_failed_is_recovered(lab)
        configuration_changes_reach_all_nodes(lab)
        fencing_enabled_overrides_the_old_name(lab)


if __name__ == "__main__":
    main(check)
