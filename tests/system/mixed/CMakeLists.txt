# releases.py lists the releases too. The stored state of each must open, and the newest runs in one cluster with this build.
function(mixed_test release name)
  string(JOIN "." test system.mixed ${release} ${name} ${ARGN})
  add_test(NAME ${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${ARGN})
  set_tests_properties(${test} PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77 LABELS system
    ENVIRONMENT "RELEVO_RELEASE=${release};RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endfunction()

foreach(release IN ITEMS 6fc7e33 00b17e40 d7ada0de 698a7f79 457020f4)
  mixed_test(${release} state)
endforeach()
mixed_test(457020f4 state service)
mixed_test(457020f4 rolling 231)  # `make soak` runs every order
mixed_test(457020f4 interfaces resources)  # These two also compare with 698a7f79.
mixed_test(457020f4 interfaces services)
mixed_test(457020f4 replaced)
mixed_test(457020f4 renewed)
mixed_test(457020f4 renewed packages)
mixed_test(457020f4 upgraded_service)
mixed_test(698a7f79 too_old)
