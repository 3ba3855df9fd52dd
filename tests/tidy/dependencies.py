"""Checks which module may include which. docs/ARCHITECTURE.md describes the layers.

usage: dependencies.py SOURCE_DIR

A module is a directory with C++ files. Every module has an entry in MAY_INCLUDE, and inherits nothing from its parent.
An entry lists modules, or single headers of a module. The modules must not form a cycle.
"""
import graphlib
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath

TOP_DIRECTORIES = ("agents", "cli", "common", "membership", "resmgr")
INCLUDE = re.compile(r'\s*#\s*include\s*"([^"]+)"')

MESSAGES = ["common/message", "common/message/codes"]  # every module may include these; the second is generated
PURE_COMMON = ["common/base", "common/args", "common/xml", "common/config", "common/config/edit", "common/ipc",
               "common/sbd", "common/watchdog", "common/health", "common/witness"]
COMMON = [*PURE_COMMON, "common/io", "common/io/http", "common/io/tls", "common/log", "common/log/structured", "common/net", "common/systemd",
          "common/sbd/io", "common/script_scan", "common/watchdog/io", "common/witness/client", "common/version"]
GROUP_TYPES = "membership/groups/types.hpp"  # plain values that the clients of a process group also use
MEMBERSHIP_CORES = [f"membership/{name}" for name in
                    ("wire", "seal", "links", "totem", "groups", "quorum", "keys", "reload", "arbiter", "watchdog", "witness")]
MODEL = [*PURE_COMMON, "resmgr/model", "resmgr/rules", "resmgr/cib", "resmgr/history", "resmgr/secrets"]
PLAN = "resmgr/scheduler/plan.hpp"
SCHEDULER_INTERFACE = [PLAN, "resmgr/scheduler/plan_lookup.hpp", "resmgr/scheduler/scheduler.hpp"]
SCHEDULER_STAGES = [f"resmgr/scheduler/{name}" for name in
                    ("input", "scores", "placement", "actions", "ordering", "fence_devices", "holds")]
SCHEDULER = [*MODEL, "resmgr/scheduler", *SCHEDULER_STAGES]
OPERATION = "resmgr/executor/operation.hpp"
ENGINE = [*SCHEDULER, "resmgr/cib/attributes", "resmgr/transition", "resmgr/executor", "resmgr/fencer",
          "resmgr/events/alerts", "resmgr/takeover", GROUP_TYPES]
CONTROLLER_INTERFACE = ["resmgr/controller/types.hpp", "resmgr/controller/action_requests.hpp"]
CONTROLLER_PARTS = [f"resmgr/controller/{name}" for name in ("replica", "sync", "fencing", "local", "dc", "node", "proofs")]
SERVICES = [*COMMON, *SCHEDULER, "resmgr/secrets/store", "membership/client", GROUP_TYPES, "resmgr/client", "resmgr/cib/attributes",
            "resmgr/fencer", "resmgr/events/log", "resmgr/events/log/file", "resmgr/events/alerts",
            "resmgr/events/alerts/run", "resmgr/explain", "resmgr/edit", "resmgr/edit/vip", "resmgr/metadata",
            "resmgr/manifest", "resmgr/manifest/state", "resmgr/takeover", "resmgr/forecast", "resmgr/doctor",
            "resmgr/status", "resmgr/status/pacemaker", "resmgr/cib/acl", "resmgr/cib/offline", "resmgr/procedure",
            "resmgr/unit_guard", "resmgr/unit_guard/host", "resmgr/temporary", "resmgr/check_results", "resmgr/file_sync"]
SHARED = [*SERVICES, "cli/diagnosis/report",
          "cli/diagnosis/doctor", "cli/support", "cli/terminal", "cli/supervisor", "cli/session", "cli/hostd/protocol",
          "cli/hostd/schema", "cli/hostd/settings", "cli/hostd/client", "cli/admin/cluster", "cli/reports", "cli/admin/cib",
          "cli/admin/node", "cli/admin/resource", "cli/diagnosis/simulation", "cli/admin/sbd", "cli/plans/fencing",
          "cli/plans/service", "cli/diagnosis/trial", "cli/diagnosis/trial/plan", "cli/diagnosis/trial/sandbox", "cli/admin/witness"]
