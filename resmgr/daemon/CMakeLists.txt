file(GLOB sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
relevo_library(resmgr_daemon SHELL SOURCES ${sources} DEPS relevo_resmgr_controller relevo_resmgr_events_alerts_run relevo_resmgr_executor
  relevo_resmgr_access relevo_resmgr_client relevo_resmgr_events_log relevo_resmgr_events_log_file relevo_membership_client relevo_common_config relevo_common_log relevo_common_net relevo_common_systemd relevo_common_io relevo_common_base
  relevo_agents_address relevo_resmgr_assignment_hook relevo_resmgr_manifest_state relevo_resmgr_secrets relevo_resmgr_secrets_store
  relevo_resmgr_check_results relevo_resmgr_lease_host relevo_resmgr_takeover relevo_resmgr_temporary relevo_resmgr_unit_guard_host relevo_resmgr_unit_guard_watch nlohmann_json::nlohmann_json)

relevo_program(relevo-resmgrd SOURCES main.cpp DEPS relevo_resmgr_daemon relevo_common_args relevo_common_version)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # As in resmgr/controller: moved variants.
  target_compile_options(relevo_resmgr_daemon PRIVATE -Wno-maybe-uninitialized)
endif()
