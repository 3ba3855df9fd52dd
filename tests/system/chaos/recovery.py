"""Checks that the services return while nodes are still absent, and acts as the administrator where a person must decide."""
import re
import time
from collections.abc import Collection

from dialogs import answering
from fenced_cluster import DATABASE, RECOVERY_LIMIT, FencedCluster
from lab_hosts import now
from labkit import RELEVO

PATIENCE = 6.0  # seconds without service after which the administrator reads the status
DECISION_LIMIT = 150.0  # seconds for a command that the status names; a fencing test includes a reboot
UNBLOCK = "relevo quorum unblock"
READ_ONLY = re.compile(r"relevo (status|explain|history|doctor|(cluster|membership|quorum|quorum witness|fencing) status|stonith history$)")
# A split can leave a notice about a change that was never acknowledged. It stays until a person dismisses it.
DISMISSAL = re.compile(r"relevo crm_attribute .* -n relevo-apart -D")


def named_commands(cluster: FencedCluster, node: str) -> list[str]:
    """Returns the commands that `relevo status` quotes on a node, apart from those that only show or dismiss something."""
    quoted = re.findall(r"'(relevo [^'\n]+)'", cluster.attempt(node, "relevo", "status").stdout)
    return sorted({command for command in quoted if not READ_ONLY.match(command) and not DISMISSAL.match(command)})


def follow_status(cluster: FencedCluster, node: str, absent: Collection[str] = ()) -> str:
    """Runs the one command that the status names, exactly as it is quoted, and returns it. The command must succeed.

    If the status also announces a confirmation that must follow the unblock, only the unblock runs.
    The absent nodes are first powered off for good, because the status demands that before a node is declared dead.
    """
    commands = named_commands(cluster, node)
    if UNBLOCK in commands:
        commands = [command for command in commands if not command.startswith("relevo stonith confirm")]
    assert len(commands) == 1, f"the status of {node} must name one command, but names {commands}"
    assert commands != [UNBLOCK] or not cluster.witness or cluster.may_unblock, f"NEEDLESS UNBLOCK: {node} may claim the vote by itself"
    words = commands[0].split()
    for other in absent:
        cluster.hosts.keep_off(other)
    if words[1:3] == ["fencing", "test"]:
        cluster.authenticate()
        cluster.device.requested.add(words[3].partition(".")[0])
    cluster.device.note_fault(f"{node}: {commands[0]}, as the status says")
    done = answering([RELEVO, "lab", "exec", "--name", cluster.lab.name, node, "--", *words],
                     lambda question: words[-1] if "name of the node" in question else "y", DECISION_LIMIT)
    assert done.returncode == 0, f"the status of {node} names '{commands[0]}', which exits with {done.returncode}: {done.stdout}"
    return commands[0]


def missing_services(cluster: FencedCluster, absent: Collection[str], since: float) -> list[str]:
    """Returns the services that run nowhere. An absent node counts only if it has rebooted since that time."""
    usable = {node for node in cluster.nodes if node not in absent or cluster.hosts.booted_at[node] > since}
    wanted = [*(("started", name) for name in cluster.services), ("promoted", DATABASE)]
    return [name for state, name in wanted if not usable.intersection(cluster.nodes_with(state, name))]


def await_services(cluster: FencedCluster, absent: Collection[str], since: float, may_ask: bool = False,
                   limit: float = RECOVERY_LIMIT) -> list[str]:
    """Waits until every service runs without the nodes that became absent at `since`. Returns the commands that this needed.

    The cluster must recover by itself, unless `may_ask` is set.
    """
    node = next(node for node in cluster.nodes if node not in absent)
    decisions: list[str] = []
    end, next_look = now() + limit, now() + PATIENCE
    # The services of a node that has just lost quorum are still running, so the node must also be quorate and idle.
    while (missing := missing_services(cluster, absent, since)) or not is_at_rest(cluster, node):
        if now() > end:
            raise AssertionError(f"NO RECOVERY within {limit:.0f} s without {', '.join(absent)}: missing {missing}; "
                                 f"status of {node}:\n{cluster.attempt(node, 'relevo', 'status').stdout}")
        if may_ask and now() > next_look:
            if set(named_commands(cluster, node)) - set(decisions):
                decisions.append(follow_status(cluster, node, absent))
                end = now() + limit
            next_look = now() + PATIENCE
        time.sleep(0.2)
    return decisions


def is_at_rest(cluster: FencedCluster, node: str) -> bool:
    snapshot = cluster.hosts.snapshot(node)
    return all(snapshot.get(state) for state in ("synced", "quorate", "idle"))


def distrusted_devices(cluster: FencedCluster) -> list[str]:
    """Returns the fencing tests that the status asks for, because a device has wrongly reported a node as off."""
    return [command for command in named_commands(cluster, cluster.nodes[0]) if command.startswith("relevo fencing test")]
