relevo_test(unit_migrate SOURCES test_checks.cpp test_sbd_checks.cpp test_token.cpp DEPS relevo_cli_import_pacemaker)
