"""The commands that an administrator runs during the faults of `make chaos`. A cluster in trouble may refuse any of them.

The administrator undoes each temporary setting after a while, and repairs nothing else.
"""
import contextlib
import re
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from fenced_cluster import DATABASE, GUEST, FencedCluster
from fencing_round import Fault, Round
from lab_hosts import full_name, now


def prepare(cluster: FencedCluster) -> None:
    """Adds a guest that migrates live, and a second fencing level whose device reports a wrong status."""
    for name in (f"lock.{GUEST}", "migration"):
        Path(cluster.shared, name).touch()
    timeouts = [word for action in ("start", "stop", "migrate_to") for word in ("op", action, f"timeout={cluster.timeout}")]
    cluster.pcs("resource", "create", GUEST, f"ocf:{cluster.lab.name}:Lock", "revision=0", "op", "monitor", "interval=5s", *timeouts,
                "meta", "allow-migrate=true")
    cluster.services.append(GUEST)
    stopped = threading.Event()
    hypervisor = threading.Thread(target=receive_guests, args=(cluster, stopped), daemon=True)
    hypervisor.start()
    cluster.cleanup.callback(hypervisor.join)
    cluster.cleanup.callback(stopped.set)
    if not cluster.has_power_device:
        return
    cluster.install_fence_agent("fence_fallback", "fallback")
    cluster.pcs("stonith", "create", "fallback", "fence_fallback", "pcmk_host_list=" + " ".join(map(full_name, cluster.nodes)))
    for level, device in (("1", "fence"), ("2", "fallback")):
        cluster.pcs("stonith", "level", "add", level, "regexp%nodo.*", device)


def receive_guests(cluster: FencedCluster, stopped: threading.Event) -> None:
    """Acts as the hypervisor of each host that is the target of a migration; see agents/Lock."""
    while not stopped.wait(0.05):
        for source in filter(cluster.hosts.is_up, cluster.nodes):
            with contextlib.suppress(OSError):  # there is no migration, or its source has lost power
                outgoing = Path(cluster.hosts.root(source), "run/lock-outgoing")
                target = outgoing.read_text(encoding="ascii").strip()
                if target and cluster.attempt(target, "env", f"OCF_RESOURCE_INSTANCE={GUEST}", f"OCF_RESKEY_CRM_meta_on_node={target}",
                                              f"{cluster.provider}/Lock", "receive").returncode == 0:
                    outgoing.unlink()


def undo_commands(cluster: FencedCluster, limit: float) -> list[str]:
    """Repeats each undo that a fault has prevented. Returns a problem if the cluster does not accept one."""
    end = now() + limit
    while cluster.undo and now() < end:
        cluster.repair_hosts()
        cluster.undo = [undo for undo in cluster.undo if not undo()]
        time.sleep(0.3 if cluster.undo else 0)
    left, cluster.undo = cluster.undo, []
    return [f"{len(left)} settings could not be undone within {limit:.0f} s: {cluster.cluster_problem()}"] if left else []


def for_a_while(r: Round, command: str, undo: str) -> None:
    """An answer can be lost although the change was applied, so the undo runs again on a healthy cluster."""
    r.cluster.undo.append(on_healthy_cluster(r.cluster, undo))
    r.run(r.node(), *command.split(), check=False)
    time.sleep(r.outage_time())
    r.run(r.node(), *undo.split(), check=False)


def on_healthy_cluster(cluster: FencedCluster, command: str) -> Callable[[], bool]:
    def is_complete(node: str) -> bool:
        snapshot = cluster.hosts.snapshot(node)
        return bool(snapshot.get("synced")) and snapshot["cib"].count('crmd="online"') == len(cluster.nodes)

    return lambda: all(map(is_complete, cluster.nodes)) and cluster.attempt(cluster.nodes[0], *command.split()).returncode == 0


def maintenance_mode(r: Round) -> None:
    for_a_while(r, "pcs property set maintenance-mode=true", "pcs property set maintenance-mode=false")


