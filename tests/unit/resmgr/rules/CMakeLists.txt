relevo_test(unit_rules ALONE SOURCES test_date.cpp test_date_expression.cpp test_unreadable.cpp DEPS relevo_resmgr_rules)
