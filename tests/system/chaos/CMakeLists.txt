# Short runs for `make test ONLY=chaos`. The steps of the same names in tests/soak/steps.py replace them in `make soak`.
add_test(NAME system.chaos COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/chaos.py --supervisor --jobs 1 --rounds 20 --clusters 3,2a,5,2 --seed 1525203627)
set_tests_properties(system.chaos PROPERTIES TIMEOUT 1800 RUN_SERIAL TRUE SKIP_RETURN_CODE 77 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
add_test(NAME system.chaos.fencing
  COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/chaos.py --clusters 2f,3f,2af,5f,3s --jobs 5 --rounds 10 --slow 0 --no-stalls --seed 5)
set_tests_properties(system.chaos.fencing PROPERTIES TIMEOUT 900 RUN_SERIAL TRUE SKIP_RETURN_CODE 77 LABELS system
  ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
