add_test(NAME system.drill.gap COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/drill.py gap)
add_test(NAME system.drill.classes COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/drill.py classes)
add_test(NAME system.drill.faults COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/drill.py faults)
set_tests_properties(system.drill.gap system.drill.classes system.drill.faults PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
