relevo_test(unit_quorum SOURCES test_quorum.cpp test_tenure.cpp
  SEPARATE test_exhaustive.cpp test_options.cpp test_versions.cpp test_rule.cpp
  DEPS relevo_membership_quorum)
