"""promtool shows that each shipped alert rule is silent at first, fires after its delay, and clears. Planned work fires none."""
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

RULES = Path(__file__).resolve().parents[3] / "packaging/monitoring/relevo.rules.yml"
DAY = 86400
ON, OFF, ALWAYS = (0, 1, 0), (1, 0, 1), (1, 1, 1)
# Each series has one value before, during and after the fault. `_` means no sample, and `@b` selects a second host.
Series = dict[str, tuple[object, object, object]]
CASES: list[tuple[str, int, Series]] = [
    ("NoQuorum", 30, {"relevo_quorate": OFF, "relevo_quorate@b": (0, 0, 0), "relevo_up": ALWAYS}),
    ("NoQuorum", 30, {"relevo_quorate": (1, "_", 1), "relevo_up": OFF}),
    ("NoQuorum", 30, {"relevo_quorate": (1, "_", 1), "relevo_up": (1, "_", 1)}),
    ("ResourceDown", 30, {"relevo_resource_active_here": (1, 0, 0), "relevo_resource_active_here@b": (0, 0, 1), "relevo_resource_wanted": ALWAYS}),
    ("ResourceNotPromoted", 30, {"relevo_resource_promoted_here": OFF, "relevo_resource_promoted_wanted": ALWAYS}),
    ("ResourceDuplicated", 15, {"relevo_resource_active_here": ALWAYS, "relevo_resource_active_here@b": ON, "relevo_resource_max_active": ALWAYS}),
    ("ResourceDuplicated", 15, {"relevo_resource_promoted_here": ALWAYS, "relevo_resource_promoted_here@b": ON, "relevo_resource_max_promoted": ALWAYS}),
    ("NodeUnclean", 60, {"relevo_node_unclean": ON, "relevo_quorate": ALWAYS, "relevo_node_unclean@b": ALWAYS, "relevo_quorate@b": (0, 0, 0)}),
    ("ResourceBlocked", 0, {"relevo_resource_blocked": ON}),
    ("FencingFailed", 0, {'relevo_fence_attempts_total result="failed"': (0, 1, 1), 'relevo_fence_attempts_total result="success"': (0, 0, 1)}),
    ("HostNotScraped", 60, {"up@b": OFF, "relevo_up": ALWAYS}),
    ("DaemonsDown", 60, {"relevo_up": OFF}),
    ("NodeOffline", 60, {"relevo_node_online": OFF, "relevo_quorate": ALWAYS}),
    ("LinkDown", 60, {"relevo_link_up": OFF}),
    ("ResourceFailed", 60, {"relevo_resource_failed": ON}),
    ("ResourceCrashLoop", 0, {"relevo_resource_failures_total": (0, 4, 7), "relevo_resource_failures_total@b": (0, 4, 7)}),
    ("HealthCheckFailing", 30, {"relevo_resource_check_failing": ON}),
    ("WitnessProblem", 60, {"relevo_witness_problem": ON}),
    ("WitnessSuspended", 0, {"relevo_witness_suspended": ON, "relevo_witness_problem": ON}),
    ("SbdDiskLost", 30, {"relevo_sbd_disks_lost": ON}),
    ("StandbyNodeOffline", DAY, {"relevo_node_online": OFF, "relevo_quorate": ALWAYS, "relevo_node_standby": ALWAYS}),
    ("NoTakeover", 600, {"relevo_resource_takeover_ready": OFF}),
    ("FrequentFailovers", 0, {'relevo_failovers_total cause="node_lost"': (0, 2, 2), 'relevo_failovers_total cause="resource_failed"': (0, 2, 5),
                              'relevo_failovers_total cause="move"': (0, 0, 9)}),
    ("OperationNearTimeout", 0, {"relevo_operation_timeout_ratio": (0.8, 0.81, 0.1)}),
    ("DaemonStalled", 0, {"relevo_stall_max_seconds": (0.2, 0.21, 0), "relevo_link_timeout_seconds": (0.4, 0.4, 0.4)}),
    ("LongMaintenance", DAY, {"relevo_maintenance": ON}),
    ("ConfigDrift", DAY, {"relevo_config_drift": ON}),
    ("RestartNeeded", DAY, {"relevo_restart_needed": ON}),
    ("FencingDisabled", DAY, {"relevo_fencing_enabled": OFF}),
    ("CertificateExpiring", 0, {"relevo_certificate_expiry_timestamp_seconds": (15 * DAY, 13 * DAY, 90 * DAY)}),
]

