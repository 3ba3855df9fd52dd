relevo_test(unit_procedure SOURCES test_restart.cpp test_move.cpp test_deletion.cpp test_sequence.cpp
  DEPS relevo_resmgr_procedure)
