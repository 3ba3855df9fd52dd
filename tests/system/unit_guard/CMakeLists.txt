# `make test-services` runs debian_packages.py.
foreach(scenario guard members removal)
  add_test(NAME system.unit_guard.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/guards.py ${scenario})
  set_tests_properties(system.unit_guard.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/units")
endforeach()
