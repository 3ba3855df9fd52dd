relevo_test(unit_cli_plans_service SOURCES test_lifecycle.cpp test_ownership.cpp test_service.cpp test_unit_set.cpp DEPS relevo_cli_plans_service
  nlohmann_json::nlohmann_json)
