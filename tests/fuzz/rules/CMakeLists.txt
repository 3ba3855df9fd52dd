relevo_fuzz(rules SOURCES fuzz_rules.cpp DEPS relevo_resmgr_rules relevo_resmgr_model relevo_common_xml)
relevo_fuzz(pattern SOURCES fuzz_pattern.cpp DEPS relevo_resmgr_model)
relevo_fuzz(rule_text SOURCES fuzz_rule_text.cpp DEPS relevo_resmgr_edit)
relevo_fuzz(iso8601 SOURCES fuzz_iso8601.cpp DEPS relevo_resmgr_rules)
