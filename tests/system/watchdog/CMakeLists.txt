# A short run. docs/internals/watchdog.md has the options for the long one.
add_test(NAME system.watchdog COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/self_fencing.py --only stalled_feed)
set_tests_properties(system.watchdog PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")

add_test(NAME system.watchdog.stored_promises COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/stored_promises.py)
set_tests_properties(system.watchdog.stored_promises PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/mixed")

foreach(part IN ITEMS maintenance two_nodes setup lone_renewal slow_driver expired_pause)
  add_test(NAME system.watchdog.${part} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/administration.py ${part})
  set_tests_properties(system.watchdog.${part} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
