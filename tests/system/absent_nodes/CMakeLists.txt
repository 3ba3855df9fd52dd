foreach(scenario unmanaged renamed refreshed group unclean blocked_change)
  add_test(NAME system.absent_nodes.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/scenarios.py ${scenario})
  set_tests_properties(system.absent_nodes.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
