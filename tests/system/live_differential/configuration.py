"""Builds the CIB configuration from which a scenario starts. Loading XML is much faster than running the original pcs."""
from collections.abc import Mapping, Sequence

HOSTS = ("nodo1", "nodo2", "nodo3")
NODE1, NODE2, NODE3 = NODES = tuple(f"{host}.example.com" for host in HOSTS)
AGENT = "ocf:test:Recorder"
# The intervals are short, because the test must observe the monitors after every step.
MONITOR = 'name="monitor" interval="500ms" timeout="20s"'
ROLE_MONITORS = ('name="monitor" interval="500ms" timeout="20s" role="Promoted"',
                 'name="monitor" interval="600ms" timeout="20s" role="Unpromoted"')
PROPERTIES = {
    "stonith-enabled": "false",
    "dc-deadtime": "5s",  # a new Pacemaker cluster waits this long before it elects a controller
    # Pacemaker would otherwise run unrelated actions one after the other on a small or busy machine.
    "load-threshold": "10000%",
    "node-action-limit": "16",
}


def attributes(tag: str, set_id: str, values: Mapping[str, object]) -> str:
    pairs = "".join(f'<nvpair id="{set_id}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())
    return f'<{tag} id="{set_id}">{pairs}</{tag}>' if pairs else ""


def meta_attributes(owner: str, values: Mapping[str, object]) -> str:
    return attributes("meta_attributes", f"{owner}-meta_attributes", {name.replace("_", "-"): value for name, value in values.items()})


def primitive(name: str, operations: Sequence[str] = (MONITOR,), **meta: object) -> str:
    """In this and the following functions, an underscore in the name of a meta attribute stands for a hyphen."""
    ops = "".join(f'<op id="{name}-op{number}" {operation}/>' for number, operation in enumerate(operations))
    parameters = attributes("instance_attributes", f"{name}-instance_attributes", {"fixed": "a", "tunable": "a"})
    return (f'<primitive id="{name}" class="ocf" provider="test" type="Recorder">'
            f"{parameters}{meta_attributes(name, meta)}<operations>{ops}</operations></primitive>")


def group(name: str, *members: str) -> str:
    return f'<group id="{name}">{"".join(map(primitive, members))}</group>'


def clone(name: str, member: str = "", **meta: object) -> str:
    """Returns the clone NAME-clone, which has notifications. `member` replaces the primitive NAME.

    With less stickiness, Pacemaker moves instances to the preferred nodes by their numbers, which depend on chance.
    """
    member = member or primitive(name, ROLE_MONITORS if meta.get("promotable") else (MONITOR,))
    values = {"notify": "true", "resource-stickiness": 100, **meta}
    return f'<clone id="{name}-clone">{member}{meta_attributes(f"{name}-clone", values)}</clone>'


def order(first: str, then: str, first_action: str = "start") -> str:
    return f'<rsc_order id="{first}-then-{then}" first="{first}" first-action="{first_action}" then="{then}" then-action="start"/>'


def colocation(dependent: str, primary: str, role: str = "Started") -> str:
    return f'<rsc_colocation id="{dependent}-with-{primary}" rsc="{dependent}" with-rsc="{primary}" with-rsc-role="{role}" score="INFINITY"/>'


def location(resource: str, node: str, score: int) -> str:
    return f'<rsc_location id="{resource}-on-{node}" rsc="{resource}" node="{node}" score="{score}"/>'


def configuration(resources: str = "", constraints: str = "") -> str:
    """Returns a configuration section without ties between nodes.

    Every resource prefers the first node, then the second. So does the promoted role of the resource "db".
    """
    nodes = preferences = ""
    for number, node in enumerate(NODES, 1):
        rank = len(NODES) + 1 - number
        scores = attributes("instance_attributes", f"nodes-{number}", {"master-db": 1000 * rank})
        nodes += f'<node id="{number}" uname="{node}">{scores}</node>'
        preferences += f'<rsc_location id="preference{number}" rsc-pattern=".*" node="{node}" score="{10 * rank}"/>'
    properties = attributes("cluster_property_set", "cib-bootstrap-options", PROPERTIES)
    return (f"<configuration><crm_config>{properties}</crm_config><nodes>{nodes}</nodes><resources>{resources}</resources>"
            f"<constraints>{preferences}{constraints}</constraints></configuration>")
