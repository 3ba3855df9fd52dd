# `make test-services` runs all four databases through all faults.
add_test(NAME system.databases.paf COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/databases.py paf --short)
set_tests_properties(system.databases.paf PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
