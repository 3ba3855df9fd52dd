relevo_test(system_paths PATHS SOURCES test_path_errors.cpp DEPS relevo_test_hosts relevo_common_io relevo_common_base)
set_tests_properties(system_paths PROPERTIES TIMEOUT 60)
set_tests_properties(system_paths PROPERTIES ENVIRONMENT RELEVO_BIN=${CMAKE_BINARY_DIR}/bin)
