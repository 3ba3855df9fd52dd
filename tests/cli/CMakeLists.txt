# Commands on a CIB file, compared with their transcripts.
file(GLOB transcripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/transcripts/*.txt)
foreach(transcript IN LISTS transcripts)
  cmake_path(GET transcript STEM name)
  add_test(NAME cli.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/run_transcript.py ${CMAKE_BINARY_DIR}/bin ${transcript})
endforeach()

add_test(NAME cli.pcs_options COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/pcs_options.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME cli.cib_encodings COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/cib_encodings.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME cli.crm_manual COMMAND ${RELEVO_SUPPORT}/if_installed.sh /usr/lib/ocf/resource.d/heartbeat/Dummy resource-agents
  python3 ${CMAKE_CURRENT_SOURCE_DIR}/crm_manual.py ${CMAKE_BINARY_DIR}/bin)
set_tests_properties(cli.crm_manual PROPERTIES SKIP_RETURN_CODE 77)
add_test(NAME cli.crm_dump COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/crm_dump.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME cli.native_options COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/native_options.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME cli.suggested_commands COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/suggested_commands.py ${CMAKE_BINARY_DIR}/bin)
add_test(NAME cli.destructive_hints COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/destructive_hints.py ${CMAKE_BINARY_DIR}/bin)

# Exit codes, resulting CIBs and lists as pcs has them; its answers are recorded.
set(families resource constraint node property config tag acl alert defaults)
foreach(family IN LISTS families)
  add_test(NAME cli.against_pcs.${family} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/against_pcs/against_pcs.py
    ${CMAKE_BINARY_DIR}/bin ${family}.txt)
endforeach()
# These commands name the fence agent fence_watchdog.
foreach(family stonith work mistakes)
  add_test(NAME cli.against_pcs.${family} COMMAND ${RELEVO_SUPPORT}/if_installed.sh /usr/sbin/fence_watchdog pacemaker
    python3 ${CMAKE_CURRENT_SOURCE_DIR}/against_pcs/against_pcs.py ${CMAKE_BINARY_DIR}/bin ${family}.txt)
  set_tests_properties(cli.against_pcs.${family} PROPERTIES SKIP_RETURN_CODE 77)
endforeach()
