relevo_test(unit_cli_service SOURCES test_lifecycle.cpp test_service.cpp DEPS relevo_cli_service)
