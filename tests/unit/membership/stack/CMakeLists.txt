relevo_test(unit_stack SOURCES test_stack.cpp test_admission.cpp test_keys.cpp test_disk_gate.cpp
  SEPARATE test_dropped_by_peer.cpp test_reload.cpp test_timers.cpp
  DEPS relevo_sim_stack_world)
