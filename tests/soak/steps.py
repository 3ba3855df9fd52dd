"""The steps of `make soak`: each distinct case once, with fixed seeds. search.py repeats the random ones with new seeds.

Every test of the level soak in tests/levels.txt is a step. The tables below add the runs that CMake does not declare.
A step's name begins with its area. A step should take at most about 20 minutes, because an interrupted one starts again.
"""
import re
import shlex
import sys
from pathlib import Path

from schedule import BUSY_LAB, IDLE_TIME, QUIET_LAB, SYSTEM_TEST, WHOLE_MACHINE, Step

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))

from declared_tests import Test, level_of, read_levels, read_tests

# The steps without inputs must fit into this time on this many processors. test_soak.py checks that.
LIMIT_MINUTES, REFERENCE_PROCESSORS = 120, 2
SYSTEM = "python3 tests/system"
CHAOS = f"{SYSTEM}/chaos/chaos.py"
CORPUS = "../shared/corpus"
# For each kind of cluster, the simulator runs one hour for each seed from 1 to this number. removed_fixes.py measures these seeds.
LAST_SIMULATED_SEED = {"--fencing": 250, "--watchdog": 100, "--witness": 100, "": 50}


def simulation_name(kind: str) -> str:
    return f"simulation.{kind.removeprefix('--') or 'no_fencing'}"


def guest(name: str, arguments: str, processors: float, *inputs: str) -> Step:
    """Returns a step that boots the packages of `make deb`. The guests' system is an input of each step that has inputs."""
    system = ("tests/guests/guest.py", "tests/guests/image.py", "tests/guests/files") if inputs else ()
    return Step(f"guest.{name}", f"python3 tests/guests/{arguments}", processors, "guests", prerequisite="guest.packages", inputs=inputs + system)


def dist(name: str, command: str, processors: float, *inputs: str, limit_minutes: float = 60) -> Step:
    """Returns a step that tests the packages of `make dist`."""
    return Step(f"dist.{name}", command, processors, "dist", limit_minutes, prerequisite="dist.packages", inputs=inputs)


