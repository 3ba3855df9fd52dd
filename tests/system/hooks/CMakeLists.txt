foreach(name providers aws)
  add_test(NAME system.hooks.${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${CMAKE_BINARY_DIR})
  set_tests_properties(system.hooks.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
    ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
# Each call of the aws command computes for seconds, so the hook reaches its time limit on a busy machine.
set_tests_properties(system.hooks.aws PROPERTIES RUN_SERIAL TRUE)
