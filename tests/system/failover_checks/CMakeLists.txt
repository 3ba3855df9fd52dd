foreach(scenario kinds firewalls package_upgrade secrets address_of_service options)
  add_test(NAME system.failover_checks.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/failover_checks.py ${scenario})
  set_tests_properties(system.failover_checks.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
endforeach()
