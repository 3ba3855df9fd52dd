relevo_test(unit_manifest PATHS SOURCES test_agent_state.cpp test_manifest.cpp test_present_state.cpp test_procedure.cpp
  test_renames.cpp test_rollback.cpp DEPS relevo_resmgr_manifest)
