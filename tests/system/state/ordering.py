"""Checks that a start returns only after the node has joined, and that the history lists causes before their effects."""
import json

from labkit import BIN, Lab, expect, main, wait_until

SLOW_DISK = ["env", f"LD_PRELOAD={BIN}/../tests/libslow_sync.so", "SLOW_SYNC_MS=200"]


def start_waits_for_the_running_nodes(lab: Lab) -> None:
    members = []
    for attempt in range(15):  # without the wait, about one start in four returns too early
        status = lab.sh("nodo1", "sh", "-ec", f"""relevo cluster stop > /dev/null; relevo cluster start > /dev/null
            relevo cluster status --json; crm_attribute -t crm_config -n attempt -v {attempt}""")
        members.append(json.loads(status)["members_online"])
    expect(set(members) == {3}, f"the node has joined and accepts a change when 'relevo cluster start' returns: {members}")


def history_lists_a_change_before_its_effects(lab: Lab) -> None:
    lab.sh("nodo1", "relevo", "cluster", "stop")
    lab.sh("nodo1", *SLOW_DISK, "relevo", "cluster", "start")
    lab.sh("nodo2", "pcs", "resource", "create", "web", "ocf:heartbeat:Dummy", "--wait=30")

    def history() -> str:
        text: str = lab.sh("nodo1", "cat", "/var/lib/relevo/history")
        return text if "created web" in text and "web started on" in text else ""

    text = wait_until("the history has the change and the start", history)
    expect(text.index("created web") < text.index("web started on"), "the history lists a change before the start that it caused")


def test() -> None:
    with Lab(nodes=3) as lab:
        start_waits_for_the_running_nodes(lab)
        history_lists_a_change_before_its_effects(lab)


main(test)
