# Upgrades from each earlier release; releases.py lists them too. ctest runs one order of the rolling upgrade.
foreach(release IN ITEMS 6fc7e33 00b17e40 d7ada0de)
  foreach(case IN ITEMS "rolling 231" "replaced" "renewed" "renewed packages" "state")
    string(REPLACE " " ";" words ${case})
    list(POP_FRONT words name)
    string(JOIN "." test system.mixed ${release} ${name} ${words})
    add_test(NAME ${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${words})
    set_tests_properties(${test} PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77 LABELS system
      ENVIRONMENT "RELEVO_RELEASE=${release};RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
  endforeach()
endforeach()
add_test(NAME system.mixed.link_gap COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/link_gap.py)
set_tests_properties(system.mixed.link_gap PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
