relevo_test(unit_arbiter SOURCES test_choose.cpp test_messages.cpp test_world.cpp
  SEPARATE test_court.cpp
  DEPS relevo_membership_arbiter)
relevo_test(unit_last_heard SOURCES test_last_heard.cpp DEPS relevo_membership_arbiter)
