# As a test it only counts what was accepted; the figures come from `hostile 1000000` alone on a quiet machine.
relevo_test_program(hostile SOURCES hostile.cpp cluster.cpp
  DEPS relevo_membership_stack)
add_test(NAME hostile.packets COMMAND hostile 40000)
