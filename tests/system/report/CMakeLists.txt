# Programs without a sanitizer runtime also load this library.
add_library(clock_ahead SHARED clock_ahead.cpp)
target_compile_options(clock_ahead PRIVATE -fno-sanitize=all)
target_link_options(clock_ahead PRIVATE -fno-sanitize=all)
set_target_properties(clock_ahead PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
add_test(NAME system.report COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/report.py)
set_tests_properties(system.report PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 400 LABELS system REQUIRED_FILES $<TARGET_FILE:clock_ahead>
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support:${CMAKE_SOURCE_DIR}/tests/system/services")
