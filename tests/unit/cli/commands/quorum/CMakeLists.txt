relevo_test(unit_quorumdevice SOURCES test_words.cpp test_edit.cpp test_device_text.cpp test_config_text.cpp
  DEPS relevo_cli_commands_quorum relevo_common_config nlohmann_json::nlohmann_json)