LEVEL = "membership/stack/level.hpp"  # a cluster setup checks that the releases of its hosts are compatible
AGENT = [*COMMON, "resmgr/model", "agents/lib"]

MAY_INCLUDE: dict[str, list[str]] = {
    # Base
    "common/message": [],
    "common/base": [],
    "common/args": ["common/base"],
    "common/version": [],
    "common/health": ["common/base"],
    "common/xml": ["common/base"],
    "common/config": ["common/base"],
    "common/config/edit": ["common/base", "common/config"],
    "common/ipc": ["common/base", GROUP_TYPES],
    "common/io": ["common/base"],
    "common/io/tls": ["common/base", "common/io"],
    "common/io/http": ["common/base", "common/io", "common/io/tls"],
    "common/log/structured": ["common/base", "common/io"],
    "common/log": ["common/base", "common/io", "common/log/structured"],
    "common/http": ["common/base"],
    "common/net": ["common/base", "common/io/fd.hpp"],
    "common/script_scan": ["common/base", "common/io"],
    "common/systemd": ["common/base", "common/io"],
    "common/sbd": ["common/base"],
    "common/sbd/io": ["common/base", "common/io", "common/sbd"],
    "common/witness": ["common/base", "common/config"],
    "common/witness/client": ["common/base", "common/io", "common/witness"],
    "common/watchdog": ["common/base", "common/config"],
    "common/watchdog/io": ["common/base", "common/io", "common/watchdog"],
    "membership/wire": [*PURE_COMMON, GROUP_TYPES],
    "membership/seal": PURE_COMMON,
    "membership/links": [*PURE_COMMON, "membership/wire", "membership/seal"],
    "membership/totem": [*PURE_COMMON, "membership/wire", GROUP_TYPES],
    "membership/groups": [*PURE_COMMON, "membership/wire", "membership/totem"],
    "membership/quorum": PURE_COMMON,
    "membership/keys": [*PURE_COMMON, "membership/seal"],
    "membership/reload": PURE_COMMON,
    "membership/arbiter": [*PURE_COMMON, "membership/quorum/device.hpp"],
    "membership/witness": [*PURE_COMMON, "membership/quorum/device.hpp"],
    "membership/watchdog": [*PURE_COMMON, "membership/quorum"],
    "membership/watchdog/host": [*COMMON, "membership/watchdog"],
    "membership/stack": [*PURE_COMMON, *MEMBERSHIP_CORES],
    "membership/client": [*COMMON, GROUP_TYPES],
    "membership/daemon": [*COMMON, *MEMBERSHIP_CORES, "membership/stack", "membership/client", "membership/watchdog/host"],
    "membership/corosync": [*PURE_COMMON, GROUP_TYPES],
    "membership/corosync/libraries": [*COMMON, GROUP_TYPES, "membership/corosync"],
    "membership/witnessd": [*COMMON, "common/http"],
    "membership/arbiterd": [*COMMON, "membership/arbiter"],
    # Model
    "resmgr/model": PURE_COMMON,
    "resmgr/rules": [*PURE_COMMON, "resmgr/model"],
    "resmgr/cib": [*PURE_COMMON, "resmgr/model", "resmgr/rules"],
    "resmgr/cib/attributes": MODEL,
    "resmgr/cib/acl": MODEL,
    "resmgr/cib/offline": [*MODEL, "resmgr/cib/acl"],
    "resmgr/secrets": [*PURE_COMMON, "resmgr/model", "resmgr/rules", "resmgr/cib"],
    "resmgr/secrets/store": [*COMMON, "resmgr/secrets"],
    "resmgr/history": [*PURE_COMMON, "resmgr/model"],
    "resmgr/access": [*MODEL, "resmgr/cib/acl", "resmgr/cib/attributes", "resmgr/events/log", "resmgr/temporary", "resmgr/file_sync"],
    "resmgr/client": [*COMMON, *MODEL, "resmgr/cib/acl", "resmgr/cib/attributes/private.hpp"],
    # Engine. A stage of the scheduler may include the stages before it.
    **{stage: [*MODEL, "resmgr/cib/attributes", *SCHEDULER_INTERFACE, *SCHEDULER_STAGES[:i]]
       for i, stage in enumerate(SCHEDULER_STAGES)},
    "resmgr/scheduler": [*MODEL, *SCHEDULER_STAGES],
    "resmgr/executor": [*PURE_COMMON, "resmgr/secrets/cipher.hpp", "resmgr/secrets/output_mask.hpp", "resmgr/model",
                        "common/systemd/types.hpp", "resmgr/unit_guard"],
    "resmgr/unit_guard": [*PURE_COMMON, "resmgr/model"],
    "resmgr/unit_guard/host": [*COMMON, "resmgr/unit_guard"],
    "resmgr/unit_guard/watch": [*SCHEDULER, "resmgr/file_sync", "resmgr/takeover", "resmgr/unit_guard"],
    "resmgr/fencer": [*SCHEDULER, OPERATION],
    "resmgr/manifest/state": SCHEDULER,
    "resmgr/temporary": [*MODEL, "resmgr/cib/acl", "resmgr/cib/attributes"],
    "resmgr/transition": [*PURE_COMMON, "resmgr/model", PLAN, "resmgr/scheduler/plan_lookup.hpp"],
    "resmgr/lease": ["common/base", "resmgr/model/instance_name.hpp"],
    "resmgr/lease/host": [*COMMON, "resmgr/lease"],
    "resmgr/assignment": PURE_COMMON,
    "resmgr/assignment/hook": [*COMMON, "resmgr/assignment", "resmgr/model", "resmgr/secrets", "resmgr/executor/outcome.hpp"],
    "resmgr/events/alerts": [*SCHEDULER, OPERATION],
    "resmgr/events/alerts/run": [*COMMON, "resmgr/events/alerts"],
    "resmgr/events/log": [*MODEL, "resmgr/manifest/state"],
    "resmgr/events/log/file": [*COMMON, "resmgr/events/log"],
    # Daemon. A part of the controller may include the parts before it.
    **{part: [*ENGINE, *CONTROLLER_INTERFACE, *CONTROLLER_PARTS[:i]] for i, part in enumerate(CONTROLLER_PARTS)},
    "resmgr/controller": [*ENGINE, *CONTROLLER_PARTS],
    "resmgr/daemon": [*COMMON, "agents/address", "resmgr/assignment", "resmgr/assignment/hook",
                      "resmgr/secrets/store", *ENGINE, "resmgr/controller", *CONTROLLER_PARTS, "resmgr/client", "membership/client",
                      "resmgr/access", "resmgr/check_results", "resmgr/file_sync", "resmgr/cib/acl", "resmgr/manifest/state", "resmgr/temporary",
                      "resmgr/lease", "resmgr/lease/host", "resmgr/unit_guard", "resmgr/unit_guard/host", "resmgr/unit_guard/watch",
                      "resmgr/events/alerts/run", "resmgr/events/log", "resmgr/events/log/file"],
    # Services
    "resmgr/dlm_fencing": [*PURE_COMMON, "resmgr/model"],
    "resmgr/dlm_fencing/library": [*COMMON, *MODEL, "resmgr/client", "resmgr/dlm_fencing", "membership/corosync/libraries/connection.hpp"],
    "resmgr/takeover": SCHEDULER,
    "resmgr/file_sync": [*SCHEDULER, "resmgr/takeover"],
    "resmgr/check_results": [*SCHEDULER, "resmgr/takeover"],
    "resmgr/forecast": [*SCHEDULER, "resmgr/takeover", "common/sbd", "membership/quorum"],
    "resmgr/notifier": [*SCHEDULER, "resmgr/file_sync", "resmgr/events/log", "resmgr/forecast", "resmgr/takeover"],
    "resmgr/explain": [*SCHEDULER, "resmgr/forecast"],
    "resmgr/doctor": [*SCHEDULER, "resmgr/cib/attributes", "resmgr/explain", "resmgr/forecast", "resmgr/takeover",
                      "resmgr/unit_guard", "resmgr/events/log", "resmgr/check_results"],
    "resmgr/manifest": [*SCHEDULER, "resmgr/manifest/state", "resmgr/edit", "resmgr/explain", "resmgr/forecast",
                        "resmgr/procedure", "resmgr/temporary"],
    "resmgr/edit": [*MODEL, "resmgr/cib/offline/schema_version.hpp", "resmgr/temporary"],
    "resmgr/procedure": [*MODEL, "resmgr/edit", "resmgr/forecast", "resmgr/scheduler/input", "resmgr/temporary"],
    "resmgr/edit/vip": [*MODEL, "resmgr/edit", "resmgr/explain"],
    "resmgr/metadata": [*COMMON, "resmgr/secrets/store", *MODEL, "resmgr/edit", OPERATION,
                        "resmgr/executor/environment.hpp", "resmgr/executor/outcome.hpp"],
    "resmgr/status/pacemaker": [*SCHEDULER, "resmgr/explain", "resmgr/forecast"],
    "resmgr/status": [*COMMON, "resmgr/takeover", *SCHEDULER, "resmgr/client", "resmgr/forecast", "resmgr/fencer", "resmgr/events/log",
                      "membership/quorum", "resmgr/explain", "resmgr/manifest/state", "resmgr/status/pacemaker", "resmgr/temporary",
                      "resmgr/check_results", "resmgr/file_sync"],
    # Shared by the front ends
    "cli/support": COMMON,
    "cli/terminal": COMMON,
    "cli/supervisor": [*SERVICES, "cli/support"],
    "cli/session": [*SERVICES, "cli/support", "cli/supervisor"],
    "cli/hostd/protocol": PURE_COMMON,
    "cli/hostd/schema": [*PURE_COMMON, "resmgr/client", "cli/hostd/protocol", "cli/plans/service"],
    "cli/hostd/settings": [*COMMON, "cli/hostd/protocol"],
    "cli/hostd/client": [*COMMON, "resmgr/client", "cli/support", "cli/hostd/protocol", "cli/hostd/settings"],
    "cli/admin/cluster": [*SERVICES, "cli/support", "cli/supervisor", "cli/session", "cli/hostd/protocol",
                          "cli/hostd/client", "cli/hostd/settings", "cli/reports", "cli/admin/resource", "cli/plans/service", "cli/admin/witness"],
    "cli/admin/witness": [*SERVICES, "cli/support", "cli/supervisor", "cli/session", "cli/hostd/protocol", "cli/hostd/client"],
    "cli/reports": [*SERVICES, "cli/plans/service", "cli/support", "cli/supervisor", "cli/session"],
    "cli/admin/cib": [*SERVICES, "cli/support", "cli/session"],
    "cli/admin/alerts": [*SERVICES, "common/http", "resmgr/notifier", "cli/support", "cli/session", "cli/admin/cib"],
    "cli/admin/node": [*SERVICES, "cli/support", "cli/supervisor", "cli/session", "cli/admin/cib"],
    "cli/admin/resource": [*SERVICES, "cli/support", "cli/session", "cli/admin/cib"],
    "cli/diagnosis/simulation": [*SERVICES, "cli/support", "cli/session"],
    "cli/admin/sbd": [*SERVICES, "cli/support", "cli/supervisor", "cli/session", "cli/hostd/protocol", "cli/hostd/client",
                      "cli/admin/cluster", "cli/admin/cib"],
    # A status query proves something only if it is built like the executor's fence calls.
    "cli/diagnosis/doctor": [*SERVICES, "cli/support", "cli/supervisor", "cli/session", "cli/hostd/protocol", "cli/hostd/client",
                   "cli/plans/service", "resmgr/assignment/hook", "resmgr/executor/fence_agent.hpp", "resmgr/executor/outcome.hpp"],
    "cli/plans/fencing": [*SCHEDULER, "resmgr/edit", "resmgr/doctor", "resmgr/explain", "resmgr/forecast"],
    "cli/plans/service": [*SCHEDULER, "resmgr/edit", "resmgr/edit/vip", "resmgr/forecast", "resmgr/procedure", "resmgr/takeover",
                    "resmgr/doctor", "resmgr/unit_guard", "resmgr/temporary", "resmgr/file_sync", "cli/hostd/protocol", "cli/plans/mirror"],
    "cli/plans/mirror": [*PURE_COMMON, "resmgr/model", "resmgr/takeover", "cli/hostd/protocol"],
    "cli/admin/mirror": [*SHARED, "cli/admin/signing", "cli/plans/mirror"],
    "cli/plans/files": [*PURE_COMMON, "resmgr/file_sync", "resmgr/takeover", "cli/hostd/protocol"],
    "cli/admin/signing": [*SERVICES, "cli/supervisor", "cli/hostd/protocol", "cli/hostd/client", "cli/hostd/core/identity.hpp"],
    "cli/admin/files/disk": [*SERVICES, "cli/support", "cli/diagnosis/doctor", "cli/plans/files"],
    "cli/admin/files": [*SHARED, "cli/admin/signing", "cli/admin/files/disk", "cli/plans/files"],
    "cli/diagnosis/trial/plan": [*SCHEDULER, "resmgr/edit", "resmgr/doctor", "resmgr/takeover", "cli/hostd/protocol", "cli/plans/service",
                                 "cli/plans/files"],
    "cli/diagnosis/trial/sandbox": [*SERVICES, "cli/support", "cli/diagnosis/doctor", "cli/diagnosis/trial/plan", "resmgr/executor/outcome.hpp",
                                    "cli/admin/files/disk"],
    "cli/diagnosis/trial": [*SERVICES, "cli/support", "cli/diagnosis/doctor", "cli/hostd/client", "cli/diagnosis/trial/plan", "cli/diagnosis/trial/sandbox"],
    "cli/plans/run": [*MODEL, "resmgr/edit", "resmgr/edit/vip", "resmgr/manifest", "cli/hostd/protocol"],
    "cli/plans/update": [*SCHEDULER, "resmgr/forecast", "resmgr/takeover", "cli/hostd/protocol"],
    "cli/diagnosis/report/content": MODEL,
    "cli/diagnosis/report": [*SERVICES, "cli/support", "cli/session", "cli/diagnosis/doctor", "cli/hostd/protocol", "cli/hostd/client",
                           "cli/diagnosis/report/content"],
    "cli/compat/tool": SHARED,
    # Front ends
    "cli/commands/cluster": [*SHARED, "membership/seal"],  # writes key files
    "cli/commands/api": SHARED,
    "cli/commands/apply": SHARED,
    "cli/commands/doctor": SHARED,
    "cli/commands/drill": SHARED,
    "cli/commands/explain": SHARED,
    "cli/commands/fencing": [*SHARED, "membership/arbiter/proof.hpp"],
    "cli/commands/history": SHARED,
    "cli/commands/hosts": SHARED,
    "cli/commands/membership": SHARED,
    "cli/commands/metrics": SHARED,
    "cli/commands/mon": SHARED,
    "cli/commands/quorum": SHARED,
    "cli/commands/report": SHARED,
    "cli/commands/run": [*SHARED, "cli/plans/run", "membership/seal",  # checks key files
                         "agents/tracker"],  # knows which checks need no program
    "cli/commands/secret": SHARED,
    "cli/commands/service": [*SHARED, "cli/admin/files", "cli/admin/mirror", "cli/admin/signing"],
    "cli/commands/update": [*SHARED, "cli/plans/update", "cli/admin/signing", "cli/hostd/core"],
    "cli/commands/vip": SHARED,
    "cli/compat/corosync": [*SHARED, "cli/compat/tool"],
    "cli/compat/crmsh/language": [*MODEL, "resmgr/edit"],
    "cli/compat/crmsh": [*SHARED, "cli/compat/crmsh/language"],
    "cli/compat/pacemaker": [*SHARED, "cli/compat/tool"],
    "cli/compat/pacemaker/crm_mon": [*SHARED, "cli/compat/tool"],
    "cli/compat/pacemaker/crm_simulate": [*SHARED, "cli/compat/tool"],
    "cli/compat/pcs": [*SHARED, "cli/admin/alerts"],
    "cli/compat/sbd": SHARED,
    "cli/import/keepalived": [*SHARED, "cli/plans/run", "cli/import/keepalived/commands"],
    "cli/import/keepalived/commands": ["common/base", "common/health"],
    "cli/import/pacemaker": SHARED,
    "cli/lab": [*COMMON, "resmgr/model", "cli/support"],
    "cli/hostd/web": [],
    "cli/hostd/core": SHARED,
    "cli/hostd/helper": [*SHARED, LEVEL, "cli/hostd/core"],
    "cli/hostd/daemon": [*SHARED, LEVEL, "cli/hostd/core", "cli/hostd/helper"],
    "cli/hostd/api": [*SHARED, "cli/hostd/core", "cli/hostd/daemon", "cli/hostd/web"],
    "cli/hostd/pcsd": [*SHARED, "cli/hostd/core", "cli/hostd/daemon", "cli/hostd/api"],
    "cli/hostd/metrics/render": [*SCHEDULER, "resmgr/events/log", "resmgr/forecast", "resmgr/status/pacemaker",
                                 "resmgr/manifest/state", "resmgr/takeover", "resmgr/check_results"],
    "cli/hostd/metrics/endpoints": [*SHARED, "cli/hostd/core", "cli/hostd/metrics/render"],
    "cli/hostd/metrics": [*SHARED, "cli/hostd/core", "cli/hostd/daemon", "cli/hostd/api", "cli/hostd/metrics/endpoints"],
    "cli/hostd/metricsd": [*SHARED, "cli/hostd/core", "cli/hostd/metrics/endpoints", "cli/hostd/metrics/render"],
    "cli/hostd": [*SHARED, "cli/hostd/metrics", "cli/hostd/daemon", "cli/hostd/helper", "cli/hostd/pcsd"],
    # Agents
    "agents": [],
    "agents/address": AGENT,
    "agents/hooks": [*COMMON, "common/http", "agents/hooks/providers"],
    "agents/hooks/providers": ["common/base"],
    "agents/lib": [*COMMON, "resmgr/model"],
    "agents/probes": [*COMMON, "resmgr/model", "agents/tracker"],
    "agents/tracker": [*PURE_COMMON, "resmgr/model"],
    "agents/ocf/resource.d/heartbeat/Dummy": AGENT,
    "agents/ocf/resource.d/heartbeat/IPaddr2": [*AGENT, "agents/address", "resmgr/lease", "resmgr/lease/host"],
    "agents/ocf/resource.d/pacemaker/Dummy": AGENT,
    "agents/ocf/resource.d/relevo/healthcheck": [*AGENT, "agents/probes"],
    "agents/ocf/resource.d/relevo/tracker": [*AGENT, "agents/probes", "agents/tracker"],
}
# cli/main.cpp selects the front end.
MAY_INCLUDE["cli"] = [*SHARED, "cli/lab", "cli/admin/alerts",
                      *(name for name in MAY_INCLUDE if name.startswith(("cli/commands/", "cli/compat/", "cli/import/")))]


