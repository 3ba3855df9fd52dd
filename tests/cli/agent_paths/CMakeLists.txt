add_test(NAME cli.agent_paths COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/agent_paths.py ${CMAKE_BINARY_DIR}/bin)
