foreach(scenario quick_start timers agents pause_two pause_three)
  add_test(NAME system.cloud_setup.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/scenarios.py ${scenario})
  set_tests_properties(system.cloud_setup.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
