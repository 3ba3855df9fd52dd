relevo_test(unit_hostd_page SOURCES test_session.cpp test_requests.cpp test_events.cpp test_orders.cpp test_state.cpp test_router.cpp test_authenticator.cpp test_state_diff.cpp test_forms.cpp test_said.cpp test_message_ids.cpp test_automation.cpp test_clone_requests.cpp
  DEPS relevo_cli_hostd_api relevo_cli_hostd_daemon nlohmann_json::nlohmann_json)
set_source_files_properties(test_message_ids.cpp PROPERTIES COMPILE_DEFINITIONS MESSAGE_IDS_DIR="${CMAKE_CURRENT_SOURCE_DIR}")
