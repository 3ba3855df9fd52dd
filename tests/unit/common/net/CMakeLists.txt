relevo_test(net SOURCES test_net.cpp DEPS relevo_common_net relevo_common_base)
