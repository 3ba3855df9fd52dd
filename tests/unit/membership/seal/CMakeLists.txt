relevo_test(unit_seal SOURCES test_authkey.cpp test_frame.cpp test_keyring.cpp test_window.cpp DEPS relevo_membership_seal)
