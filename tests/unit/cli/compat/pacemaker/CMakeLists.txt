relevo_test(unit_lowlevel SOURCES test_arguments.cpp test_concurrent_changes.cpp test_programs.cpp test_tool_tables.cpp
  DEPS relevo_cli_compat_pacemaker Threads::Threads nlohmann_json::nlohmann_json)
