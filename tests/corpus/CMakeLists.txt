# The public scheduler regression data in ../shared. tests/scheduler/crm_simulate/differences.txt lists each plan that differs.
foreach(name IN ITEMS tier1 tier2 tier3 3.0 reasons)
  add_test(NAME corpus.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/corpus.py ${CMAKE_BINARY_DIR} ${name})
  set_tests_properties(corpus.${name} PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
set_tests_properties(corpus.reasons PROPERTIES REQUIRED_FILES $<TARGET_FILE:check_reasons>)

add_test(NAME corpus.property_aliases COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/property_aliases.py ${CMAKE_BINARY_DIR}/bin 10)
set_tests_properties(corpus.property_aliases PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")

add_test(NAME corpus.export_apply COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/export_apply.py ${CMAKE_BINARY_DIR}/bin)
set_tests_properties(corpus.export_apply PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
