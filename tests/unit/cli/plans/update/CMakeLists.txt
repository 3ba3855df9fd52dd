relevo_test(unit_update_plan SOURCES test_update_plan.cpp test_update_preview.cpp
  DEPS relevo_cli_plans_update nlohmann_json::nlohmann_json)
