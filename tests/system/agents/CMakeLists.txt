relevo_test_library(relevo_test_hosts SOURCES hosts.cpp DEPS relevo_common_io Catch2::Catch2)
target_compile_definitions(relevo_test_hosts PRIVATE RELEVO_BUILD_DIR="${CMAKE_BINARY_DIR}")

relevo_test(system_agents PATHS SOURCES test_ipaddr2.cpp test_routes.cpp test_runner.cpp test_dummy.cpp
  SEPARATE test_announce.cpp test_lease.cpp test_lease_guard.cpp
  DEPS relevo_test_hosts relevo_resmgr_daemon relevo_resmgr_executor relevo_common_systemd relevo_common_io relevo_common_net relevo_common_base)
set_tests_properties(system_agents PROPERTIES TIMEOUT 240)

relevo_test(system_fence_agents PATHS SOURCES test_fence_agents.cpp
  DEPS relevo_test_hosts relevo_resmgr_daemon relevo_resmgr_executor relevo_common_systemd relevo_common_io relevo_common_net relevo_common_base)
set_tests_properties(system_fence_agents PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
set_tests_properties(system_agents system_fence_agents PROPERTIES ENVIRONMENT RELEVO_BIN=${CMAKE_BINARY_DIR}/bin)  # they run the agents

add_test(NAME system.controld COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/controld.py)
set_tests_properties(system.controld PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 120 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
