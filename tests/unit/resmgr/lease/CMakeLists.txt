relevo_test(lease SOURCES test_cut_off_rule.cpp test_lease.cpp test_leftovers.cpp ${PROJECT_SOURCE_DIR}/tests/sim/cluster/kernel.cpp DEPS relevo_resmgr_lease)