def module_of(path: str) -> str:
    return str(PurePosixPath(path).parent)


def includes(text: str) -> Iterator[tuple[int, str]]:
    for number, line in enumerate(text.split("\n"), 1):
        if found := INCLUDE.match(line):
            yield number, found.group(1)


def check_file(path: str, text: str) -> Iterator[str]:
    """Yields a finding for each include that the module of the file may not have."""
    module = module_of(path)
    if module not in MAY_INCLUDE:
        yield f"{path}:1: the directory {module} has no entry in tests/tidy/dependencies.py"
        return
    allowed = {module, *MESSAGES, *MAY_INCLUDE[module]}
    for number, header in includes(text):
        if header.split("/")[0] not in (*TOP_DIRECTORIES, "tests"):
            yield f"{path}:{number}: include '{header}' by its path from the root of the repository"
        elif header not in allowed and module_of(header) not in allowed:
            yield f"{path}:{number}: {module} may not include {header}"


def find_cycle(may_include: dict[str, list[str]]) -> list[str]:
    """Returns a cycle of modules, or an empty list. Single headers do not count: they break a cycle on purpose."""
    try:
        graphlib.TopologicalSorter({module: set(used) & set(may_include) for module, used in may_include.items()}).prepare()
    except graphlib.CycleError as error:
        return list(error.args[1])
    return []


def check_tables(sources: dict[str, str]) -> Iterable[str]:
    """Yields a finding for a cycle, and for each entry that no longer matches the sources."""
    if cycle := find_cycle(MAY_INCLUDE):
        yield f"MAY_INCLUDE allows a cycle: {' <- '.join(cycle)}"
    existing = {*sources, *map(module_of, sources)}
    for name in sorted({*MAY_INCLUDE, *(name for used in MAY_INCLUDE.values() for name in used)} - existing):
        yield f"MAY_INCLUDE names {name}, which does not exist"


def main() -> int:
    root = Path(sys.argv[1])
    sources = {path.relative_to(root).as_posix(): path.read_text(encoding="utf-8")
               for top in TOP_DIRECTORIES for path in sorted((root / top).rglob("*.[ch]pp"))}
    findings = [*check_tables(sources), *(finding for path, text in sources.items() for finding in check_file(path, text))]
    print(*findings, f"{len(sources)} files in {len(MAY_INCLUDE)} modules, {len(findings)} findings", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
