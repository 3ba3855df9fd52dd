relevo_test(unit_arbiter SOURCES test_choose.cpp test_messages.cpp test_world.cpp
  SEPARATE test_court.cpp
  DEPS relevo_membership_arbiter)
