relevo_test(unit_cib_acl SOURCES test_policy.cpp DEPS relevo_resmgr_cib_acl)
