foreach(test switch fencing real_agents)
  add_test(NAME system.fencing.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.fencing.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()

# Short runs. docs/TESTING.md has the options for the long ones.
add_test(NAME system.fencing.safety.short_disturbances
  COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/short_disturbances.py --only pause-0.5s pause-2s switch-2s flapping-1s)
add_test(NAME system.fencing.safety.one_primary COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/one_primary.py)
# The other cases wait for the grace period, and the unit test "controller" covers them in virtual time.
add_test(NAME system.fencing.safety.pending_fences
  COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/pending_fences.py --only running_agent slow_device reaction_stop reaction_panic)
add_test(NAME system.fencing.safety.settings COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/settings.py)
add_test(NAME system.fencing.safety.slow_ring COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/slow_ring.py)
set_tests_properties(system.fencing.safety.short_disturbances system.fencing.safety.one_primary
  system.fencing.safety.pending_fences system.fencing.safety.settings system.fencing.safety.slow_ring
  PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/chaos:${CMAKE_SOURCE_DIR}/tests/system/page")

foreach(scenario ipmi redfish libvirt proxmox vmware disk arbiter watchdog node_changes)
  add_test(NAME system.fencing.setup.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/fencing_setup.py ${scenario})
  set_tests_properties(system.fencing.setup.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
