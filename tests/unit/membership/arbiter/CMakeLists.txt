relevo_test(unit_arbiter ALONE SOURCES test_choose.cpp test_court.cpp test_messages.cpp test_world.cpp DEPS relevo_membership_arbiter)
