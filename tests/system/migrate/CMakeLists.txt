foreach(test migrate without)
  add_test(NAME system.migrate.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.migrate.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/installed")
endforeach()