# A real fault fires its alert during planned work too.
NEVER = (0, 0, 0)
DOWN: Series = {"relevo_resource_active_here": OFF, "relevo_resource_wanted": ALWAYS}
MOVING: Series = {"relevo_node_standby": ON, "relevo_operations_pending": ON}
N1_IN_STANDBY: Series = {'relevo_node_standby@b node="n1"': ON, 'relevo_node_standby@b node="n2"': NEVER, "relevo_quorate@b": ALWAYS}
CASES += [
    ("ResourceDown", 30, {**DOWN, "relevo_node_standby": ON, "relevo_operations_pending": NEVER}),
    ("ResourceDown", 30, {**DOWN, "relevo_node_standby": NEVER, "relevo_operations_pending": ON}),
    ("ResourceDown", 30, {**DOWN, **MOVING, "relevo_resource_failures_total": (0, 1, 1)}),
    ("ResourceDown", 30, {**DOWN, **MOVING, "relevo_fence_attempts_total": (0, 1, 1)}),
    ("NodeOffline", 60, {**N1_IN_STANDBY, 'relevo_node_online@b node="n2"': OFF}),
    ("DaemonsDown", 60, {**N1_IN_STANDBY, "relevo_up": OFF, 'relevo_node_info node="n2"': (1, "_", 1)}),
    ("LinkDown", 60, {**N1_IN_STANDBY, 'relevo_link_up@b peer="n2"': OFF}),
    ("ResourceFailed", 60, {'relevo_resource_failed resource="a"': ON, 'relevo_resource_maintenance resource="b"': ON}),
    ("NoTakeover", 600, {"relevo_resource_takeover_ready": OFF, "relevo_node_standby": ALWAYS}),
    # A target label `cluster` gives two clusters the same value. The healthy one must not hide the fault of the other.
    ("NoQuorum", 30, {'relevo_quorate exported_cluster="x"': OFF, 'relevo_quorate@b exported_cluster="y"': ALWAYS}),
    ("ResourceDown", 30, {'relevo_resource_active_here exported_cluster="x"': OFF, 'relevo_resource_wanted exported_cluster="x"': ALWAYS,
                          'relevo_resource_active_here@b exported_cluster="y"': ALWAYS, 'relevo_resource_wanted@b exported_cluster="y"': ALWAYS}),
]
# Planned work. No alert at all fires with these series. The number is the delay of the rule that would otherwise fire.
N1_HOST: Series = {**N1_IN_STANDBY, 'relevo_node_info node="n1"': (1, "_", 1)}
MAINTENANCE: Series = {"relevo_resource_maintenance": (0, 1, 1)}
SILENT: list[tuple[str, int, Series]] = [
    ("slow-move", 30, {**DOWN, **MOVING, "relevo_resource_failures_total": (2, 2, 2)}),
    ("slow-promotion", 30, {**MOVING, "relevo_resource_promoted_here": OFF, "relevo_resource_promoted_wanted": ALWAYS}),
    ("cluster-stop", 60, {**N1_HOST, "relevo_up": OFF, 'relevo_node_online@b node="n1"': OFF, 'relevo_link_up@b peer="n1"': OFF}),
    ("reboot", 60, {**N1_HOST, "up": OFF, "relevo_up": (1, "_", 1)}),
    ("patching", 60, {**N1_HOST, 'relevo_link_up peer="n2"': OFF, 'relevo_sbd_disks_lost node="n1"': ON,
                      "relevo_stall_max_seconds": (0, 1, 0), "relevo_link_timeout_seconds": ALWAYS}),
    ("standby-leaves-no-target", 600, {**N1_IN_STANDBY, "relevo_resource_takeover_ready": OFF}),
    ("node-maintenance", 600, {"relevo_node_maintenance": ON, "relevo_resource_takeover_ready": OFF}),
    ("maintenance-mode", 600, {**MAINTENANCE, "relevo_resource_takeover_ready": OFF, "relevo_resource_failed": ON, "relevo_resource_blocked": ON,
                               "relevo_resource_failures_total": (0, 9, 9), "relevo_operation_timeout_ratio": (0, 1, 0),
                               "relevo_resource_check_failing": ON,
                               'relevo_failovers_total cause="node_lost"': (0, 9, 9)}),
    ("same-resource-in-two-clusters", 15, {f'relevo_resource_{name}@{host} exported_cluster="{host}"': ALWAYS
                                           for name in ("active_here", "max_active") for host in "ab"}),
]
STEPS = 40  # the samples in each of the three phases


