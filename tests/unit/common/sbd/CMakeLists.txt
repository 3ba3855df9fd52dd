relevo_test(unit_sbd SOURCES test_config.cpp test_format.cpp DEPS relevo_common_sbd)
