relevo_test(unit_crm_mon SOURCES test_external_agent.cpp DEPS relevo_cli_compat_pacemaker_crm_mon)

set(api_schema /usr/share/pacemaker/api/api-result.rng)
add_test(NAME cli.crm_mon_schema COMMAND ${RELEVO_SUPPORT}/if_installed.sh ${api_schema} pacemaker-common
  ${RELEVO_SUPPORT}/if_installed.sh /usr/bin/xmllint libxml2-utils
  sh -c "\"$0\" -x \"$1\" --output-as=xml | xmllint --noout --relaxng ${api_schema} -"
  ${CMAKE_BINARY_DIR}/bin/compat/crm_mon ${PROJECT_SOURCE_DIR}/tests/cli/differential/files/running_cluster.xml)
set_tests_properties(cli.crm_mon_schema PROPERTIES SKIP_RETURN_CODE 77)
