# `make soak` runs `readme.py checkout`, which builds everything once more.
foreach(name clone compat_package exporter first_service installed packages playbook readme)
  add_test(NAME system.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py)
  set_tests_properties(system.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1500 LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()

add_test(NAME installed.hardening COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/hardening.py ${CMAKE_BINARY_DIR})
set_tests_properties(installed.hardening PROPERTIES SKIP_RETURN_CODE 77
  ENVIRONMENT "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
