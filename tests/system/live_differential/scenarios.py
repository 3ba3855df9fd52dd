"""The scenarios: a configuration to start from, and the commands that an administrator then runs.

Unless a scenario says otherwise, all resources start on nodo1, and "db" is promoted there.
"""
import dataclasses

from configuration import AGENT, MONITOR, NODE1, NODE2, NODE3, clone, colocation, group, location, order, primitive

# Each product has its own commands for these two steps.
START_NODE = "(start the cluster on this node)"
STOP_NODE = "(stop the cluster on this node)"


@dataclasses.dataclass(frozen=True)
class Step:
    command: str
    host: str = "nodo1"
    awaits: str = ""  # a failed monitor that must occur before the cluster can count as idle


@dataclasses.dataclass(frozen=True)
class Scenario:
    name: str
    resources: str
    steps: tuple[Step, ...]
    constraints: str
    ordered: tuple[str, ...]  # the primitives that a group or order constraints put into one sequence
    preparation: tuple[tuple[str, str], ...]  # hosts and their commands, which run before the first step


def scenario(name: str, resources: str, *steps: str | Step, constraints: str = "", ordered: str = "",
             preparation: tuple[tuple[str, str], ...] = ()) -> Scenario:
    return Scenario(name, resources, tuple(Step(step) if isinstance(step, str) else step for step in steps), constraints,
                    tuple(ordered.split()), preparation)


def fail_once(host: str, resource: str, action: str) -> tuple[tuple[str, str]]:
    """Returns a preparation that makes the next call of an action fail."""
    return ((host, f"echo 1 > /run/recorder/{resource}.{action}.once"),)


def running(resource: str, *hosts: str) -> tuple[tuple[str, str], ...]:
    """Returns a preparation that starts a resource outside the cluster."""
    return tuple((host, f"echo started > /run/recorder/{resource}.state") for host in hosts)


def crash(host: str, resource: str) -> Step:
    return Step(f"rm /run/recorder/{resource}.state", host, awaits=f"{host} {resource} monitor-500ms=7")


WEB = primitive("web")
STACK = group("stack", "disk", "app", "ip")
MEMBERS = "disk app ip"
CACHE = clone("cache")
DB = clone("db", promotable="true")
VM = primitive("vm", allow_migrate="true")
WEB_ON_PRIMARY = order("db-clone", "web", "promote") + colocation("web", "db-clone", "Promoted")
OP = "op monitor interval=500ms"
MOVE_VM = f"pcs resource move-with-constraint vm {NODE2}"

