relevo_test(unit_keys SOURCES test_messages.cpp test_rules.cpp test_rotation.cpp test_faults.cpp test_links.cpp
  DEPS relevo_membership_keys relevo_membership_links)
