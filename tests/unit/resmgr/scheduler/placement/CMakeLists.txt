relevo_test(unit_scheduler_places SOURCES test_placement.cpp DEPS relevo_resmgr_scheduler)

# Prints what the scheduler reads and decides, for comparing it with other programs.
add_executable(show_places show_places.cpp)
target_link_libraries(show_places PRIVATE relevo_resmgr_scheduler)
set_target_properties(show_places PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
