relevo_test(controller SOURCES messages_test.cpp history_test.cpp sync_test.cpp replica_test.cpp disks_test.cpp config_ancestry_test.cpp controller_test.cpp leaving_test.cpp link_state_test.cpp delay_test.cpp fence_test.cpp record_events_test.cpp
  safe_fencing_test.cpp limits_test.cpp erased_history_test.cpp apart_test.cpp
  SEPARATE fences_test.cpp
  DEPS relevo_resmgr_controller)
relevo_test(agent_requests SOURCES agent_requests_test.cpp DEPS relevo_resmgr_controller)
relevo_test(controller_health SOURCES health_test.cpp DEPS relevo_resmgr_controller)
relevo_test(controller_watchdog SOURCES watchdog_test.cpp DEPS relevo_resmgr_controller relevo_resmgr_explain)
relevo_test(controller_proofs SOURCES proofs_test.cpp two_nodes_test.cpp running_cluster_test.cpp releases_test.cpp unmanaged_test.cpp
  DEPS relevo_resmgr_controller)
relevo_test(controller_recovery SOURCES contrary_evidence_test.cpp lone_node_test.cpp power_and_race_test.cpp repair_test.cpp slow_members_test.cpp storage_access_test.cpp
  DEPS relevo_resmgr_controller relevo_resmgr_forecast)
relevo_test(resmgr_files SOURCES files_test.cpp DEPS relevo_resmgr_daemon)
relevo_test(resmgr_scale SOURCES scale_test.cpp DEPS relevo_resmgr_daemon nlohmann_json::nlohmann_json)
relevo_test(resmgr_protocol SOURCES protocol_test.cpp DEPS relevo_resmgr_client nlohmann_json::nlohmann_json)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(test_controller PRIVATE -Wno-maybe-uninitialized)
  target_compile_options(test_agent_requests PRIVATE -Wno-maybe-uninitialized)
  target_compile_options(test_controller_health PRIVATE -Wno-maybe-uninitialized)
  target_compile_options(test_controller_watchdog PRIVATE -Wno-maybe-uninitialized)
  target_compile_options(test_controller_proofs PRIVATE -Wno-maybe-uninitialized)
  target_compile_options(test_controller_recovery PRIVATE -Wno-maybe-uninitialized)
  target_compile_options(test_resmgr_scale PRIVATE -Wno-maybe-uninitialized)
endif()