SCENARIOS = [
    # Single resources
    scenario("create_delete", "", f"pcs resource create web {AGENT} fixed=a {OP}", "pcs resource delete web"),
    scenario("disable_enable", WEB, "pcs resource disable web", "pcs resource enable web"),
    scenario("move", primitive("web", resource_stickiness=100), f"pcs resource move web {NODE3}"),
    scenario("ban_clear", WEB, f"pcs resource ban web {NODE1}", "pcs resource clear web"),
    scenario("refresh", WEB, "pcs resource refresh web"),
    scenario("found_running", "", f"pcs resource create web {AGENT} {OP} meta resource-stickiness=100",
             preparation=running("web", "nodo2")),
    scenario("found_running_twice", "", f"pcs resource create web {AGENT} {OP}", preparation=running("web", "nodo1", "nodo3")),

    # Parameters and operations
    scenario("reloadable_parameter", STACK, "pcs resource update app tunable=b", ordered=MEMBERS),
    scenario("fixed_parameter", STACK, "pcs resource update app fixed=b", ordered=MEMBERS),
    scenario("both_parameters", WEB, "pcs resource update web fixed=b tunable=b"),
    scenario("remove_add_parameter", WEB, "pcs resource update web tunable=", "pcs resource update web fixed=",
             "pcs resource update web tunable=c"),
    scenario("monitor_interval_timeout", WEB, "pcs resource update web op monitor interval=600ms timeout=20s",
             "pcs resource update web op monitor interval=600ms timeout=30s"),
    scenario("add_remove_monitor", WEB, "pcs resource op add web monitor interval=700ms OCF_CHECK_LEVEL=10",
             "pcs resource op remove web-op0"),
    scenario("operation_defaults", primitive("web", ('name="monitor" interval="500ms"',)), "pcs resource op defaults update timeout=40s",
             "pcs resource update web op start timeout=50s; pcs resource meta web owner=sales; pcs resource restart web"),

    # Maintenance
    scenario("standby", STACK + CACHE, f"pcs node standby {NODE1}", f"pcs node unstandby {NODE1}", ordered=MEMBERS),
    scenario("node_maintenance", WEB + CACHE, f"pcs node maintenance {NODE1}", f"pcs node unmaintenance {NODE1}"),
    scenario("maintenance_mode", WEB + DB, "pcs property set maintenance-mode=true", "pcs property set maintenance-mode=false"),
    scenario("parameter_in_maintenance", WEB + primitive("app"), "crm_attribute --name maintenance-mode --update true",
             "pcs resource update web fixed=b; pcs resource update app tunable=b", "crm_attribute --name maintenance-mode --delete"),
    scenario("unmanage_manage", WEB, "pcs resource unmanage web", "pcs resource disable web", "pcs resource manage web"),
    scenario("unmanage_monitor", WEB, "pcs resource unmanage web --monitor", "pcs resource manage web --monitor"),
    scenario("stop_start_node", WEB + CACHE, Step(STOP_NODE, "nodo3"), Step(START_NODE, "nodo3"), constraints=location("web", NODE3, 100)),

    # Groups and constraints
    scenario("restart_member", STACK, "pcs resource restart app", ordered=MEMBERS),
    scenario("insert_member", STACK, f"pcs resource create log {AGENT} {OP} --group stack --after disk", ordered="disk log app ip"),
    scenario("remove_member", STACK, "pcs resource group remove stack app", "pcs resource delete disk", ordered="disk ip"),
    scenario("reorder_members", STACK, "pcs resource group add stack ip --before app", "pcs resource disable stack", ordered=MEMBERS),
    scenario("add_order", WEB + primitive("app"), "pcs constraint order app then web", "pcs resource disable app", ordered="app web"),
    scenario("add_colocation", WEB + primitive("app"), "pcs constraint colocation add web with app -INFINITY",
             "pcs constraint colocation remove web app"),

    # Clones
    scenario("clone_unclone", WEB, "pcs resource clone web meta notify=true resource-stickiness=100", "pcs resource unclone web"),
    scenario("clone_max", clone("cache", clone_max=2), "pcs resource meta cache-clone clone-max=3"),
    scenario("clone_parameters", CACHE, "pcs resource update cache tunable=b", "pcs resource update cache fixed=b"),
    scenario("unique_clone", clone("cache", globally_unique="true", clone_node_max=1), "pcs resource meta cache-clone clone-max=2",
             f"pcs resource ban cache-clone {NODE1}"),
    scenario("cloned_group", clone("stack", group("stack", "disk", "app"), interleave="true"), f"pcs node standby {NODE2}",
             f"pcs node unstandby {NODE2}", ordered="disk app"),
    scenario("create_promotable", "", f"pcs resource create db {AGENT} {OP} role=Promoted promotable notify=true resource-stickiness=100",
             "pcs resource disable db-clone"),
    scenario("switchover", DB + WEB, f"pcs resource move-with-constraint db-clone {NODE2} --promoted",
             constraints=WEB_ON_PRIMARY, ordered="db web"),
    scenario("standby_primary", DB + WEB, f"pcs node standby {NODE1}", constraints=WEB_ON_PRIMARY, ordered="db web"),

    # Failures
    scenario("failed_monitor", STACK, crash("nodo1", "app"), "pcs resource cleanup app", ordered=MEMBERS),
    scenario("migration_threshold", primitive("web", migration_threshold=2), crash("nodo1", "web"), crash("nodo1", "web"),
             "pcs resource cleanup web"),
    scenario("failed_start", primitive("web", target_role="Stopped"), "pcs resource enable web", "pcs resource cleanup web",
             preparation=fail_once("nodo1", "web", "start")),
    scenario("failed_stop", WEB, "pcs resource disable web", "pcs resource cleanup web", preparation=fail_once("nodo1", "web", "stop")),
    scenario("failed_primary", DB, crash("nodo1", "db")),
    scenario("failed_reload", WEB, "pcs resource update web tunable=b", preparation=fail_once("nodo1", "web", "reload-agent")),
    scenario("on_fail_standby", primitive("web", (MONITOR + ' on-fail="standby"',)) + primitive("app"), crash("nodo1", "web"),
             "pcs resource cleanup web"),
    scenario("on_fail_block", primitive("web", (MONITOR + ' on-fail="block"',)),
             Step("echo 1 > /run/recorder/web.monitor.once", awaits="nodo1 web monitor-500ms=1"), "pcs resource cleanup web"),

    # Live migration
    scenario("live_migration", VM, MOVE_VM, f"pcs node standby {NODE2}"),
    scenario("migration_with_storage", VM + CACHE, f"pcs node standby {NODE1}",
             constraints=order("cache-clone", "vm") + colocation("vm", "cache-clone"), ordered="cache vm"),
    scenario("failed_migrate_to", VM, MOVE_VM, "pcs resource cleanup vm", preparation=fail_once("nodo1", "vm", "migrate_to")),
    scenario("failed_migrate_from", VM, MOVE_VM, "pcs resource cleanup vm", preparation=fail_once("nodo2", "vm", "migrate_from")),
]

# Pacemaker runs the first of these, and Relevo the second. The comparison must notice the reversed group,
# the other parameter, the additional resource and its monitor.
PLANTED = (
    scenario("planted", group("stack", "disk", "app"), "crm_resource --resource disk --set-parameter fixed --parameter-value b", ordered="disk app"),
    scenario("planted", group("stack", "app", "disk", "web"), "crm_resource --resource app --set-parameter fixed --parameter-value c",
             ordered="disk app"),
)