# These steps run for every change of the programs. One that has the name of a declared test replaces that test, and covers its cases.
REGULAR_STEPS = [
    Step("plans.differential", "unshare --net python3 tests/scheduler/crm_simulate/differential.py --binary {build}/bin/compat/crm_simulate", 1),
    *(Step(simulation_name(kind), f"{{build}}/tests/relevo_sim_cluster {kind} --long --jobs 2 1 {last}", IDLE_TIME)
      for kind, last in LAST_SIMULATED_SEED.items()),
    Step("simulation.takeovers", "{build}/tests/relevo_sim_cluster --takeovers --long --jobs 2 1 32", IDLE_TIME),
    Step("simulation.forecasts", "{build}/tests/relevo_sim_cluster --forecasts --jobs 2 101 500", IDLE_TIME),

    Step("chaos", f"{CHAOS} --supervisor --clusters 3,2a,2,2f,3f,2wd --jobs 2 --rounds 18 --seed 1", 1),
    Step("chaos.no_fencing", f"{CHAOS} --clusters 3,2a,5,2 --jobs 2 --rounds 20 --seed 2", 1),
    Step("chaos.fencing", f"{CHAOS} --fencing --jobs 5 --rounds 27 --seed 3", 2),
    Step("chaos.watchdog", f"{CHAOS} --watchdog --jobs 5 --rounds 21 --seed 4", 2),
    Step("chaos.witness", f"{CHAOS} --witness --jobs 4 --rounds 24 --seed 5", 2),
    Step("chaos.takeovers", f"{CHAOS} --clusters 2tf,2btw,2twd --jobs 3 --rounds 6 --seed 23", BUSY_LAB),
    Step("chaos.long_outages", f"{CHAOS} --clusters 2f,2af,3f --only device_outage --slow 100 --jobs 3 --rounds 3 --seed 6", BUSY_LAB),
    Step("chaos.addresses", f"{SYSTEM}/chaos/addresses.py 7 1", BUSY_LAB),
    Step("vip.provider_outage", f"{SYSTEM}/vip/routed.py outage", QUIET_LAB),
    *(Step(f"endurance.power_off_{profile}", f"{SYSTEM}/endurance/endurance.py power-off 3 {profile}", BUSY_LAB) for profile in ("default", "fast")),

    Step("forecast.labs", f"{SYSTEM}/forecast/compare.py --pairs 25 --seed 1", QUIET_LAB),
    Step("forecast.services", f"{SYSTEM}/forecast/real_services.py", BUSY_LAB),
    Step("trial.independent_defects", f"{SYSTEM}/trial/defects.py independent", BUSY_LAB),
    Step("trial.unattended", f"{SYSTEM}/trial/unattended.py", BUSY_LAB),

    Step("fencing.short_disturbances", f"{SYSTEM}/fencing/short_disturbances.py", QUIET_LAB),
    Step("fencing.pending_fences", f"{SYSTEM}/fencing/pending_fences.py --only target_returns quorum_lost", QUIET_LAB),

    *(Step(f"watchdog.{check}", f"{SYSTEM}/watchdog/self_fencing.py --only {check}", QUIET_LAB) for check in (
        "faults", "short_disturbances", "switch_outage", "arbiter", "one_disk", "three_disks", "longer_timeout", "clean_stop", "crashed_service")),
    Step("watchdog.fast", f"{SYSTEM}/watchdog/self_fencing.py --only faults --fast", QUIET_LAB),
    Step("watchdog.load", f"{SYSTEM}/watchdog/self_fencing.py --only load --load 45"),
    Step("watchdog.earlier_release", f"{SYSTEM}/watchdog/earlier_release.py", QUIET_LAB),
    Step("watchdog.sbd_migration", f"{SYSTEM}/sbd/migration.py", BUSY_LAB),

    *(Step(f"databases.{name}", f"{SYSTEM}/databases/databases.py {name}", BUSY_LAB) for name in ("paf", "pgsql", "galera", "redis")),
    *(Step(f"databases.two_nodes.{name}", f"{SYSTEM}/databases/two_nodes.py {name}", BUSY_LAB) for name in ("paf", "pgsql", "galera", "redis")),
    Step("services.packages", f"{SYSTEM}/services/debian_packages.py", 1),
    Step("services.data_of_packages", f"{SYSTEM}/services/local_data.py packages", BUSY_LAB),
    Step("services.web", f"{SYSTEM}/services/web.py --full", BUSY_LAB),

    Step("clients.lists", f"{SYSTEM}/clients/lists.py", 1),
    Step("clients.live_commands", f"{SYSTEM}/clients/live_commands.py", 1),
    Step("clients.crm_round_trip", f"python3 tests/unit/cli/compat/crmsh/round_trip.py {{build}}/bin {CORPUS}/scheduler/xml", IDLE_TIME, needs=(CORPUS,)),
    Step("live_differential", f"{SYSTEM}/live_differential/live_differential.py", 1),

    Step("upgrade.other_orders", f"{SYSTEM}/mixed/rolling.py 123 132 213 312 321", BUSY_LAB),
    Step("upgrade.cluster_update", f"{SYSTEM}/update/cluster_update.py all", BUSY_LAB),

    # This step runs alone, because it replaces the packages that the tests of the installation read.
    Step("guest.packages", "make deb BUILD={build}"),
    guest("drbd_power_loss", "storage.py --stacks drbd --only active_loses_power", 2),
    guest("gfs2_power_loss", "cluster_file_systems.py --only power_loss", 2),
    guest("trial", "trial_isolation.py", 1),
    guest("cluster_update", "cluster_update.py", 2),
    Step("dist.packages", "make dist ARCHITECTURES=amd64", IDLE_TIME),
]

GUEST_TOOLS = ("qemu-system-x86_64", "/usr/lib/qemu/virtiofsd", "busybox", "cpio", "depmod")
TOOLCHAIN = ("CMakePresets.json", "packaging/cmake/RelevoDependencies.cmake", "packaging/cmake/RelevoToolchain.cmake")
PACKAGES = ("packaging/dist", "packaging/debian", ":!packaging/debian/changelog", "packaging/rpm", "packaging/setup-host", "packaging/stage_packages.sh")
TWO_GUESTS = ("tests/guests/storage_*.py", "tests/guests/power_switch.py", "tests/guests/fence_guest", "tests/guests/tutorial.py")
STORAGE = ("tests/guests/storage.py", *TWO_GUESTS, "docs/guide/drbd.md", "docs/guide/tutorial-nfs.md")
MIRROR = ("tests/guests/mirror*.py", *TWO_GUESTS, "docs/guide/tutorial-drbd.md", "agents/fallback/ocf-shellfuncs", "agents/ocf/resource.d/relevo/mirror-mount",
          "cli/admin/mirror", "cli/plans/mirror", "cli/plans/service/mirror_*", "cli/plans/service/recovery.*", "resmgr/daemon/mirror_watch.*",
          "resmgr/takeover/mirrors.*")
