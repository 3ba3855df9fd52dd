relevo_test(reload SOURCES test_in_force.cpp test_agreement.cpp test_storms.cpp DEPS relevo_membership_reload)
