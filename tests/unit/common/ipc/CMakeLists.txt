relevo_test(unit_ipc SOURCES test_ipc.cpp DEPS relevo_common_ipc)
