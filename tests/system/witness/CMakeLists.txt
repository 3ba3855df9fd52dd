foreach(scenario refusals unsafe_stores changes moves closing_after_restart lone_removal lowered_votes azure stops recovery node_changes fencing update mixed)
  add_test(NAME system.witness.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/witness_commands.py ${scenario})
  set_tests_properties(system.witness.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/mixed")
endforeach()
