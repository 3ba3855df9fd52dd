relevo_test(unit_lowlevel SOURCES test_arguments.cpp test_concurrent_changes.cpp test_programs.cpp
  DEPS relevo_cli_compat_pacemaker Threads::Threads)
