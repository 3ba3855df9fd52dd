relevo_test(explain SOURCES test_action.cpp test_advice.cpp test_holds.cpp
  SEPARATE test_explain.cpp
  DEPS relevo_resmgr_explain)
relevo_test(explain_safety SOURCES test_safety.cpp DEPS relevo_resmgr_explain)
