function(add_acl_test name script)
  add_test(NAME system.acl.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${script}.py ${ARGN})
  set_tests_properties(system.acl.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endfunction()

foreach(name enforcement against_cibadmin hostd_socket command_coverage)
  add_acl_test(${name} ${name})
endforeach()

file(GLOB entry_files CONFIGURE_DEPENDS commands/*.txt)
foreach(path IN LISTS entry_files)
  get_filename_component(name ${path} NAME_WE)
  add_acl_test(command_matrix.${name} command_matrix ${name})
endforeach()
