"""The commands and property names of pcs 0.12 work on a running cluster."""
import json

from labkit import Lab, expect, main, wait_until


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
        configuration_changes_reach_all_nodes(lab)
        fencing_enabled_overrides_the_old_name(lab)


if __name__ == "__main__":
    main(check)
