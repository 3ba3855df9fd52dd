relevo_test(explain ALONE SOURCES test_action.cpp test_advice.cpp test_explain.cpp test_holds.cpp test_status_writer.cpp test_inject.cpp test_simulated_event.cpp DEPS relevo_resmgr_explain)
relevo_test(explain_safety SOURCES test_safety.cpp DEPS relevo_resmgr_explain)
