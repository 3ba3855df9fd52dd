relevo_test(unit_verbs SOURCES test_addresses.cpp test_change.cpp test_draft.cpp test_moves.cpp test_parameters.cpp test_set_precedence.cpp test_unsupported.cpp DEPS relevo_resmgr_edit)
relevo_test(unit_verbs_undo SOURCES test_undo.cpp test_rule_limits.cpp DEPS relevo_resmgr_edit relevo_resmgr_events_log)
