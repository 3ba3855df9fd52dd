add_test(NAME system.clients COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/clients.py)
add_test(NAME system.current_pcs COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/current_pcs.py)
set_tests_properties(system.clients system.current_pcs PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
