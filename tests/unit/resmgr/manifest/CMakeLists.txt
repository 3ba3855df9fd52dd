relevo_test(unit_manifest PATHS SOURCES test_manifest.cpp test_rollback.cpp DEPS relevo_resmgr_manifest)
