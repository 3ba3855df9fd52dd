# A running stack between insiders that say anything.
add_library(relevo_fuzz_world STATIC insider.cpp world.cpp)
target_link_libraries(relevo_fuzz_world PUBLIC relevo_membership_stack)
relevo_fuzz(frame SOURCES fuzz_frame.cpp DEPS relevo_fuzz_world)
relevo_fuzz(fragments SOURCES fuzz_fragments.cpp DEPS relevo_fuzz_world relevo_membership_links)
