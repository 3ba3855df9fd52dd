relevo_test(unit_hostd_page SOURCES test_session.cpp test_requests.cpp test_events.cpp test_orders.cpp test_state.cpp test_router.cpp test_authenticator.cpp test_state_diff.cpp test_forms.cpp test_said.cpp test_automation.cpp
  DEPS relevo_cli_hostd_api relevo_cli_hostd_daemon)
