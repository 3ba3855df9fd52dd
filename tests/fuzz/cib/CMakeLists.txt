relevo_fuzz(cib SOURCES fuzz_cib.cpp DEPS relevo_resmgr_cib)
