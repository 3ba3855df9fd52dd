# migration.py and in_guest.py take minutes, and are not part of `make test`. docs/TESTING.md describes how to run them.
add_test(NAME system.sbd.disk_format COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/disk_format.py)
foreach(part watchdogs disks)
  add_test(NAME system.sbd.${part} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/commands.py ${part})
endforeach()
set_tests_properties(system.sbd.disk_format system.sbd.watchdogs system.sbd.disks PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300
  LABELS system ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
