relevo_test(unit_pcs SOURCES test_command_table.cpp test_manual.cpp DEPS relevo_cli_compat_pcs)
