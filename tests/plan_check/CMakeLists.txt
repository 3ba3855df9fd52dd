# The plan checker. It does not link the scheduler, so it cannot share the scheduler's reading of a CIB.
relevo_test_library(relevo_plan_check SOURCES cluster.cpp graph.cpp history.cpp mutate.cpp occupancy.cpp plan_check.cpp
  DEPS relevo_resmgr_cib relevo_common_xml relevo_common_base)

relevo_test_program(check_plans SOURCES check_plans.cpp DEPS relevo_plan_check relevo_resmgr_scheduler)

relevo_test(plan_check
  SOURCES test_extreme_cibs.cpp test_planted_bugs.cpp test_scheduler_safety.cpp ../scheduler/planner/random_cib.cpp
  DEPS relevo_plan_check relevo_resmgr_scheduler relevo_resmgr_model)

# Pacemaker's regression data is not part of the project. These tests are skipped unless it is beside the tree.
set(corpus ${CMAKE_SOURCE_DIR}/../shared/corpus)
add_test(NAME plan_check.corpus COMMAND check_plans ${corpus}/scheduler/xml ${corpus}/scheduler-3.0/xml)
add_test(NAME plan_check.mutations
  COMMAND check_plans ${corpus}/scheduler/xml ${corpus}/scheduler-3.0/xml --mutations 1500)
add_test(NAME plan_check.unassigned_notification
  COMMAND check_plans ${corpus}/scheduler/xml ${corpus}/scheduler-3.0/xml --mutations 1 --seed 4778)
add_test(NAME plan_check.missed_cases
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/missed_cases.sh ${CMAKE_BINARY_DIR}/bin/compat/crm_simulate ${corpus}/..)
add_test(NAME plan_check.random_clusters
  COMMAND python3 -B ${CMAKE_SOURCE_DIR}/tests/scheduler/crm_simulate/safety.py $<TARGET_FILE:check_plans>)
set_tests_properties(plan_check.corpus plan_check.mutations plan_check.missed_cases plan_check.unassigned_notification
  PROPERTIES SKIP_RETURN_CODE 77)
