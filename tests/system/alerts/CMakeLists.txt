add_test(NAME system.alerts.mail COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/mail.py)
add_test(NAME system.alerts.alerts COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/alerts.py)
add_test(NAME system.alerts.incidents COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/incidents.py)
set_tests_properties(system.alerts.mail system.alerts.alerts system.alerts.incidents PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
