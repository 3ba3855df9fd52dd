# The calls that Debian's resource agents make, compared with Pacemaker's recorded answers.
foreach(mode file live coverage)
  add_test(NAME cli.agent_calls.${mode} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/agent_calls.py ${mode})
  set_tests_properties(cli.agent_calls.${mode} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
set_tests_properties(cli.agent_calls.live PROPERTIES LABELS system)
