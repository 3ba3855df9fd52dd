foreach(scenario failover reloads node_changes mistakes ipv6 other_key foreign_holder two_interfaces first_files first_typo
    overtaken_file reused_address added_conflict removed_conflict adopted_daemons group_changes failed_stop crashes keepalived)
  add_test(NAME system.run.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/run_command.py ${scenario})
  set_tests_properties(system.run.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
foreach(scenario check_options host_warnings many_checks)
  add_test(NAME system.run.${scenario} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/checks.py ${scenario})
  set_tests_properties(system.run.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
add_test(NAME system.run.imported_checks COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/imported_checks.py)
set_tests_properties(system.run.imported_checks PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
add_test(NAME system.run.diagnosis COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/diagnosis.py)
set_tests_properties(system.run.diagnosis PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
foreach(scenario many_nodes removed_dc other_identities stored_state host_settings two_groups left_on_both earlier_release)
  add_test(NAME system.run.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/file_changes.py ${scenario})
  set_tests_properties(system.run.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/mixed")
endforeach()
