relevo_fuzz(arbiter_request SOURCES fuzz_arbiter.cpp DEPS relevo_membership_arbiter)
relevo_fuzz(court SOURCES fuzz_court.cpp DEPS relevo_membership_arbiter)
