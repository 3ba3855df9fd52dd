foreach(scenario podman docker)
  add_test(NAME system.containers.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/containers.py ${scenario})
  set_tests_properties(system.containers.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/units")
endforeach()
