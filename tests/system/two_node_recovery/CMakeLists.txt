# Each test is one lab with several cases; recovery_cases.py lists them.
foreach(group IN ITEMS lost_peer wrong_device lone_node arbiter three_nodes advice reload long_outage)
  add_test(NAME system.two_node_recovery.${group} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/recovery_cases.py ${group})
  set_tests_properties(system.two_node_recovery.${group} PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/chaos")
endforeach()
