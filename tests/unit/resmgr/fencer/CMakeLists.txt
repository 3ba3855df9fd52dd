relevo_test(fencer SOURCES test_levels.cpp test_first_proof.cpp test_job.cpp test_any_cluster.cpp test_with_executor.cpp
  test_parameters.cpp test_watchdog.cpp SEPARATE test_signs_of_life.cpp DEPS relevo_resmgr_fencer)
