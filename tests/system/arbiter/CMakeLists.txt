add_test(NAME system.arbiter COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/arbiter.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.arbiter PROPERTIES TIMEOUT 180 SKIP_RETURN_CODE 77 REQUIRED_FILES $<TARGET_FILE:membership_probe>)
add_test(NAME system.two_nodes COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/two_nodes.py)
set_tests_properties(system.two_nodes PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 180 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
