add_library(fast_clock MODULE fast_clock.cpp)
target_compile_options(fast_clock PRIVATE -fno-sanitize=all)
foreach(part resources hosts storage arbiter)
  add_test(NAME system.doctor.${part} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/doctor.py ${part})
  set_tests_properties(system.doctor.${part} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system ENVIRONMENT
    "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;FAST_CLOCK=$<TARGET_FILE:fast_clock>;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
endforeach()
add_test(NAME system.doctor.planted_defects COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/planted_defects.py)
set_tests_properties(system.doctor.planted_defects PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 1200 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
