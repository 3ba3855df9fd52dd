"""Selects the messages of the catalogue that the web UI can display, and returns their patterns for the browser.

The whole catalogue would exceed the size limit in pack.py. The web UI displays a message that is not selected in English.
"""
import fnmatch
import string
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "common/message"))
from generate import Entry, read_catalogue  # noqa: E402

# The selected entries of each area, as shell patterns. A pattern that starts with "!" excludes entries.
SELECTION = {
    "acl": "needs_* affects_hidden undo_denied lookup_failed cannot_check invalid_permission",
    "alerts": "*",
    "api": "* !request_* !field_* !problem_* !warning_* !constraint_*",
    "change": "*",
    "cib": """cannot_save_configuration cannot_send_alerts configuration_discarded repeating_plan safe_mode
              storage_lost storage_unknown operation_failed nth_operation_failed invalid_pattern invalid_rule
              element_exists id_not_found""",
    "client": "invalid_byte",
    "clone_request": "* !constraint_*",
    "cloud": "timers_short fix_timers",
    "comparison": "pass_*",
    "container": "*",
    "controller": "* !connected !invalid_ancestry_* !leases_resumed !node_list_changed",
    "doctor": "*",
    "drill": "passed failed measurement gap_over_limit interrupted ended_by_fault not_restored *_timed_out",
    "edit": """id_exists id_missing invalid_id name_empty invalid_name_* kind_* unknown_option invalid_choice invalid_score
               allowed_host_* allowed_delay node_missing resource_missing update_resource_missing use_resource_meta_hint
               parameter_* unknown_parameter* required_parameter* address_* invalid_address
               unknown_operation_option invalid_operation_name interval_origin_with_start_delay deprecated_role
               duplicate_operations monitor_interval_changed operations_* not_a_group group_member_not_primitive
               group_member_has_parent already_in_group constraint_missing duplicate_constraint constraint_on_inner_resource
               invalid_role invalid_action *ban_created property_not_set no_fence_device
               *_ignored agent_not_promotable already_cloned *clone_resource_missing cloning_fence_device not_a_clone
               group_member_not_promotable alert_missing recipient_* fence_devices_missing fence_target_* fencing_level_*""",
    "event": "*",
    "executor": "agent_* invalid_exit_code *_for_urgent_stop *_unsupported unsupported_service_operation",
    "explain": """stays* starts stops moves migrates restarts recovers reloads promotes demotes repromotes no_node change_*
                  score_* is_* node_unusable step_* with_suggestion *_not_found resource_empty resource_*assigned
                  by_* resource_unmanaged resource_blocked node_unreachable resource_disabled resource_orphaned
                  surplus_instance no_quorum stopped_after_failure no_eligible_node no_capacity *_stopped undecided""",
    "failing_check": "everywhere pass",
    "fencing": "*",
    "file_revisions": "*",
    "forecast": "* !event_*",
    "general": "*",
    "health_check": "* !vip_*",
    "history": "nothing_to_undo change_* undo_*",
    "hostd": """command_exit_code no_response connect_* connection_lost protocol_mismatch host_key_changed signature_invalid
                requester_* host_unknown address_unknown hosts_not_found coordinated_stop_in_progress helper_connection_lost
                helper_reply_unreadable account_check_timeout invalid_host_name""",
    "http_api": "change_* config_* token_name_* token_role_* token_lifetime_* token_exists token_limit token_missing",
    "local_data": "* !readiness !status_note",
    "manifest": "*",
    "lost_references": "*",
    "metadata": """invalid_agent_* agent_missing agent_unavailable program_missing unit_missing glue_* query_* exit_code
                   service_enabled""",
    "mirror": "copy_* split disconnected warning recovers_by_itself check_network resolve_split wait_or_force replace_disk not_ready only_current_copy",
    "model": "invalid_* allowed_* unknown_* text_invalid_byte needs_* sbd_service default_used placed_*",
    "move_refusal": "*",
    "net": "no_network* interface_missing",
    "planner": "*",
    "prediction": "* !failure_unmonitored",
    "procedure": "*",
    "quorum": """quorate not_quorate no_provider waiting_for_all votes* no_membership node_left has_tie_breaker arbiter_undecided
                 arbiter_pending arbiter_unreachable arbiter_refused minority_of_last_partition new_nodes_not_counted""",
    "reachability": "*",
    "readiness": "*",
    "resmgrd": "membership_unresponsive crash_loop orphan_unkillable agent_not_executable alert_*",
    "resource_edit": "last_fence_device unfencing_required fence_action_deprecated parameter_has_line_break",
    "restore": "* !other_nodes",
    "rollback": "*",
    "scheduler": "*",
    "secret": "value_missing value_damaged key_missing",
    "self_fencing": "*",
    "via": "confirmed not_confirmed routed_elsewhere meta_*",
    "service": "* !enabled_on_new_node",
    "service_lifecycle": "*",
    "service_ownership": "*",
    "service_placement": "*",
    "service_update": "* !value_empty",
    "session": "address_owner_* *_address move_*",
    "status": "* !waiting_for_cluster !node_joining !cluster_stopped !select_* !command_timed_out !no_terminal",
    "takeover": "*",
    "temporary": "*",
    "trial": "passed_on failed* unchecked start_* agent_failed unit_* *schedule* not_repeated",
    "unit_guard": "notice_* kept_* not_*",
    "update": "notice_*",
    "verify": """*_conflict order_cycle cycle_* resource_unplaceable node_banned node_without_capacity quorum_ignored
                 fencing_with_fast_timers offline_node_misses_fencing property_with_rule legacy_vip_properties""",
    "vip": "invalid_check",
    "witness_report": "* !advice_*",
}


def is_selected(entry: Entry) -> bool:
    matching = [pattern for pattern in SELECTION.get(entry.area, "").split() if fnmatch.fnmatchcase(entry.name, pattern.lstrip("!"))]
    return bool(matching) and not any(pattern.startswith("!") for pattern in matching)


def unescaped(pattern: str) -> str:
    """Replaces each doubled brace by a single one."""
    return "".join(text + (f"{{{name}}}" if name else "") for text, name, _, _ in string.Formatter().parse(pattern))


def patterns_by_language() -> dict[str, dict[str, str]]:
    """Returns the patterns by language and code. English has only the web forms, because responses contain the English text."""
    catalogue = read_catalogue()
    for entry in catalogue:
        if is_selected(entry) and "es" not in entry.patterns:
            sys.exit(f"{entry.code} has no Spanish text, but translations.py selects it for the web UI. Add the key 'es' to its entry")
        if not is_selected(entry) and "es" in entry.patterns:
            sys.exit(f"{entry.code} has a Spanish text that nothing shows. Remove the key 'es', or select the entry in translations.py")
    entries = [entry for entry in catalogue if is_selected(entry)]
    return {"en": {entry.code: unescaped(entry.patterns["web_en"]) for entry in entries if "web_en" in entry.patterns},
            "es": {entry.code: unescaped(entry.patterns.get("web_es", entry.patterns["es"])) for entry in entries}}
