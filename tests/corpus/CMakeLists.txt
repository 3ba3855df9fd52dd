# The public scheduler regression data in ../shared. The second word is the percentage of a tier's plans that must match.
# tests/scheduler/crm_simulate/differences.txt gives the reason for each plan that does not.
foreach(case IN ITEMS "tier1 100" "tier2 98" "tier3 95" "3.0 93" "reasons")
  string(REPLACE " " ";" words ${case})
  list(GET words 0 name)
  add_test(NAME corpus.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/corpus.py ${CMAKE_BINARY_DIR} ${words})
  set_tests_properties(corpus.${name} PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()

add_test(NAME corpus.property_aliases COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/property_aliases.py ${CMAKE_BINARY_DIR}/bin 10)
set_tests_properties(corpus.property_aliases PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")

add_test(NAME corpus.export_apply COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/export_apply.py ${CMAKE_BINARY_DIR}/bin)
set_tests_properties(corpus.export_apply PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
