relevo_test(unit_scheduler_places SOURCES test_placement.cpp DEPS relevo_resmgr_scheduler)

# Prints what the scheduler reads and decides, for comparing it with other programs.
relevo_test_program(show_places SOURCES show_places.cpp DEPS relevo_resmgr_scheduler)
