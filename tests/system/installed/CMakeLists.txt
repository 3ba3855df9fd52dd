# Hosts with a systemd mostly boot and wait: they begin first, beside what needs a processor.
# By hand, since it builds everything once more: `readme.py checkout`, with RELEVO_BIN and PYTHONPATH as below.
foreach(name clone exporter installed packages playbook readme)
  add_test(NAME system.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(system.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1500 LABELS system RESOURCE_LOCK testhosts COST 100
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()

add_test(NAME installed.hardening COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/hardening.py ${CMAKE_BINARY_DIR})
set_tests_properties(installed.hardening PROPERTIES SKIP_RETURN_CODE 77 RESOURCE_LOCK testhosts  # `cmake --install` writes to the build
  ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
