set(modules support system/api system/page system/mixed)
list(TRANSFORM modules PREPEND ${CMAKE_SOURCE_DIR}/tests/)
list(JOIN modules ":" python_path)
foreach(name mixed_releases added_node restored_secrets incomplete_config old_configuration agent_environment)
  add_test(NAME system.operations.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(system.operations.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${python_path}")
endforeach()
