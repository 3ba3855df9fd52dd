foreach(name refused_moves new_lab)
  add_test(NAME system.hints.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(system.hints.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
