# The whole scheduler from outside: small clusters with what a user expects, random ones against what must always hold.
# differential.py, which asks the original too, is run by hand: it finds what is still open (differences.txt), and its answer
# depends on what is installed.
foreach(name properties cases)
  add_test(NAME scheduler.${name}
    COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/${name}.py ${CMAKE_BINARY_DIR}/bin/compat/crm_simulate)
endforeach()
add_test(NAME scheduler.differences COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/differential.py --check-rules)
relevo_fuzz(scheduler SOURCES fuzz_scheduler.cpp DEPS relevo_resmgr_explain)
relevo_test_program(check_reasons SOURCES check_reasons.cpp DEPS relevo_resmgr_scheduler relevo_common_io)
add_test(NAME scheduler.reasons COMMAND check_reasons ${CMAKE_SOURCE_DIR}/tests/fuzz/corpus/scheduler)
