relevo_fuzz(cib SOURCES fuzz_cib.cpp DEPS relevo_resmgr_cib)
relevo_fuzz(acl SOURCES fuzz_acl.cpp DEPS relevo_resmgr_access)
