foreach(test joins killed_agents resources)
  add_test(NAME system.slow_disk.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.slow_disk.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
