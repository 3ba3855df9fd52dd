add_test(NAME system.vip COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/vip.py)
add_test(NAME system.vip.grow COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/grow.py)
set_tests_properties(system.vip system.vip.grow PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 120 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