GFS2 = ("tests/guests/cluster_file_systems.py", "tests/guests/gfs2_*.py", "tests/guests/shared_file.py", *TWO_GUESTS, "docs/guide/tutorial-gfs2.md",
        "membership/corosync", "resmgr/dlm_fencing")
FILE_SYNC = ("cli/admin/files", "cli/commands/service/sync.cpp", "cli/hostd/helper/file_catch_up.*", "cli/plans/files", "resmgr/file_sync",
             "resmgr/unit_guard", "packaging/systemd/relevo-files*")
FILE_SYNC_SCENARIOS = {
    "deployments": ("requests", "no_trial", "restart", "haproxy", "haproxy_everywhere", "bind"),
    "hazards": ("reloads", "moves", "reverts", "declarations", "other_node"),
    "nodes": ("catch_up", "new_nodes", "partition", "identical_edits", "cluster_update"),
    "interruptions": ("renames", "flushes", "deletions", "killed_sync", "full_disk"),
    "renewal": ("certbot",),
}

# These steps test something that most changes cannot affect. Each runs when its command or one of its inputs has changed.
STEPS_WITH_INPUTS = [
    Step("model", "tests/model/run", IDLE_TIME, needs=("spin", "gcc"), inputs=("tests/model",)),
    Step("simulation.removed_fixes", "python3 tests/sim/cluster/removed_fixes.py {build}", IDLE_TIME, limit_minutes=120,
         inputs=("tests/sim/cluster", ":!tests/sim/cluster/scenarios", ":!*.md")),

    Step("services.systemd_257", "python3 tests/platforms/debian13_services.py {build}", 2,
         inputs=("tests/platforms/debian13_services.py", "tests/platforms/enter", "tests/system/services", "cli/lab/booting.cpp", "packaging/systemd",
                 "resmgr/unit_guard", "cli/diagnosis/trial")),
    # services.kubelet and dist.image unpack the same engine.
    Step("services.docker", "tests/system/containers/run {build} docker", BUSY_LAB, "dist", inputs=("tests/system/containers",)),
    Step("services.kubelet", "tests/system/containers/run {build} docker ../run/static_pod.py {build}", BUSY_LAB, "dist",
         inputs=("packaging/container/static-pod.yaml", "packaging/dist/make_image.py", "tests/system/containers/run", "tests/system/run/static_pod.py",
                 "tests/system/run/kubelet_hosts.py", "tests/system/run/image_hosts.py", "docs/guide/run.md")),
    Step("services.podman", "tests/system/containers/run {build} podman", BUSY_LAB, needs=("micromamba",), inputs=("tests/system/containers",)),
    *(Step(f"files.{scenario}", f"{SYSTEM}/files/{script}.py {scenario}", BUSY_LAB,
           inputs=(*FILE_SYNC, "tests/system/files")) for script, scenarios in FILE_SYNC_SCENARIOS.items() for scenario in scenarios),
    Step("clients.debian13", f"{SYSTEM}/clients/debian13.py", 1,
         inputs=("tests/system/clients/*debian13*", "tests/cli/differential/make_debian13", "cli/compat/pacemaker")),
    Step("install.checkout", f"{SYSTEM}/installed/readme.py checkout", 2,
         inputs=("tests/system/installed/readme.py", "packaging/install*.cmake", "packaging/setup-host", "packaging/dependencies.*")),

    *(guest(watchdog, f"self_fencing.py {watchdog}", 1, "tests/guests/self_fencing.py", "tests/guests/Appender", "membership/watchdog",
            "packaging/systemd/relevo-membershipd.service.in") for watchdog in ("i6300esb", "itco", "softdog")),
    guest("storage", "storage.py", 2, *STORAGE),
    # With this token timeout, DRBD notices a lost peer before the cluster does. guest.storage covers the other services and faults.
    guest("storage_long_token", "storage.py --token 30000 --stacks drbd --only active_loses_power passive_loses_power cluster_link_cut", 2, *STORAGE),
    *(guest(f"mirror_{database}", f"mirror.py {database}", 2, *MIRROR) for database in ("postgresql", "mariadb")),
    guest("apparmor", "apparmor.py", 2, "tests/guests/apparmor.py", "tests/guests/mirror_cluster.py", *TWO_GUESTS, "cli/diagnosis/trial"),
    guest("mirror_witness", "mirror_witness.py", 2, *MIRROR),
    *(guest(f"mirror_conversion_{node}", f"mirror_conversion.py {node}", 2, *MIRROR) for node in ("node1", "node2")),
    *(guest(f"gfs2_{group}", f"cluster_file_systems.py --only {group}", 2, *GFS2) for group in ("faults", "operations", "variants")),
    # The two runs of an isolation differ: only the first has a slow stop. The outage covers six repair cycles of the holder.
    *(guest(f"witness_{share}", f"witness_share.py {share} --runs 2 --outage 60", 2, "tests/guests/witness_share*.py", "membership/witnessd",
            "packaging/systemd/relevo-witness*") for share in ("nfs", "smb")),
    guest("files_power_cut", "files_power_cut.py", 1, *FILE_SYNC, "tests/guests/files_power_cut.py", "tests/system/files/key_pairs.py"),
    Step("guest.live_migration", "python3 tests/guests/live_migration.py", 1,
         inputs=("tests/guests/live_migration.py", "tests/guests/libvirt_host.py", "tests/guests/count*", "docs/guide/tutorial-vm.md",
                 "resmgr/controller/replica/migrations.*")),
    Step("guest.watchdog", "tests/system/keepalived/debian_watchdog.sh {build}", 1, needs=GUEST_TOOLS,
         inputs=("tests/system/keepalived/debian_*.sh", "tests/system/sbd/in_guest.py", "membership/watchdog")),
    Step("guest.load_balancing", "tests/system/keepalived/debian_kernel.sh {build} tests/system/keepalived/balancing.py", 2, needs=GUEST_TOOLS,
         inputs=("tests/system/keepalived/debian_kernel.sh", "tests/system/keepalived/balancing.py", "cli/import/keepalived")),

    *(dist(manager, f"python3 tests/platforms/repositories.py {manager}", 1, *PACKAGES, "tests/platforms/repositories.py", "tests/platforms/publisher.py")
      for manager in ("apt", "dnf", "zypper", "lint")),
    *(dist(system, f"python3 tests/platforms/minimal_systems.py {system}", 1, *PACKAGES, *TOOLCHAIN, "tests/platforms/minimal_systems.py",
           "tests/platforms/publisher.py") for system in ("debian12", "debian13", "el9", "el10")),
    dist("image", "tests/system/containers/run {build} docker ../run/image.py build/dist", BUSY_LAB, "packaging/container", "packaging/dist/make_image.py",
         "tests/system/containers/run", "tests/system/run/image*.py"),
    dist("vagrant", "python3 tests/guests/vagrant_up.py", 2, "packaging/vagrant", "tests/guests/vagrant_*.py"),
    dist("selinux", "python3 tests/guests/portable.py selinux", 1, "packaging/selinux", "packaging/setup-host", "tests/guests/portable.py"),
    # The guest needs the packages and one suite of the unit tests. It runs before the other suites, which take longer.
    dist("arm64", "sh -ec 'make dist; tests/platforms/arm64_unit_tests --build-only; python3 tests/guests/portable.py arm64; "
                  "tests/platforms/arm64_unit_tests'", 2, *TOOLCHAIN, "packaging/dist/arm64*",
         "tests/platforms/arm64_unit_tests", "tests/guests/arm64_image.py", "tests/guests/portable.py", limit_minutes=180),

    # These steps build and test everything on a new system, so they cannot be shorter.
    *(Step(f"platforms.{suite}", f"make check-platforms SUITES={suite}", limit_minutes=180,
           inputs=(*TOOLCHAIN, "packaging/dependencies.*", "packaging/debian/control", "packaging/debian/rules", "packaging/toolchain.sh",
                   "tests/platforms/run", "tests/platforms/enter")) for suite in ("bookworm", "trixie")),
]


def step_of(test: Test, build: Path) -> Step:
    """Returns a step that runs a declared test as ctest would. Two ctest processes cannot share a directory."""
    name = re.sub(r"[^\w.-]+", "_", test.name.removeprefix("system."))
    environment = filter(None, test.properties.get("ENVIRONMENT", "").split(";"))
    command = shlex.join(["env", "--chdir", test.properties.get("WORKING_DIRECTORY", str(build / test.directory)), *environment, *test.command])
    share = WHOLE_MACHINE if test.properties.get("RUN_SERIAL") else SYSTEM_TEST * int(test.properties.get("PROCESSORS", 1))
    processors = IDLE_TIME if test.has_label("compute") else share
    return Step(name, command, processors, limit_minutes=float(test.properties.get("TIMEOUT", 3600)) / 60)


def soak_tests(build: Path) -> list[Test]:
    levels = read_levels()
    return [test for test in read_tests(build) if level_of(test, levels) == "soak"]


def all_steps(build: Path) -> list[Step]:
    steps = {step.name: step for step in [*(step_of(test, build) for test in soak_tests(build)), *REGULAR_STEPS, *STEPS_WITH_INPUTS]}
    return [steps[name] for name in sorted(steps)]
