relevo_test(unit_links SOURCES test_detector.cpp test_links.cpp test_attacks.cpp test_modes.cpp test_mtu.cpp test_fragments.cpp
  test_reconfigure.cpp test_damping.cpp test_hosts.cpp test_verdicts.cpp DEPS relevo_membership_links)
relevo_test(unit_life_watch SOURCES test_life_watch.cpp DEPS relevo_membership_links)
