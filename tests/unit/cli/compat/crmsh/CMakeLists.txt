relevo_test(unit_crm SOURCES test_crm.cpp test_typing.cpp DEPS relevo_cli_compat_crmsh)
add_test(NAME crm.prompt COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/prompt.py ${CMAKE_BINARY_DIR}/bin)
