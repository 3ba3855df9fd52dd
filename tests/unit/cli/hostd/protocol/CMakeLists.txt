relevo_test(unit_hostd_protocol SOURCES test_operations.cpp test_stored_message.cpp DEPS relevo_cli_hostd_protocol
  nlohmann_json::nlohmann_json)
