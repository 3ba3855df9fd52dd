relevo_test(advice ALONE SOURCES test_action.cpp test_advice.cpp test_explain.cpp test_record.cpp test_suppose.cpp test_supposition.cpp DEPS relevo_resmgr_explain)
relevo_test(advice_safety SOURCES test_safety.cpp DEPS relevo_resmgr_explain)
