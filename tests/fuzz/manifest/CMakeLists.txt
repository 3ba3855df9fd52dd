relevo_fuzz(manifest SOURCES fuzz_manifest.cpp DEPS relevo_resmgr_manifest)
