set(environment "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin"
  "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/watchdog")

# Each subdirectory is one test.
file(GLOB modules CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */*.py)
list(TRANSFORM modules REPLACE "/.*" "" OUTPUT_VARIABLE groups)
list(REMOVE_DUPLICATES groups)
foreach(group IN LISTS groups)
  add_test(NAME system.settings.${group} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run_checks.py ${group})
  set_tests_properties(system.settings.${group} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS system
    ENVIRONMENT "${environment}")
endforeach()

add_test(NAME system.settings.coverage COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/coverage_test.py)
set_tests_properties(system.settings.coverage PROPERTIES ENVIRONMENT "${environment}")
