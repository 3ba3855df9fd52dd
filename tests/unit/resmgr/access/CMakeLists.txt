relevo_test(unit_access SOURCES test_access.cpp test_lookup_cache.cpp DEPS relevo_resmgr_access)
