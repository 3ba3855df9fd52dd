"""The cluster and the scenarios of the web UI benchmark. Each scenario yields one sample for each run."""
import contextlib
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from chromium import Chromium
from kit import OWN, PASSWORD, cluster
from lab_hosts import Hosts
from labkit import Lab, wait_until
from reading import go
from support.processes import cpu_seconds

RESOURCES, GROUP_SIZE, RUNS, LIMIT_S = 2000, 5, 3, 600
Sample = dict[str, float]

# Chromium reports only tasks of at least 50 ms, so the figure is 0 if all tasks are shorter.
OBSERVE_TASKS = """window.longestTask = 0;
  new PerformanceObserver((list) => longestTask = Math.max(longestTask, ...list.getEntries().map((one) => one.duration))).observe({type: 'longtask'})"""
NEXT_FRAME = "new Promise((done) => requestAnimationFrame(() => setTimeout(done)))"


def resources_xml() -> str:
    primitives = [f'<primitive id="app-{number}" class="ocf" provider="pacemaker" type="Dummy"/>' for number in range(RESOURCES)]
    groups = [f'<group id="group-{first}">{"".join(primitives[first:first + GROUP_SIZE])}</group>' for first in range(0, RESOURCES // 2, GROUP_SIZE)]
    return f"<resources>{''.join(groups + primitives[RESOURCES // 2:])}</resources>"


class Session:
    """A browser that is logged in to nodo1."""

    def __init__(self, lab: Lab, browser: Chromium) -> None:
        self.lab, self.browser, self.hostd = lab, browser, Hosts(lab).pids("nodo1", "relevo-hostd")
        browser.ask("Performance.enable", timeDomain="threadTicks")
        browser.ask("Page.addScriptToEvaluateOnNewDocument", source=OBSERVE_TASKS)
        browser.go(f"{OWN}/manage")
        browser.fill("[name=user]", "hacluster")
        browser.fill("[type=password]", PASSWORD)
        browser.press("Enter")
        self.wait_for_active(RESOURCES)

    def hostd_ms(self) -> float:
        return float(1000 * sum(cpu_seconds(pid) for pid in self.hostd))

    def browser_ms(self) -> float:
        return float(1000 * next(one["value"] for one in self.browser.ask("Performance.getMetrics")["metrics"] if one["name"] == "ThreadTime"))

    def wait_for_active(self, count: int) -> None:
        self.browser.wait_text(f"{count:,} / {count:,}", ".tiles [href='#/resources']", LIMIT_S)

    def wait_for_idle_hostd(self) -> None:
        def is_idle() -> bool:
            before = self.hostd_ms()
            time.sleep(1.5)
            return self.hostd_ms() - before < 20
        wait_until("relevo-hostd is idle", is_idle, LIMIT_S)

    def sample(self, action: Callable[[], object]) -> Sample:
        """The processor times include the work that follows the action, such as a new failover forecast."""
        self.wait_for_idle_hostd()
        self.browser.run("longestTask = 0")
        hostd, browser, began = self.hostd_ms(), self.browser_ms(), time.monotonic()
        action()
        self.browser.run(NEXT_FRAME)
        elapsed = 1000 * (time.monotonic() - began)
        self.wait_for_idle_hostd()
        return {"elapsed": elapsed, "hostd_cpu": self.hostd_ms() - hostd, "browser_cpu": self.browser_ms() - browser,
                "longest_task": self.browser.run("longestTask")}

    def load(self) -> Iterator[Sample]:
        """Reloads the overview."""
        for _ in range(RUNS):
            sample = self.sample(lambda: (self.browser.reload(), go(self.browser, "overview")))
            yield sample | {"browser_cpu": self.browser_ms()}  # a reload resets the counter

    def idle(self) -> Iterator[Sample]:
        """Leaves the overview open for 10 seconds."""
        yield self.sample(lambda: time.sleep(10))

    def navigate(self) -> Iterator[Sample]:
        """Opens eight views, one after the other."""
        views = ("resources", "resource/app-1500", "nodes", "constraints", "fencing", "events", "failovers", "overview")
        yield self.sample(lambda: [go(self.browser, view) for view in views])

    def search(self) -> Iterator[Sample]:
        """Types one character into the search of the resource table."""
        go(self.browser, "resources")
        self.browser.focus("[type=search]")
        for character in "199":
            yield self.sample(lambda: self.browser.type(character))
        go(self.browser, "overview")

    def update(self) -> Iterator[Sample]:
        """Disables or enables one resource with pcs, and waits until the overview shows the result."""
        def change(verb: str, active: int) -> None:
            self.lab.sh("nodo2", "pcs", "resource", verb, "app-1999")
            self.wait_for_active(active)
        for _ in range(2):
            yield self.sample(lambda: change("disable", RESOURCES - 1))
            yield self.sample(lambda: change("enable", RESOURCES))

    def standby(self) -> Iterator[Sample]:
        """Moves a third of the resources while the overview is open."""
        def drain() -> None:
            self.lab.sh("nodo2", "pcs", "node", "standby", "nodo3")
            self.lab.sh("nodo2", "crm_resource", "--wait", timeout=LIMIT_S)
            self.browser.wait("nodo3 to be empty", "document.querySelector('[data-node^=nodo3] .number').innerText === '0'", LIMIT_S)
            self.wait_for_active(RESOURCES)
        yield self.sample(drain)


@contextlib.contextmanager
def large_cluster() -> Iterator[Session]:
    with cluster("chromium", nodes=3) as (lab, key):
        Path(Hosts(lab).root("nodo1"), "run/resources.xml").write_text(resources_xml())
        lab.sh("nodo1", "sh", "-ec", """pcs resource delete VIP
            pcs resource defaults update resource-stickiness=100
            cibadmin --replace --scope resources --xml-file /run/resources.xml
            crm_resource --wait""", timeout=LIMIT_S)
        with Chromium(f"{lab.name}-client", key, validate=False) as browser:
            yield Session(lab, browser)
