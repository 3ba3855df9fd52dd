relevo_test(log SOURCES test_file_outlet.cpp test_outlet.cpp test_escape_line.cpp DEPS relevo_common_log)
relevo_test(unit_log SOURCES test_log.cpp DEPS relevo_common_log relevo_common_io)
relevo_test(unit_log_structured SOURCES test_structured.cpp DEPS relevo_common_log_structured nlohmann_json::nlohmann_json)