def input_series(key: str, values: tuple[object, object, object]) -> dict[str, str]:
    name, _, labels = key.partition(" ")
    name, _, host = name.partition("@")
    samples = [sample for value in values for sample in ["stale" if value == "_" else str(value)] + [str(value)] * (STEPS - 1)]
    return {"series": f'{name}{{cluster="c",job="relevo",instance="{host or "a"}",{labels}}}', "values": " ".join(samples)}


def count_test(delay: int, series: Series, selector: str, counts: list[tuple[int, int]]) -> dict[str, Any]:
    """Expects a number of firing alerts at each time in `counts`."""
    step = step_of(delay)
    checks = [{"expr": f'count(ALERTS{{{selector}alertstate="firing"}}) or vector(0)', "eval_time": f"{at}s",
               "exp_samples": [{"labels": "{}", "value": firing}]} for at, firing in counts]
    return {"rule_files": [str(RULES)], "evaluation_interval": f"{step}s",
            "tests": [{"interval": f"{step}s", "input_series": [input_series(*item) for item in series.items()], "promql_expr_test": checks}]}


def step_of(delay: int) -> int:
    return delay // 3 or 60


def rule_test(alert: str, delay: int, series: Series) -> dict[str, Any]:
    step = step_of(delay)
    fires_at = STEPS * step + delay
    return count_test(delay, series, f'alertname="Relevo{alert}",', [(fires_at - step, 0), (fires_at, 1), (2 * STEPS * step, 0)])


def silence_test(delay: int, series: Series) -> dict[str, Any]:
    return count_test(delay, series, "", [(number * step_of(delay), 0) for number in range(3 * STEPS)])


def main() -> int:
    if not shutil.which("promtool"):
        print("skipped: promtool is missing (package prometheus)")
        return 77
    rules = re.split(r"- alert: Relevo", RULES.read_text())[1:]
    assert {rule.split()[0] for rule in rules} == {case[0] for case in CASES}, "each rule needs a test case"
    assert all("Run 'relevo " in rule for rule in rules), "each rule must name the next command"
    with tempfile.TemporaryDirectory() as directory:
        tests = [(case[0], rule_test(*case)) for case in CASES] + [(case[0], silence_test(*case[1:])) for case in SILENT]
        files = [Path(directory, f"{number}-{name}.json") for number, (name, _) in enumerate(tests)]
        for file, (_, test) in zip(files, tests):
            file.write_text(json.dumps(test))
        return subprocess.call(["promtool", "check", "rules", RULES]) or subprocess.call(["promtool", "test", "rules", *files])


if __name__ == "__main__":
    sys.exit(main())
