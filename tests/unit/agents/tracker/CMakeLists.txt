relevo_test(tracker SOURCES test_answer_schedule.cpp test_tracker.cpp DEPS relevo_agents_tracker)
