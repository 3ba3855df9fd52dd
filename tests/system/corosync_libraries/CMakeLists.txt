# The programs link Debian's libraries. LD_LIBRARY_PATH selects Relevo's, as an unmodified program would get them.
get_directory_property(options COMPILE_OPTIONS)
list(FILTER options EXCLUDE REGEX "old-style-cast|virtual|dangling-reference|subobject-linkage")  # These apply only to C++.
set_directory_properties(PROPERTIES COMPILE_OPTIONS "${options}")
foreach(program client guarantees return_codes)
  add_executable(corosync_${program} ${program}.c)
  set_property(TARGET corosync_${program} PROPERTY LINK_LIBRARIES)  # A C program needs no C++ runtime.
  target_link_libraries(corosync_${program} PRIVATE cpg quorum cmap cfg corosync_common pthread)
  set_target_properties(corosync_${program} PROPERTIES C_STANDARD 23 C_EXTENSIONS ON UNITY_BUILD OFF
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  list(APPEND files $<TARGET_FILE:corosync_${program}>)
endforeach()
get_property(libraries GLOBAL PROPERTY RELEVO_COROSYNC_LIBRARIES)
foreach(library IN LISTS libraries)
  list(APPEND files $<TARGET_FILE:${library}>)
endforeach()

foreach(test transcripts programs guarantees rejoin fencing.device fencing.watchdog fencing.disk)
  string(REPLACE "." ";" arguments ${test})
  list(POP_FRONT arguments script)
  add_test(NAME system.corosync_libraries.${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py ${arguments})
  set_tests_properties(system.corosync_libraries.${test} PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 77 REQUIRED_FILES "${files}"
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;RELEVO_TESTS=${CMAKE_BINARY_DIR}/tests;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/chaos")
endforeach()
