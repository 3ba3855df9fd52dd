# Resource agents and systemd units as resources. `make test-services` also runs web.py with --full, debian_packages.py and `local_data.py packages`.
relevo_system_test(services.agents services.py)
foreach(test IN ITEMS units web events journal dlm_stop)
  relevo_system_test(services.units.${test} ${test}.py)
endforeach()

# The guard that keeps systemd from starting a second copy.
foreach(scenario IN ITEMS guard override members removal)
  relevo_system_test(services.guard.${scenario} guards.py ${scenario})
endforeach()

# `relevo service`, and the pages of the manual that describe it.
foreach(scenario IN ITEMS nginx refusals failover haproxy disk update units firewall activation)
  relevo_system_test(services.command.${scenario} service_command.py ${scenario})
endforeach()
foreach(scenario IN ITEMS start kill jobs reports)
  relevo_system_test(services.quick_recovery.${scenario} quick_recovery.py ${scenario})
endforeach()
relevo_system_test(services.command.beside_data start_beside_data.py)
relevo_system_test(services.lifecycle service_lifecycle.py)
relevo_system_test(services.local_data local_data.py life)

set(run_page ${CMAKE_SOURCE_DIR}/tests/docs/run_tutorial.py)
relevo_system_test(services.command.operations_page ${run_page} service-operations.md nginx:nginx-light curl:curl /lib/systemd/systemd:systemd)
relevo_system_test(services.command.haproxy_page ${run_page} haproxy.md haproxy:haproxy curl:curl /lib/systemd/systemd:systemd)
