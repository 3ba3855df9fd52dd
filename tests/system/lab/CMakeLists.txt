relevo_test(lab_parts SOURCES test_topology.cpp test_faults.cpp test_dns.cpp test_probe.cpp DEPS relevo_cli_lab relevo_common_config
  nlohmann_json::nlohmann_json)
relevo_test(cli_support SOURCES test_interrupt.cpp test_options.cpp test_restart_delay.cpp DEPS relevo_cli_commands_cluster relevo_cli_support)

foreach(name IN ITEMS lab lab_devices keygen cluster demo systemd)
  add_test(NAME system.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(system.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 120 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
