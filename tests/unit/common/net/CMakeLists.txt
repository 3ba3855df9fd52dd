relevo_test(net SOURCES test_cut_off_rule.cpp test_net.cpp test_request_pace.cpp DEPS relevo_common_net relevo_common_base)
