foreach(test fallback_agents firewalls.firewalld firewalls.ufw network_managers.NetworkManager network_managers.networkd stopped_node)
  string(REPLACE "." ";" arguments ${test})
  list(POP_FRONT arguments script)
  add_test(NAME system.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py ${arguments})
  set_tests_properties(system.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
