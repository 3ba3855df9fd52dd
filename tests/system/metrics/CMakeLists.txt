foreach(name rules scrape health alerts connections)
  add_test(NAME system.metrics.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(system.metrics.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
set_tests_properties(system.metrics.alerts PROPERTIES TIMEOUT 1200)
