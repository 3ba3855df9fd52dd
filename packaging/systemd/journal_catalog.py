"""Writes the journal message catalog, which `journalctl -x` shows. Usage: journal_catalog.py OUTPUT"""
import hashlib
import re
import sys
from pathlib import Path

EVENTS = Path(__file__).resolve().parents[2] / "common/message/catalogue/event.toml"
PHRASES_HEADING = "# ---- Parts of the events above"
OTHER_EVENTS = ["configuration_changed", "drill_passed", "drill_failed", "notice"]

# The first pattern that matches the start of the event's name selects the text.
EXPLANATIONS = {
    "resource_(started|stopped|promoted|demoted|migrated)":
        "The @RELEVO_ACTION@ operation of @RELEVO_RESOURCE@ succeeded on @RELEVO_NODE@.\nIt took @RELEVO_DURATION_MS@ ms.",
    "operation_failed":
        "The @RELEVO_ACTION@ operation of @RELEVO_RESOURCE@ failed on @RELEVO_NODE@.\n"
        "Correct the cause, then run 'relevo resource cleanup @RELEVO_RESOURCE@'.",
    "operation_refused|active_on_absent_node|stop_retried|resource_left_active":
        "The cluster cannot prove that @RELEVO_RESOURCE@ is stopped.\nRun 'relevo explain @RELEVO_RESOURCE@'.",
    "link_failures_cleared": "A network link has returned, so its virtual IPs can run on this node again.",
    "plan_failed|safe_mode_entered":
        "The resource manager cannot schedule actions for this configuration.\nRun 'relevo undo', or correct the configuration.",
    "plan_": "The DC has planned an action for @RELEVO_RESOURCE@.\nRun 'relevo explain @RELEVO_RESOURCE@' to see why.",
    "node_(lost|left_ring|unresponsive)|resource_manager_":
        "Node @RELEVO_NODE@ or its resource manager has stopped responding.\nRun 'relevo status', and check that node and its links.",
    "node_fenced|fence_confirmed": "A fencing action for @RELEVO_NODE@ has succeeded.\nRun 'relevo stonith history' for details.",
    "node_": "The membership of @RELEVO_NODE@ has changed. This is not a fault.",
    "fence_(failed|refused)":
        "Node @RELEVO_NODE@ was not fenced, which can block the recovery of its resources.\nRun 'relevo doctor' to test the fence devices.",
    "fence_": "A request to fence @RELEVO_NODE@ has begun or was cancelled.\nRun 'relevo stonith history' for details.",
    "quorum_": "The quorum of this partition has changed.\nRun 'relevo quorum status' to see the votes.",
    "membership_daemon_lost|process_paused|excluded|fenced_but_running":
        "This node has lost contact with the cluster.\nRun 'relevo status' on another node to see where the resources run.",
    "disk_|ancestry_unreadable": "This event concerns the stored CIB of this node.\nCheck the file system of /var/lib/relevo.",
    "configuration_": "The cluster configuration has changed.\nRun 'relevo history --changes' to see the differences.",
    "synchronized|resynchronizing|waiting_for|continuing_without|status_differs|cib_differs|message_unreadable":
        "The nodes compare and exchange the cluster state before they manage resources.\nRun 'relevo status' to see which nodes are online.",
    "probing_after_restart|safe_mode_ended": "The resource manager of this node is resuming normal operation.",
    "shutdown_requested|stopping_all_resources|leaving": "This node is giving up its resources.\nRun 'relevo status' on another node.",
    "drill_": "@RELEVO_USER@ tested the failover of @RELEVO_RESOURCE@ with 'relevo drill'.\nRun 'relevo history' to see each step.",
    "": "The resource manager has recorded this event.\nRun 'relevo history' to see the events around it.",
}


def catalog_entry(name: str) -> str:
    """The ID is that of journal_message_id() in resmgr/events/log/journal_fields.hpp."""
    message_id = hashlib.md5(f"relevo {name}".encode(), usedforsecurity=False).hexdigest()
    text = next(text for pattern, text in EXPLANATIONS.items() if re.match(pattern, name))
    return f"-- {message_id}\nSubject: Relevo event {name}\nDefined-By: Relevo\nDocumentation: man:relevo(1)\n\n{text}\n"


def main() -> None:
    events = EVENTS.read_text(encoding="utf-8").partition(PHRASES_HEADING)[0]
    names = re.findall(r"^\[(\w+)\]$", events, re.MULTILINE) + OTHER_EVENTS
    Path(sys.argv[1]).write_text("\n".join(map(catalog_entry, names)), encoding="utf-8")


if __name__ == "__main__":
    main()
