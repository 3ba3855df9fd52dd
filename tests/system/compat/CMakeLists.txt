add_test(NAME system.compat COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/compat.py)
set_tests_properties(system.compat PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
