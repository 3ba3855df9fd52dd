foreach(name enforcement against_cibadmin command_matrix)
  add_test(NAME system.acl.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(system.acl.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system RUN_SERIAL TRUE
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
