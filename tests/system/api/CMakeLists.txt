foreach(name IN ITEMS access automation equivalent_commands previous_release procedures)
  add_test(NAME system.api_${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/api_${name}.py)
  set_tests_properties(system.api_${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/page:${CMAKE_SOURCE_DIR}/tests/system/mixed")
endforeach()
