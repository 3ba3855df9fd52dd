relevo_test(script_scan SOURCES test_programs.cpp test_scan.cpp DEPS relevo_common_script_scan)
