add_test(NAME soak_runner COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_soak.py)
set_tests_properties(soak_runner PROPERTIES SKIP_RETURN_CODE 77 ENVIRONMENT RELEVO_BUILD=${CMAKE_BINARY_DIR})
