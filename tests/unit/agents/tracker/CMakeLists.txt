relevo_test(tracker SOURCES test_tracker.cpp DEPS relevo_agents_tracker)
