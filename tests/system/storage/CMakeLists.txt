foreach(test returning_node hung_disk unresponsive_peer)
  add_test(NAME system.storage.${test} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/outages.py ${test})
  set_tests_properties(system.storage.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
