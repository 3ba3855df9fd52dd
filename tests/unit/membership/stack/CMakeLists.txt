relevo_test(unit_stack ALONE SOURCES test_stack.cpp test_reload.cpp test_keys.cpp test_disk_gate.cpp DEPS relevo_sim_stack_world)
