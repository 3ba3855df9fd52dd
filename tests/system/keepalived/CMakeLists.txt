foreach(test again balancing begin brief_pauses carried dependent_scripts keepalived messages questions routed split take_over tracker_load watched)
  add_test(NAME system.keepalived.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.keepalived.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 240 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
add_test(NAME system.keepalived.same_meaning COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/same_meaning.py)
set_tests_properties(system.keepalived.same_meaning PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
