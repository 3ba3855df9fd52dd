relevo_test_library(relevo_sim_stack_world SOURCES world.cpp flow.cpp net.cpp setup.cpp shell.cpp arbiter_host.cpp faults.cpp coverage.cpp
  required.cpp check_groups.cpp check_views.cpp cast.cpp story.cpp clients.cpp apply.cpp operators.cpp adversary.cpp standstill.cpp
  crash.cpp growth.cpp check_libraries.cpp witness_shell.cpp devices.cpp
  DEPS relevo_membership_corosync relevo_membership_client relevo_membership_stack relevo_membership_arbiter relevo_sim_witness)

relevo_test_program(relevo-sim-stack SOURCES main.cpp DEPS relevo_sim_stack_world)

# The coverage of one program's seeds is judged by that program, so the largest part stays in one.
add_test(NAME sim_stack.seeds_meet_every_kind COMMAND relevo-sim-stack --seeds 1..1500 --coverage)
add_test(NAME sim_stack.seeds COMMAND relevo-sim-stack --seeds 1501..2500)
add_test(NAME sim_stack.seeds_with_a_device COMMAND relevo-sim-stack --device-seeds 1..3000)
add_test(NAME sim_stack.standstill COMMAND relevo-sim-stack --standstill-seeds 1..500)
add_test(NAME sim_stack.same_seed_same_run COMMAND relevo-sim-stack --seeds 1..30 --twice)
add_test(NAME sim_stack.crash_is_noticed_within_400_ms COMMAND relevo-sim-stack --crash-seeds 1..40)
# A checker that finds nothing proves nothing.
foreach(plant lost swapped greedy stale corrupt repeated other-members old-ring no-transitional deaf-to-rules forget-disk replay
    no-unchanged-view)
  add_test(NAME sim_stack.planted_${plant}_is_found COMMAND relevo-sim-stack --seeds 1..200 --plant ${plant})
endforeach()
