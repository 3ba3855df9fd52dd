# A running stack between insiders that say anything.
relevo_test_library(relevo_fuzz_world SOURCES insider.cpp world.cpp
  DEPS relevo_membership_stack)
relevo_fuzz(frame SOURCES fuzz_frame.cpp DEPS relevo_fuzz_world)
relevo_fuzz(fragments SOURCES fuzz_fragments.cpp DEPS relevo_fuzz_world relevo_membership_links)
