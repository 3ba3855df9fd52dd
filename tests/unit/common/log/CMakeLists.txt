relevo_test(log SOURCES test_file_outlet.cpp test_outlet.cpp test_escape_line.cpp DEPS relevo_common_log)
relevo_test(unit_log SOURCES test_log.cpp DEPS relevo_common_log relevo_common_io)
