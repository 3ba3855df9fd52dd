relevo_test(net SOURCES test_net.cpp test_request_pace.cpp DEPS relevo_common_net relevo_common_base)
