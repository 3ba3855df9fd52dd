relevo_test(totem SOURCES test_log.cpp test_gaps.cpp test_send_queue.cpp test_choose.cpp test_ring.cpp test_crowd.cpp
  SEPARATE test_loss.cpp test_options.cpp test_ring_numbers.cpp
  DEPS relevo_sim_rings)
