foreach(name providers aws)
  add_test(NAME system.hooks.${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${CMAKE_BINARY_DIR})
  set_tests_properties(system.hooks.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
    ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
