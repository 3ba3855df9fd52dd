relevo_test(wire SOURCES test_codec.cpp DEPS relevo_membership_wire)
