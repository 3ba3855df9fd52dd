relevo_test(unit_journal PATHS SOURCES test_event_log.cpp test_legacy_text.cpp test_merge.cpp test_undo.cpp
  DEPS relevo_resmgr_events_log nlohmann_json::nlohmann_json)
relevo_test(unit_journal_file SOURCES test_file.cpp DEPS relevo_resmgr_events_log_file)
relevo_test(unit_incidents PATHS SOURCES test_incidents.cpp DEPS relevo_resmgr_events_log)
