"""The intended differences between Relevo and Pacemaker. The reasons are model-labelled.

Do not list a fault of Relevo here. Fix it.
"""
import dataclasses
import re

PAGE = "docs/guide/pacemaker-differences.md"


@dataclasses.dataclass(frozen=True)
class Known:
    topic: str
    pattern: str  # a regular expression for the beginning of a difference, after the number of the step
    text: str  # the sentence in PAGE that explains the difference
    scenario: str = ""  # empty if the difference can occur in every scenario
    depends_on_timing: bool = False  # such a difference need not occur in every run

    def covers(self, scenario: str, difference: str) -> bool:
        return self.scenario in ("", scenario) and bool(re.match(rf"step \d+: {self.pattern}", difference))


KNOWN = [
    Known("operation name", r"variable CRM_meta_name is None on Pacemaker and '[a-z_-]+' on Relevo",
          "Relevo sets `CRM_meta_name` for every action."),
    Known("expected status", r"variable CRM_meta_op_target_rc is None on Pacemaker and '[78]' on Relevo: \S+ \S+ (probe|monitor)",
          "Relevo sets `CRM_meta_op_target_rc` to the expected exit status of a probe or monitor"),
    Known("placement reason", r"variable CRM_meta_relevo_choice is None on Pacemaker and '.+' on Relevo: \S+ \S+ start=",
          "Relevo sets `CRM_meta_relevo_choice` for a start."),
    Known("notification keys", r"variable CRM_meta_notify_key_(type|operation) is '\w+' on Pacemaker and None on Relevo",
          "Relevo does not set `CRM_meta_notify_key_type` and `CRM_meta_notify_key_operation`."),
    Known("pending migration", r"variable CRM_meta_record_pending is 'true' on Pacemaker and None on Relevo: \S+ \S+ migrate_to=",
          "Relevo does not add `CRM_meta_record_pending` to a `migrate_to` action."),
    Known("removed unique instance", r"action only on (Pacemaker: nodo3 cache stop=0|Relevo: (nodo3 cache:2 stop|\S+ \S+ notify-(pre|post)-stop)=0)$",
          "If you lower `clone-max` of a globally unique clone, Relevo stops a surplus instance as a member of the clone", "unique_clone"),
    Known("failed reload", r"(action|monitor) only on (Pacemaker: nodo2|Relevo: nodo1) web (start|monitor\S*)=0$",
          "After a failed reload, Relevo restarts the resource on the same node.", "failed_reload"),
    Known("takeover check", r"action only on Relevo: \S+ \S+ validate-all=0$",
          "Relevo also calls `validate-all` in the background, on the nodes that do not run the resource.", depends_on_timing=True),
    Known("repeated start", r"action only on Relevo: nodo1 web start=0 #2$",
          "A node leaves as soon as its own resources have stopped.", "stop_start_node", depends_on_timing=True),
    Known("cleanup after migrate_from", r"action only on Pacemaker: nodo2 vm (stop|start)=0$",
          "A cleanup after a failed `migrate_from` does not restart the recovered resource.", "failed_migrate_from"),
]
