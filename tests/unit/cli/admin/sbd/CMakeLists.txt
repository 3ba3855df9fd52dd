relevo_test(unit_sbd_admin SOURCES test_checks.cpp test_node_files.cpp DEPS relevo_cli_admin_sbd nlohmann_json::nlohmann_json)
