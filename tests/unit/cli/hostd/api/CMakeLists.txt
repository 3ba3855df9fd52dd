relevo_test(unit_hostd_page SOURCES test_session.cpp test_requests.cpp test_past.cpp test_orders.cpp test_state.cpp test_front.cpp test_gate.cpp test_changes.cpp test_forms.cpp test_said.cpp
  DEPS relevo_cli_hostd_api relevo_cli_hostd_daemon)
