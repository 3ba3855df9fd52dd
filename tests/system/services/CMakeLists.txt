add_test(NAME system.services.agents COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/services.py)
set_tests_properties(system.services.agents PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")

function(add_service_command_test name)
  add_test(NAME system.services.command.${name} COMMAND python3 ${ARGN})
  set_tests_properties(system.services.command.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
endfunction()

foreach(scenario nginx refusals failover haproxy disk update units firewall)
  add_service_command_test(${scenario} ${CMAKE_CURRENT_SOURCE_DIR}/service_command.py ${scenario})
endforeach()

set(run_page ${CMAKE_SOURCE_DIR}/tests/docs/run_tutorial.py)
add_service_command_test(operations_page ${run_page} service-operations.md nginx:nginx-light curl:curl /lib/systemd/systemd:systemd)
add_service_command_test(haproxy_page ${run_page} haproxy.md haproxy:haproxy curl:curl /lib/systemd/systemd:systemd)

add_test(NAME system.services.lifecycle COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/service_lifecycle.py)
set_tests_properties(system.services.lifecycle PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system ENVIRONMENT
  "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")

# `make test-services` also runs web.py with --full.
foreach(test units web events journal dlm_stop)
  add_test(NAME system.services.units.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${test}.py)
  set_tests_properties(system.services.units.${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()

# `make test-services` runs debian_packages.py.
foreach(scenario guard members removal)
  add_test(NAME system.services.guard.${scenario} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/guards.py ${scenario})
  set_tests_properties(system.services.guard.${scenario} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
endforeach()
