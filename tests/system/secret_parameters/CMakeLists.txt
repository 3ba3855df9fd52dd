foreach(test lifecycle older_member plain_passwords)
  add_test(NAME system.secrets.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.secrets.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/mixed")
endforeach()
