"""promtool shows that each shipped alert rule is silent at first, fires after its delay, and clears."""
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
STEPS = 40  # the samples in each of the three phases


def input_series(key: str, values: tuple[object, object, object]) -> dict[str, str]:
    name, _, labels = key.partition(" ")
    name, _, host = name.partition("@")
    samples = [sample for value in values for sample in ["stale" if value == "_" else str(value)] + [str(value)] * (STEPS - 1)]
    return {"series": f'{name}{{cluster="c",job="relevo",instance="{host or "a"}",{labels}}}', "values": " ".join(samples)}


def rule_test(alert: str, delay: int, series: Series) -> dict[str, Any]:
    step = delay // 3 or 60
    fires_at = STEPS * step + delay
    checks = [{"expr": f'count(ALERTS{{alertname="Relevo{alert}",alertstate="firing"}}) or vector(0)', "eval_time": f"{at}s",
               "exp_samples": [{"labels": "{}", "value": firing}]}
              for at, firing in ((fires_at - step, 0), (fires_at, 1), (2 * STEPS * step, 0))]
    return {"rule_files": [str(RULES)], "evaluation_interval": f"{step}s",
            "tests": [{"interval": f"{step}s", "input_series": [input_series(*item) for item in series.items()], "promql_expr_test": checks}]}


def main() -> int:
    if not shutil.which("promtool"):
        print("skipped: promtool is missing (package prometheus)")
        return 77
    rules = re.split(r"- alert: Relevo", RULES.read_text())[1:]
    assert {rule.split()[0] for rule in rules} == {case[0] for case in CASES}, "each rule needs a test case"
    assert all("Run 'relevo " in rule for rule in rules), "each rule must name the next command"
    with tempfile.TemporaryDirectory() as directory:
        files = [Path(directory, f"{number}-{case[0]}.json") for number, case in enumerate(CASES)]
        for file, case in zip(files, CASES):
            file.write_text(json.dumps(rule_test(*case)))
        return subprocess.call(["promtool", "check", "rules", RULES]) or subprocess.call(["promtool", "test", "rules", *files])


if __name__ == "__main__":
    sys.exit(main())
