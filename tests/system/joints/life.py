"""What the stages, the features and the invariants share: the lab, the state that it should have, and the failed checks."""
import contextlib
import json
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from subprocess import TimeoutExpired
from typing import Any, TypeVar
from xml.etree import ElementTree

from client import Client, Copy
from front_ends import Api, Command, FrontEnd, Options, Reply, execute
from labkit import VIP, Lab, Ownership
from package import APP, PORTS

SERVICE = "shop"
SERVICE_TARGET = f"{VIP}:{PORTS[APP]}"
PATIENCE = 60  # seconds until a missing result counts as a failure
T = TypeVar("T")
Stages = list[tuple[str, Callable[["Life"], None]]]


class Feature:
    """One factor of the test. A row calls the hooks of the features that it has, in the order of features.FEATURES."""

    def prepare_host(self, life: "Life", node: str) -> None:
        """Prepares a host before it joins the cluster."""

    def before_add(self, life: "Life") -> None:
        """Configures the cluster, or changes the options of the service."""

    def after_add(self, life: "Life") -> None:
        """Configures what needs the service."""

    def before_restore(self, life: "Life") -> None:
        """Does what the front end needs to restore the backup."""

    def after_join(self, life: "Life") -> None:
        """Does what the manual asks for after a node has been replaced."""

    def check(self, life: "Life") -> None:
        """Checks the feature's own invariants after each stage."""

    def stages(self) -> Stages:
        """Returns the feature's own stages. They precede the final removal."""
        return []


@dataclass
class Stage:
    """What the current stage has done, and what it is allowed to cause."""
    name: str
    source: str  # the node of the virtual IP at the beginning
    serving: Copy | None = None  # the copy that answered there
    was_everywhere: bool = False
    began: float = field(default_factory=time.monotonic)
    output: str = ""  # everything that the front end has told the administrator
    may_restart: bool = False
    may_move: bool = False
    lost_node: str = ""
    ends_life: bool = False  # set while an error would leave nothing for the later stages to work on


class Life:
    def __init__(self, lab: Lab, features: list[Feature], client: Client, ownership: Ownership) -> None:
        self.lab, self.features, self.client, self.ownership = lab, features, client, ownership
        self.command, self.api = Command(lab), Api(lab)
        self.front_end: FrontEnd = self.api
        self.units = [APP]
        self.options: Options = {"vips": [VIP]}
        self.stage = Stage("create the cluster", "nodo1")
        self.failures: dict[str, list[str]] = {}  # the stages in which each check has failed
        self.backup = ""

        # The state that the cluster should have.
        self.members = ["nodo1", "nodo2"]
        self.holder = "nodo1"
        self.has_service = self.is_everywhere = False
        self.version = 1
        self.boots: dict[str, int] = {}  # the first process of each host

    @property
    def standby(self) -> str:
        return next(node for node in self.members if node != self.holder)

    def check(self, condition: object, what: str, found: object = "") -> bool:
        """Records a failure, and lets the life continue."""
        if not condition:
            text = what + (f". Found: {found}" if found != "" else "")
            self.failures.setdefault(text, []).append(self.stage.name)
            print(f"FAIL {self.stage.name}: {text}", flush=True)
        return bool(condition)

    def check_soon(self, read: Callable[[], T], is_right: Callable[[Any], object], what: str, limit: float = PATIENCE) -> T:
        """Like check(), for a result that may need some time. Returns the last value."""
        end = time.monotonic() + limit
        while not is_right(value := read()) and time.monotonic() < end:
            time.sleep(0.3)
        self.check(is_right(value), what, value)
        return value

    @contextlib.contextmanager
    def continuing(self) -> Iterator[None]:
        """Records a failed command as a failed check, and continues after the block."""
        try:
            yield
        except (AssertionError, TimeoutExpired) as error:
            self.check(False, "a step was abandoned", error)

    def perform(self, reply: Reply) -> None:
        """Prints an operation of the front end, and fails if it was refused."""
        print(f"{reply.request}\n{reply.text[:2000]}", flush=True)
        self.stage.output += reply.text + "\n"
        assert reply.is_accepted, f"{reply.request}: {reply.text[:600]}"

    def shell(self, line: str, node: str = "") -> str:
        """Runs a command as root, by default on the node of the virtual IP."""
        reply = execute(self.lab, node or self.holder, line)
        assert reply.is_accepted, f"{reply.request}: {reply.text}"
        return reply.text

    def wait_served_by(self, node: str, why: str) -> None:
        """Waits for a failover. If none happens, the life continues on the node that serves the client."""
        copy = self.check_soon(lambda: self.client.ask(SERVICE_TARGET), lambda copy: copy and copy.node == node,
                               f"{node} serves the client after {why}")
        if copy:
            self.holder = copy.node

    def wait_idle(self) -> None:
        self.shell(f"crm_resource --wait --timeout={PATIENCE}s")

    def cib(self) -> ElementTree.Element:
        return ElementTree.fromstring(self.shell("cibadmin --query"))

    def status(self, node: str = "") -> Any:
        return json.loads(self.lab.sh(node or self.holder, "relevo", "status", "--json"))

    def resources_of_app(self) -> list[str]:
        """Returns the ID of the main unit's primitive, followed by those of the groups and clones around it."""
        primitive = f"primitive[@type='{APP}']"
        resources = self.cib().iterfind("configuration/resources//*")
        return [one.attrib["id"] for one in resources
                if (one.tag, one.get("type")) == ("primitive", APP) or one.find(f".//{primitive}") is not None][::-1]
