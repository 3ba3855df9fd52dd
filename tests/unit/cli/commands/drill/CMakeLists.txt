relevo_test(unit_drill SOURCES test_drill.cpp DEPS relevo_cli_commands_drill)
