add_test(NAME system.forecast.compare COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/compare.py)
set_tests_properties(system.forecast.compare PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
relevo_system_test(forecast.safe_changes safe_changes.py)
