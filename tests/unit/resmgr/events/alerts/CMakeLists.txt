relevo_test(unit_alerts SOURCES test_calls.cpp test_events.cpp DEPS relevo_resmgr_controller)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(test_unit_alerts PRIVATE -Wno-maybe-uninitialized)
endif()
