relevo_test(restart_controller SOURCES controller_test.cpp DEPS relevo_resmgr_controller)
relevo_test(restart_daemon SOURCES daemon_test.cpp process_exits_test.cpp slow_disk_test.cpp
  DEPS relevo_resmgr_daemon)
relevo_fuzz(restart_files SOURCES fuzz_restart_files.cpp DEPS relevo_resmgr_daemon)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(test_restart_controller PRIVATE -Wno-maybe-uninitialized)
endif()
