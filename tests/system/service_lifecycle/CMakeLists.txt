add_test(NAME system.service_lifecycle COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/service_lifecycle.py)
set_tests_properties(system.service_lifecycle PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
  "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/units")
