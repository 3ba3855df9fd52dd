"""The steps of `make soak`, in the order in which they start. soak.py runs them. The short set is at the end of this file.

A step should take at most about 20 minutes, because an interrupted step starts again from its beginning.
"""
from pathlib import Path

from schedule import BUSY_LAB, IDLE_TIME, QUIET_LAB, Step

SOURCE = Path(__file__).resolve().parents[2]
SYSTEM = "python3 tests/system"
CORPUS = "../shared/corpus"
GUEST_TOOLS = ("qemu-system-x86_64", "/usr/lib/qemu/virtiofsd", "busybox", "cpio", "depmod")
FUZZ_TARGETS = sorted(path.name for path in (SOURCE / "tests/fuzz/corpus").iterdir())
FUZZERS = " ".join(f"fuzz_{target}" for target in FUZZ_TARGETS)
SHARES = ("nfs", "smb")
WATCHDOG_CHECKS = ("stalled_feed", "arbiter", "one_disk", "three_disks")
WITNESS_CASES = ("watchdog", "unfenced", "disturbances", "stale_node", "store_process", "no_late_claim", "standby", "stop_all", "faulty_store", "lost_claim")


def parts(name: str, count: int, command: str, processors: float) -> list[Step]:
    """Splits a long run into steps. {part} in the command is the number of the step, from 1."""
    return [Step(f"{name}.{part}", command.replace("{part}", str(part)), processors) for part in range(1, count + 1)]


def guest(name: str, arguments: str, processors: float, limit_minutes: float = 60) -> Step:
    """Returns a step that boots the packages of `make deb`."""
    return Step(f"guest.{name}", f"python3 tests/guests/{arguments}", processors, "deb", limit_minutes)


