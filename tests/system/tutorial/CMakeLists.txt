add_test(NAME system.tutorial COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tutorial.py)
set_tests_properties(system.tutorial PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 240 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
