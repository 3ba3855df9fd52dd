"""The stages in the life of a service. Each acts as an administrator or as a fault, and updates the state that Life expects."""
import package
from labkit import VIP
from life import SERVICE, Life, Stages
from package import APP

# Longer than a health check needs to fail: its interval is 5 seconds, and it retries for a few more.
MIGRATION_SECONDS = 12


def prepare_host(life: Life, node: str) -> None:
    for feature in life.features:
        feature.prepare_host(life, node)
    package.install(life.lab, node, life.version, life.units)
    life.boots[node] = next(host["pid"] for host in life.lab.status()["nodes"] if host["name"] == node)


def join(life: Life, node: str) -> None:
    life.shell(life.shell("relevo vip invite | grep '^relevo vip join'"), node)
    life.wait_idle()


def create_cluster(life: Life) -> None:
    """Follows the quick start. The package has started the units on both hosts."""
    for node in life.members:
        prepare_host(life, node)
    life.shell(f"relevo vip add {VIP}")
    join(life, life.standby)
    life.api.token = life.lab.sh(life.holder, "relevo", "token", "create", "joints", "--role", "admin").strip()
    for feature in life.features:
        with life.continuing():
            feature.before_add(life)
    life.wait_idle()


def add(life: Life) -> None:
    # The package has started a copy on each host.
    life.stage.was_everywhere = life.stage.ends_life = True
    life.perform(life.front_end.service(life.standby, "add", SERVICE, {"units": life.units, **life.options}))
    life.stage.ends_life = False
    life.has_service, life.is_everywhere = True, bool(life.options.get("everywhere"))
    for feature in life.features:
        feature.after_add(life)


def move(life: Life) -> None:
    target = life.standby
    life.perform(life.front_end.service(life.holder, "move", SERVICE, {"node": f"{target}.example.com"}))
    life.holder = target


def crash(life: Life) -> None:
    """Kills the main unit, which cannot start again on that node until the administrator has repaired it."""
    broken = life.holder
    life.shell(f"touch /run/{APP}.broken; systemctl kill --signal KILL {APP}")
    life.wait_served_by(life.standby, "a crash")
    life.wait_idle()
    life.shell(f"rm /run/{APP}.broken; relevo resource cleanup", broken)


def upgrade_package(life: Life) -> None:
    life.stage.may_restart = True
    life.version += 1
    package.install(life.lab, life.standby, life.version, life.units)
    package.install(life.lab, life.holder, life.version, life.units, MIGRATION_SECONDS)


def update(life: Life) -> None:
    """Switches --everywhere, which rearranges all resources of the service."""
    life.perform(life.front_end.service(life.standby, "update", SERVICE, {"everywhere": not life.is_everywhere, "stop_timeout": "200s"}))
    life.is_everywhere = not life.is_everywhere


def undo(life: Life) -> None:
    # The manual allows an undo to restart the units.
    life.stage.may_restart = True
    life.perform(life.front_end.undo(life.holder))
    life.is_everywhere = bool(life.options.get("everywhere"))


def back_up(life: Life) -> None:
    life.backup = life.front_end.back_up(life.holder)


def remove(life: Life) -> None:
    life.perform(life.front_end.service(life.holder, "remove", SERVICE, {}))
    life.has_service = False


def restore(life: Life) -> None:
    for feature in life.features:
        feature.before_restore(life)
    life.perform(life.front_end.restore(life.holder, life.backup))
    life.has_service, life.is_everywhere = True, bool(life.options.get("everywhere"))


def replace_node(life: Life) -> None:
    """The active node loses power for good. A host with another name takes its place."""
    lost, survivor, spare = life.holder, life.standby, "nodo3"
    life.stage.lost_node, life.holder, life.members = lost, survivor, [survivor, spare]
    life.stage.ends_life = True
    life.ownership.power_off(lost)
    life.wait_served_by(survivor, "a power failure")
    life.wait_idle()
    if not life.status()["cluster"]["fencing_enabled"]:
        life.shell(f"relevo stonith confirm {lost}.example.com --force")
    life.shell(f"relevo cluster node remove {lost}.example.com --skip-offline")
    prepare_host(life, spare)
    life.shell(f"systemctl disable --now {' '.join(life.units)}", spare)
    life.stage.was_everywhere = True  # The package has started a copy on the new host, which was not yet a node.
    join(life, spare)
    life.stage.ends_life = False
    for feature in life.features:
        feature.after_join(life)


# The two removals are the mistakes that the backup repairs. The second restore uses a backup that has the old node.
STAGES: Stages = [
    ("add", add),
    ("move", move),
    ("crash", crash),
    ("package upgrade", upgrade_package),
    ("update", update),
    ("crash after the update", crash),
    ("undo", undo),
    ("backup", back_up),
    ("removal by mistake", remove),
    ("restore", restore),
    ("node replacement", replace_node),
    ("removal after the replacement", remove),
    ("restore after the replacement", restore),
    ("move to the new node", move),
]


def stages_of(life: Life) -> Stages:
    return [*STAGES, *(stage for feature in life.features for stage in feature.stages()), ("removal", remove)]
