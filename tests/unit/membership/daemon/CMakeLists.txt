relevo_test(unit_membership_daemon SOURCES test_daemon.cpp test_host.cpp test_sessions.cpp test_life.cpp DEPS relevo_membership_daemon)
relevo_test(unit_cmap SOURCES test_cmap.cpp DEPS relevo_membership_daemon)
