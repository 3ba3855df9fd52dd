relevo_test(unit_scheduler_facts SOURCES test_nodes.cpp test_options.cpp test_past.cpp DEPS relevo_resmgr_scheduler)
