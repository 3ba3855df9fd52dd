foreach(scenario refusals unsafe_stores changes moves closing_after_restart lone_removal lowered_votes azure stops recovery node_changes fencing update mixed)
  add_test(NAME system.witness.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/witness_commands.py ${scenario})
  set_tests_properties(system.witness.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/mixed")
endforeach()

# Short runs. tests/soak/steps.py has the long ones, and the other cases.
function(witness_failover_test name script)
  add_test(NAME system.witness.failover.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(system.witness.failover.${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/watchdog")
endfunction()

witness_failover_test(reports reports.py)
foreach(case IN ITEMS watchdog unfenced stale_node unblock stopped_manager holder_daemons)
  witness_failover_test(${case} failover.py ${case})
endforeach()
