relevo_test(forecast SOURCES test_agents.cpp test_forecast.cpp test_status_writer.cpp test_inject.cpp test_simulated_event.cpp
  DEPS relevo_resmgr_forecast relevo_resmgr_cib_attributes)
