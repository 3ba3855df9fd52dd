relevo_fuzz(rules SOURCES fuzz_rules.cpp DEPS relevo_resmgr_rules relevo_resmgr_model relevo_common_xml)
relevo_fuzz(pattern SOURCES fuzz_pattern.cpp DEPS relevo_resmgr_model)
