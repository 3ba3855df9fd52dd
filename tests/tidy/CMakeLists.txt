add_test(NAME tidy COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy.py ${CMAKE_SOURCE_DIR})
add_test(NAME tidy.finds_what_it_must COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tidy_selftest.py)
add_test(NAME headers COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/headers.py ${CMAKE_BINARY_DIR} ${CMAKE_SOURCE_DIR})
set_tests_properties(headers PROPERTIES PROCESSORS 2 LABELS compute)
