# Checks of README.md, docs/, and the English of the message catalogue and the web UI. docs/CONTRIBUTING.md describes them.
relevo_test_program(test_docs_tables SOURCES print_tables.cpp
  DEPS relevo_cli_compat_pcs relevo_resmgr_model nlohmann_json::nlohmann_json)

set(generate python3 ${CMAKE_CURRENT_SOURCE_DIR}/generate_reference.py ${CMAKE_BINARY_DIR})
add_custom_target(docs_reference COMMAND ${generate} --write COMMENT "Regenerating the reference pages in docs/guide")
add_dependencies(docs_reference test_docs_tables relevo_programs)
add_test(NAME docs.reference COMMAND ${generate})
set_tests_properties(docs.reference PROPERTIES REQUIRED_FILES $<TARGET_FILE:test_docs_tables>)

foreach(check links wording spelling topics manual_page checker)
  add_test(NAME docs.${check} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/check_docs.py ${check})
  set_tests_properties(docs.${check} PROPERTIES SKIP_RETURN_CODE 77
    ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()

add_test(NAME docs.picture COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/pictures/failover.py)

# add_tutorial_test(name page program:package...): runs the commands of a tutorial or a how-to page in a lab.
function(add_tutorial_test name)
  add_test(NAME docs.tutorial.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/run_tutorial.py ${ARGN})
  set_tests_properties(docs.tutorial.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 480 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endfunction()
add_tutorial_test(lab lab.md)
add_tutorial_test(nginx tutorial-nginx.md nginx:nginx-light curl:curl /lib/systemd/systemd:systemd)
add_tutorial_test(postgresql tutorial-postgresql.md /usr/lib/ocf/resource.d/heartbeat/pgsql:resource-agents
  pg_createcluster:postgresql)
add_tutorial_test(resources resources.md ping:iputils-ping)
add_tutorial_test(shared_storage shared-storage.md /usr/lib/ocf/resource.d/heartbeat/Filesystem:resource-agents
  mkfs.ext4:e2fsprogs fuser:psmisc)
add_tutorial_test(alerts alerts.md curl:curl)
add_tutorial_test(deploy deploy.md nginx:nginx-light curl:curl /lib/systemd/systemd:systemd)
add_tutorial_test(fencing fencing.md)
add_tutorial_test(firewalls firewalls.md firewall-cmd:firewalld ufw:ufw nft:nftables /lib/systemd/systemd:systemd)

add_test(NAME docs.tutorial.bgp COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/bgp.py)
set_tests_properties(docs.tutorial.bgp PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 480 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