STEPS = [
    Step("ctest.system", "python3 tests/support/run_tests.py {build} --level soak --label system", 2, "deb"),
    Step("ctest.compute", "python3 tests/support/run_tests.py {build} --level soak --label compute", 2, limit_minutes=120),
    Step("model", "tests/model/run", IDLE_TIME, needs=("spin", "gcc")),
    Step("plans.mutations", f"{{build}}/tests/check_plans {CORPUS}/scheduler/xml {CORPUS}/scheduler-3.0/xml --mutations 10000", IDLE_TIME),
    Step("plans.differential", "unshare --net python3 tests/scheduler/crm_simulate/differential.py --binary {build}/bin/compat/crm_simulate", 1),

    # Each part has its own seeds: 1001 and up, 2001 and up, and so on.
    *parts("simulation.fencing", 3, "{build}/tests/relevo_sim_cluster --fencing --hours 250 --jobs 2 {part}001", IDLE_TIME),
    *parts("simulation.watchdog", 3, "{build}/tests/relevo_sim_cluster --watchdog --hours 100 --jobs 2 {part}001", IDLE_TIME),
    *parts("simulation.witness", 2, "{build}/tests/relevo_sim_cluster --witness --hours 250 --jobs 2 {part}001", IDLE_TIME),
    Step("simulation.no_fencing", "{build}/tests/relevo_sim_cluster --hours 250 --jobs 2 1001", IDLE_TIME),

    Step("simulation.forecasts", "{build}/tests/relevo_sim_cluster --forecasts --jobs 2 1 1700", IDLE_TIME),
    Step("simulation.removed_fixes", "python3 tests/sim/cluster/removed_fixes.py {build}", IDLE_TIME, limit_minutes=120),

    # chaos.py chooses a new seed for each run, and prints it.
    *parts("chaos.no_fencing", 3, f"{SYSTEM}/chaos/chaos.py --clusters 3,2a,5,2 --jobs 2 --rounds 60", 1),
    Step("chaos.supervisor", f"{SYSTEM}/chaos/chaos.py --supervisor --clusters 3,2a,2,2f,3f,2wd --jobs 2 --rounds 90", 1),
    *parts("chaos.fencing", 3, f"{SYSTEM}/chaos/chaos.py --fencing --jobs 5 --rounds 100", 2),
    *parts("chaos.watchdog", 3, f"{SYSTEM}/chaos/chaos.py --watchdog --jobs 5 --rounds 100", 2),
    *parts("chaos.witness", 2, f"{SYSTEM}/chaos/chaos.py --witness --jobs 4 --rounds 100", 2),
    Step("chaos.addresses", f"{SYSTEM}/chaos/addresses.py", BUSY_LAB),
    Step("chaos.provider_outage", f"{SYSTEM}/vip/routed.py outage", QUIET_LAB),
    Step("chaos.long_outages", f"{SYSTEM}/chaos/chaos.py --clusters 2f,2af,3f --only device_outage --slow 100 --jobs 5 --rounds 15", 1),

    Step("endurance.power_off", f"{SYSTEM}/endurance/endurance.py power-off 20 default", BUSY_LAB),
    Step("endurance.power_off_fast", f"{SYSTEM}/endurance/endurance.py power-off 20 fast", BUSY_LAB),
    Step("endurance.one_way", f"{SYSTEM}/endurance/endurance.py one-way 60", BUSY_LAB),
    Step("endurance.pulled_link", f"{SYSTEM}/endurance/endurance.py pulled-link 20", BUSY_LAB),
    Step("endurance.pauses", f"env SPAN_SECONDS=600 {SYSTEM}/endurance/endurance.py pauses 50"),
    Step("endurance.key_rotation", f"{SYSTEM}/membership/rotation.py {{build}} 100", BUSY_LAB),

    *parts("forecast.labs", 4, f"{SYSTEM}/forecast/compare.py --pairs 25 --seed {{part}}", QUIET_LAB),
    Step("forecast.services", f"{SYSTEM}/forecast/real_services.py", BUSY_LAB),
    *(Step(f"drill.{kind}_defects", f"{SYSTEM}/trial/defects.py {kind}", BUSY_LAB) for kind in ("field", "independent")),
    Step("drill.gap", f"{SYSTEM}/drill/drill.py gap --strict"),

    Step("fencing.short_disturbances", f"{SYSTEM}/fencing/short_disturbances.py --runs 10", QUIET_LAB),
    Step("fencing.one_primary", f"{SYSTEM}/fencing/one_primary.py --starts 250", BUSY_LAB),
    Step("fencing.pending_fences", f"{SYSTEM}/fencing/pending_fences.py", QUIET_LAB),

    *(step for name, option in (("watchdog", ""), ("watchdog_fast", " --fast")) for step in (
        Step(f"{name}.faults", f"{SYSTEM}/watchdog/self_fencing.py --only faults --runs 5{option}", QUIET_LAB),
        *(Step(f"{name}.{check}", f"{SYSTEM}/watchdog/self_fencing.py --only {check} --runs 10{option}", QUIET_LAB) for check in WATCHDOG_CHECKS),
        Step(f"{name}.switch_outage", f"{SYSTEM}/watchdog/self_fencing.py --only switch_outage{option}", QUIET_LAB))),
    Step("watchdog.load", f"{SYSTEM}/watchdog/self_fencing.py --only load"),
    Step("watchdog.short_disturbances", f"{SYSTEM}/watchdog/self_fencing.py --only short_disturbances --runs 20", QUIET_LAB),
    Step("watchdog.timeout_and_stop", f"{SYSTEM}/watchdog/self_fencing.py --only longer_timeout clean_stop crashed_service", QUIET_LAB),
    *(Step(f"witness.{case}", f"{SYSTEM}/witness/failover.py {case} --runs 20 --outage 600", QUIET_LAB) for case in WITNESS_CASES),
    Step("watchdog.earlier_release", f"{SYSTEM}/watchdog/earlier_release.py", QUIET_LAB),
    Step("watchdog.sbd_migration", f"{SYSTEM}/sbd/migration.py", BUSY_LAB),

    *(Step(f"services.{name}", f"{SYSTEM}/databases/databases.py {name}", BUSY_LAB) for name in ("paf", "pgsql", "galera", "redis")),
    Step("services.packages", f"{SYSTEM}/services/debian_packages.py", 1, "deb"),
    Step("services.docker", "tests/system/containers/run {build} docker", BUSY_LAB, "dist"),  # dist.image uses the same engine
    Step("services.podman", "tests/system/containers/run {build} podman", BUSY_LAB, needs=("micromamba",)),
    Step("services.web", f"{SYSTEM}/services/web.py --full", BUSY_LAB),

    Step("clients.lists", f"{SYSTEM}/clients/lists.py", 1),
    Step("clients.live_commands", f"{SYSTEM}/clients/live_commands.py", 1),
    Step("clients.debian13", f"{SYSTEM}/clients/debian13.py", 1),
    Step("clients.crm_round_trip", f"python3 tests/unit/cli/compat/crmsh/round_trip.py {{build}}/bin {CORPUS}/scheduler/xml", 1, needs=(CORPUS,)),

    Step("live_differential", f"{SYSTEM}/live_differential/live_differential.py", 1),

    Step("upgrade.every_order", f"{SYSTEM}/mixed/rolling.py", BUSY_LAB),
    Step("upgrade.cluster_update", f"{SYSTEM}/update/cluster_update.py all", BUSY_LAB),
    Step("install.checkout", f"{SYSTEM}/installed/readme.py checkout", 2, "deb"),

    Step("guest.packages", "make deb BUILD={build}", 1, "deb"),
    *(guest(watchdog, f"self_fencing.py {watchdog}", 1) for watchdog in ("i6300esb", "itco", "softdog")),
    guest("storage", "storage.py", 2),
    # With this token timeout, DRBD notices a lost peer before the cluster does. guest.storage covers the other services and faults.
    guest("storage_long_token", "storage.py --token 30000 --stacks drbd --only active_loses_power passive_loses_power cluster_link_cut", 2),
    *(guest(f"gfs2_{group}", f"cluster_file_systems.py --only {group}", 2) for group in ("faults", "operations", "variants")),
    guest("gfs2_endurance", "cluster_file_systems.py --only endurance --cycles 6", 2),
    guest("trial", "trial_isolation.py", 1),
    guest("cluster_update", "cluster_update.py", 2),
    # The steps witness.* repeat these faults more often.
    *(guest(f"witness_{share}", f"witness_share.py {share} --runs 3", 2) for share in SHARES),
    *(guest(f"witness_{share}_outage", f"witness_share.py {share} --only hung_mount hung_mount_of_holder --outage 600", 1) for share in SHARES),
    Step("guest.live_migration", "python3 tests/guests/live_migration.py", 1),
    Step("guest.watchdog", "tests/system/keepalived/debian_watchdog.sh {build}", 1, needs=GUEST_TOOLS),
    Step("guest.load_balancing", "tests/system/keepalived/debian_kernel.sh {build} tests/system/keepalived/balancing.py", 2, needs=GUEST_TOOLS),

    Step("dist.packages", "make dist", IDLE_TIME, "dist"),
    *(Step(f"dist.{manager}", f"python3 tests/platforms/repositories.py {manager}", 1, "dist") for manager in ("apt", "dnf", "zypper", "lint")),
    *(Step(f"dist.{system}", f"python3 tests/platforms/minimal_systems.py {system}", 1, "dist") for system in ("debian12", "debian13", "el9", "el10")),
    Step("dist.image", "tests/system/containers/run {build} docker ../run/image.py build/dist", BUSY_LAB, "dist"),
    Step("dist.vagrant", "python3 tests/guests/vagrant_up.py", 2, "dist"),
    Step("dist.arm64_units", "tests/platforms/arm64_unit_tests", 2, "dist"),
    *(Step(f"dist.guest_{kind}", f"python3 tests/guests/portable.py {kind}", 1, "dist") for kind in ("arm64", "selinux")),

    # Each step builds its own fuzzer, so no step can run an outdated one. The first steps also compile the libraries.
    *(Step(f"fuzz.{target}", f"sh -ec 'cmake --preset fuzz; ninja -C build/fuzz fuzz_{target}; tests/fuzz/run_all.sh build/fuzz 60 {target}'",
           1, "fuzz", needs=("clang++-19",)) for target in FUZZ_TARGETS),

    # These steps build and test everything on a new system, so they cannot be shorter.
    *(Step(f"platforms.{suite}", f"make check-platforms SUITES={suite}", limit_minutes=180) for suite in ("bookworm", "trixie")),
]


