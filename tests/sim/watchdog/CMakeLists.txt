relevo_test(sim_watchdog SOURCES world.cpp test_scenarios.cpp test_random.cpp DEPS relevo_membership_watchdog)
