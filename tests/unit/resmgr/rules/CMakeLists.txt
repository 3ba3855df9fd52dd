relevo_test(unit_rules SOURCES test_attribute_reader.cpp test_date.cpp test_unreadable.cpp
  SEPARATE test_date_expression.cpp
  DEPS relevo_resmgr_rules)
