relevo_test(unit_run_file SOURCES test_conflicts.cpp test_run_file.cpp DEPS relevo_cli_plans_run)
