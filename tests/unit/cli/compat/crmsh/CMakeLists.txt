relevo_test(unit_crm SOURCES test_commands.cpp test_crm.cpp test_typing.cpp DEPS relevo_cli_compat_crmsh)
target_compile_definitions(test_unit_crm PRIVATE CRM_MANUAL="${PROJECT_SOURCE_DIR}/docs/guide/pacemaker-differences.md")
add_test(NAME crm.prompt COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/prompt.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME crm.round_trip COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/round_trip.py ${CMAKE_BINARY_DIR}/bin
  ${PROJECT_SOURCE_DIR}/tests/cli/differential/files)
