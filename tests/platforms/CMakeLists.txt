# Quick checks of the build system. `make check-platforms` runs the slow ones.
add_test(NAME build_system COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/test_build_system.py)
add_test(NAME dist.baseline COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/test_baseline.py)
