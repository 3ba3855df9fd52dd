add_test(NAME system.one_way COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/one_way.py)
set_tests_properties(system.one_way PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
add_test(NAME system.cables COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/cables.py)
set_tests_properties(system.cables PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
# It waits for what the kernel says of a cable: two labs at once make that late.
set_tests_properties(system.cables PROPERTIES RUN_SERIAL TRUE)
add_test(NAME system.link_gaps COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/gaps.py)
set_tests_properties(system.link_gaps PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