def maintenance_window(r: Round) -> None:
    """Nothing ends the window but the time."""
    end = time.time() + 2 + r.outage_time()
    date = time.strftime("%Y-%m-%d %H:%M:%SZ", time.gmtime(end))
    r.record(f"maintenance window until {date}")
    r.run(r.node(), "pcs", "property", "unset", "maintenance-mode", "--force", check=False)  # it would take precedence
    r.hosts.modify(r.node(), "crm_config", f"""<cluster_property_set id="window">
        <rule id="window-rule" score="0"><date_expression id="window-end" operation="lt" end="{date}"/></rule>
        <nvpair id="window-mode" name="maintenance-mode" value="true"/></cluster_property_set>""")
    # The DC's timer has a resolution of one second. Until it fires, the cluster is idle although actions are due.
    time.sleep(max(0, end + 1.5 - time.time()))


def node_maintenance(r: Round) -> None:
    node = full_name(r.node())
    for_a_while(r, f"pcs node maintenance {node}", f"pcs node unmaintenance {node}")


def maintenance_attribute(r: Round) -> None:
    command = f"crm_attribute --node {full_name(r.node())} --lifetime reboot --name maintenance"
    for_a_while(r, f"{command} --update true", f"{command} --delete")


def unmanage(r: Round) -> None:
    resource = r.rng.choice([*r.cluster.services, f"{DATABASE}-clone"])
    for_a_while(r, f"pcs resource unmanage {resource}", f"pcs resource manage {resource}")


def live_migration(r: Round) -> None:
    for _ in range(r.rng.randint(1, 3)):
        target = full_name(r.node())
        r.record(f"{GUEST} is to migrate to {target}")
        r.hosts.modify(r.node(), "constraints", f'<rsc_location id="guest-place" rsc="{GUEST}" node="{target}" score="1000"/>')
        r.wait(0, 2)


def apply_file(r: Round) -> None:
    """The file has only the resources, because it would otherwise own the properties that the test is changing."""
    node = r.node()
    exported = r.cluster.attempt(node, "relevo", "export").stdout
    sections = "".join(re.findall(r"^(?:relevo|resources|clones):.*\n(?:[ #].*\n|\n)*", exported, re.MULTILINE))
    text = re.sub(r'revision: "?\d+"?', f"revision: {r.rng.randrange(1 << 30)}", sections)
    r.run(node, "sh", "-c", 'printf %s "$0" | relevo apply --yes -', text, check=False)


def is_running(cluster: FencedCluster, node: str) -> bool:
    """Starts the cluster on a node, unless its resource manager answers."""
    if cluster.hosts.snapshot(node):
        return True
    cluster.attempt(node, "relevo", "cluster", "start", "--wait=5")
    return False


@contextlib.contextmanager
def stopped_by_administrator(r: Round, node: str) -> Iterator[None]:
    """Another fault can hide a clean departure from the other nodes, so the node counts as silent."""
    r.cluster.restarted.append(node)
    r.cluster.undo.append(lambda: is_running(r.cluster, node))
    with r.hosts.silent([node]):
        yield
        r.wait_for(lambda: not r.hosts.is_up(node) or is_running(r.cluster, node), 30)


def stop_node(r: Round) -> None:
    node = r.node()
    with stopped_by_administrator(r, node):
        r.run(node, "relevo", "cluster", "stop", "--force", check=False)
        time.sleep(r.outage_time())


def renew_node(r: Round) -> None:
    """A renewal that fails says that maintenance mode is still on."""
    node = r.node()
    r.cluster.undo.append(on_healthy_cluster(r.cluster, "pcs property set maintenance-mode=false"))
    if r.cluster.lab.watchdog:
        r.cluster.undo.append(on_healthy_cluster(r.cluster, "relevo fencing resume"))
    with stopped_by_administrator(r, node):
        # Without --foreground, the signal is sent twice, and a second one ends the renewal at once.
        r.run(node, "timeout", "--foreground", "15", "relevo", "cluster", "renew", check=False)


def fencing_pause(r: Round) -> None:
    """The pause ends by itself. A cluster without watchdogs refuses it."""
    r.run(r.node(), "timeout", "15", "relevo", "fencing", "pause", "--for", f"{r.rng.randint(2, 8)}s", check=False)


COMMANDS: list[Fault] = [maintenance_mode, maintenance_window, node_maintenance, maintenance_attribute, unmanage,
                         live_migration, live_migration, apply_file, stop_node, renew_node, fencing_pause]