def unchanged(*names: str) -> list[Step]:
    """Returns steps of the full set. A result of such a step counts for both sets."""
    by_name = {step.name: step for step in STEPS}
    return [by_name[name] for name in names]


# A step's name begins with its area. The short set covers every area except `install` and `platforms`, which rebuild
# Relevo on a new system and take too long. It tests the packages only through ctest.system.
SHORT_STEPS = [
    *unchanged("ctest.system"),
    Step("ctest.headers", "python3 tests/support/run_tests.py {build} --only ^headers$"),
    Step("ctest.corpora", "python3 tests/support/run_tests.py {build} --only ^(cli.differential|corpus.export_apply)$"),
    *unchanged("model"),
    Step("plans.short", f"{{build}}/tests/check_plans {CORPUS}/scheduler/xml --mutations 1000", IDLE_TIME),
    Step("simulation.fencing_short", "{build}/tests/relevo_sim_cluster --fencing --hours 100 --jobs 2 20001", IDLE_TIME),
    Step("simulation.watchdog_short", "{build}/tests/relevo_sim_cluster --watchdog --hours 50 --jobs 2 20001", IDLE_TIME),
    Step("chaos.short", f"{SYSTEM}/chaos/chaos.py --jobs 4 --rounds 100", 2),
    Step("endurance.short", f"{SYSTEM}/endurance/endurance.py power-off 5 default", BUSY_LAB),
    Step("forecast.short", f"{SYSTEM}/forecast/compare.py --pairs 8 --seed 5", QUIET_LAB),
    *unchanged("drill.gap", "fencing.pending_fences", "witness.stale_node"),
    Step("watchdog.short", f"{SYSTEM}/watchdog/self_fencing.py --only faults --runs 1", QUIET_LAB),
    Step("watchdog_fast.short", f"{SYSTEM}/watchdog/self_fencing.py --only arbiter one_disk --runs 1 --fast", QUIET_LAB),
    *unchanged("services.pgsql", "services.web", "clients.live_commands", "live_differential", "upgrade.every_order"),
    *unchanged("guest.packages", "guest.softdog"),
    Step("dist.amd64", "make dist ARCHITECTURES=amd64", IDLE_TIME),
    Step("fuzz.short", f"sh -ec 'cmake --preset fuzz; ninja -C build/fuzz {FUZZERS}; tests/fuzz/run_all.sh build/fuzz 5'", needs=("clang++-19",)),
]
SETS = {"full": STEPS, "short": SHORT_STEPS}
