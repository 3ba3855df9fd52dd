relevo_test(unit_reports SOURCES test_cfg_text.cpp test_quorum_config.cpp test_quorum_text.cpp test_status_screen.cpp DEPS relevo_cli_reports
  nlohmann_json::nlohmann_json)
