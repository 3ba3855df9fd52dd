add_test(NAME soak_runner COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_soak.py)
