add_test(NAME system.cluster_update COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/cluster_update.py)
set_tests_properties(system.cluster_update PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
  "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
foreach(manager apt dnf zypper)
  add_test(NAME system.package_managers.${manager} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/package_managers.py ${manager})
  set_tests_properties(system.package_managers.${manager} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
endforeach()
