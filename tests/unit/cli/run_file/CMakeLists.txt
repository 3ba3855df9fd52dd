relevo_test(unit_run_file SOURCES test_run_file.cpp DEPS relevo_cli_run_file)
