relevo_test(unit_args SOURCES test_parser.cpp test_daemon_options.cpp DEPS relevo_common_args)
