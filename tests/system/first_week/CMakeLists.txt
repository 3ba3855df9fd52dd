add_test(NAME system.first_week COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/week.py)
set_tests_properties(system.first_week PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1200 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
