foreach(part changes rollback agents)
  add_test(NAME system.apply.${part} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/apply.py ${part})
  set_tests_properties(system.apply.${part} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
foreach(script large_files yaml_libraries)
  add_test(NAME system.apply.${script} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py)
  set_tests_properties(system.apply.${script} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
