relevo_test(script_scan SOURCES test_scan.cpp DEPS relevo_common_script_scan)
