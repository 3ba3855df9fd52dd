# Generated command lines, compared with the recorded results of the peers. They name agents from these two packages.
add_test(NAME cli.differential COMMAND ${RELEVO_SUPPORT}/if_installed.sh /usr/sbin/fence_watchdog pacemaker
  ${RELEVO_SUPPORT}/if_installed.sh /usr/sbin/fence_ipmilan fence-agents
  python3 ${CMAKE_CURRENT_SOURCE_DIR}/differential.py ${CMAKE_BINARY_DIR}/bin)
set_tests_properties(cli.differential PROPERTIES SKIP_RETURN_CODE 77 LABELS compute TIMEOUT 3000)
