# `make soak` also runs `defects.py independent` and unattended.py.
foreach(scenario evidence limits findings renewal)
  add_test(NAME system.trial.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/trial.py ${scenario})
  set_tests_properties(system.trial.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
endforeach()
add_test(NAME system.trial.comparison COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/comparison.py)
set_tests_properties(system.trial.comparison PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
