function(add_service_command_test name)
  add_test(NAME system.service_command.${name} COMMAND python3 ${ARGN})
  set_tests_properties(system.service_command.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/units")
endfunction()

foreach(scenario nginx refusals failover haproxy disk update units firewall)
  add_service_command_test(${scenario} ${CMAKE_CURRENT_SOURCE_DIR}/scenarios.py ${scenario})
endforeach()

set(run_page ${CMAKE_SOURCE_DIR}/tests/docs/run_tutorial.py)
add_service_command_test(operations_page ${run_page} service-operations.md nginx:nginx-light curl:curl /lib/systemd/systemd:systemd)
add_service_command_test(haproxy_page ${run_page} haproxy.md haproxy:haproxy curl:curl /lib/systemd/systemd:systemd)
