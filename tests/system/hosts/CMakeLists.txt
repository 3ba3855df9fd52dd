foreach(test hosts past stopping)
  add_test(NAME system.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 240 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
add_test(NAME system.hosts_verified COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/verified.py)
set_tests_properties(system.hosts_verified PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
