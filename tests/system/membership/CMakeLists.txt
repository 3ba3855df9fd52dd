relevo_test_program(membership_probe SOURCES membership_probe.cpp DEPS relevo_membership_client)
add_test(NAME system.membership COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/three_nodes.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.membership PROPERTIES TIMEOUT 180 SKIP_RETURN_CODE 77)
add_test(NAME system.rotation COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/rotation.py ${CMAKE_BINARY_DIR} 5)
set_tests_properties(system.rotation PROPERTIES TIMEOUT 180 SKIP_RETURN_CODE 77)

# The program of docs/guide/client-library.md, and every tool against a real cluster.
relevo_test_program(client_example SOURCES ${CMAKE_SOURCE_DIR}/docs/guide/client_example.cpp DEPS relevo_membership_client)
add_test(NAME system.membership_tools COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tools.py $<TARGET_FILE:client_example>)
set_tests_properties(system.membership_tools PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
add_test(NAME system.reload COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/reload.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.reload PROPERTIES TIMEOUT 180 SKIP_RETURN_CODE 77)
add_test(NAME system.votes COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/votes.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.votes PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME system.disks COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/disks.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.disks PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME system.links COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/links.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.links PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
add_library(slow_sync SHARED slow_sync.cpp)
set_target_properties(slow_sync PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
add_test(NAME system.slow_disk COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/slow_disk.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.slow_disk PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)
add_test(NAME system.names COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/names.py ${CMAKE_BINARY_DIR})
set_tests_properties(system.names PROPERTIES TIMEOUT 120 SKIP_RETURN_CODE 77)

# tests/support/netkit.py runs the probe.
get_property(tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${tests} PROPERTIES REQUIRED_FILES "$<TARGET_FILE:membership_probe>;$<TARGET_FILE:slow_sync>")
