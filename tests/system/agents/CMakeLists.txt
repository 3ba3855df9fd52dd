set(runner ${CMAKE_SOURCE_DIR}/resmgr/daemon/agent_files.cpp ${CMAKE_SOURCE_DIR}/resmgr/daemon/agent_runner.cpp
  ${CMAKE_SOURCE_DIR}/resmgr/daemon/agent_process.cpp ${CMAKE_SOURCE_DIR}/resmgr/daemon/unit_runner.cpp)
# The runner's files are taken directly: the rest of the daemon is not needed here.
relevo_test(system_agents ALONE PATHS SOURCES test_ipaddr2.cpp test_announce.cpp test_lease.cpp test_routes.cpp test_runner.cpp test_dummy.cpp hosts.cpp
  ${runner} ${CMAKE_SOURCE_DIR}/resmgr/daemon/lease_keeper.cpp
  DEPS relevo_resmgr_executor relevo_common_systemd relevo_common_io relevo_common_net relevo_common_base)
add_dependencies(test_system_agents agent_heartbeat_IPaddr2 agent_heartbeat_Dummy agent_pacemaker_Dummy)
set_tests_properties(system_agents PROPERTIES TIMEOUT 120)

relevo_test(system_fence_agents ALONE PATHS SOURCES test_fence_agents.cpp hosts.cpp
  ${runner}
  DEPS relevo_resmgr_executor relevo_common_systemd relevo_common_io relevo_common_net relevo_common_base)
set_tests_properties(system_fence_agents PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
