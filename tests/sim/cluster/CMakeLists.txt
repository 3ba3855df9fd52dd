relevo_test_program(relevo_sim_cluster SOURCES main.cpp scenario.cpp scenario_file.cpp world.cpp hosts.cpp daemon.cpp network.cpp bus.cpp votes.cpp agents.cpp
  kernel.cpp leases.cpp fence_devices.cpp faults.cpp episodes.cpp checks.cpp explain_check.cpp fence_checks.cpp watchdog_daemon.cpp
  watchdog_devices.cpp administrator.cpp procedures.cpp hypervisor.cpp forecasts.cpp recovery.cpp
  recovery_episodes.cpp signs_of_life.cpp witness_daemon.cpp witness_episodes.cpp takeover_episodes.cpp
  DEPS relevo_resmgr_controller relevo_resmgr_lease relevo_resmgr_explain relevo_resmgr_forecast relevo_resmgr_status relevo_plan_check
  relevo_membership_watchdog relevo_membership_quorum relevo_sim_witness Threads::Threads)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(relevo_sim_cluster PRIVATE -Wno-maybe-uninitialized)
endif()

# Two parts, so that they share the cores.
add_test(NAME "sim_cluster: without fencing, seeds 1 to 100 pass all checks" COMMAND relevo_sim_cluster 1 100)
add_test(NAME "sim_cluster: without fencing, seeds 101 to 200 pass all checks" COMMAND relevo_sim_cluster 101 200)
add_test(NAME "sim_cluster: with fencing, seeds 1 to 60 pass all checks" COMMAND relevo_sim_cluster --fencing 1 60)
add_test(NAME "sim_cluster: with watchdogs, seeds 1 to 24 pass all checks" COMMAND relevo_sim_cluster --watchdog 1 24)
add_test(NAME "sim_cluster: with a witness, seeds 1 to 150 pass all checks" COMMAND relevo_sim_cluster --witness 1 150)
add_test(NAME "sim_cluster: with standby nodes and faulty devices, 16 clusters pass all checks" COMMAND relevo_sim_cluster --takeovers 1 16)
add_test(NAME "sim_cluster: the forecasts for 100 clusters come true" COMMAND relevo_sim_cluster --forecasts 1 100)
add_test(NAME "sim_cluster: the history of a lost node does not prevent a shutdown lock" COMMAND relevo_sim_cluster --forecasts 118)
add_test(NAME "sim_cluster: with freeze, a booting node waits before it starts an exempt resource" COMMAND relevo_sim_cluster --forecasts 373)
add_test(NAME "sim_cluster: a node that stops without quorum is not fenced" COMMAND relevo_sim_cluster --forecasts 509)
add_test(NAME "sim_cluster: a forecast ends the shutdown locks of a node that returns" COMMAND relevo_sim_cluster --forecasts 229)
add_test(NAME "sim_cluster: a node that stops during a failing fence is not fenced" COMMAND relevo_sim_cluster --forecasts 365)
add_test(NAME "sim_cluster: a pending promotion does not revive a recovered failure" COMMAND relevo_sim_cluster --forecasts 1342)
# Each stored scenario once found a bug.
file(GLOB scenarios CONFIGURE_DEPENDS scenarios/*.txt)
foreach(scenario IN LISTS scenarios)
  cmake_path(GET scenario STEM name)
  add_test(NAME "sim_cluster: the scenario ${name} passes all checks" COMMAND relevo_sim_cluster --scenario ${scenario})
endforeach()
add_test(NAME "sim_cluster: 1000 starts of a promotable clone never have two primaries"
  COMMAND relevo_sim_cluster --promotions 1000 1)
add_test(NAME "sim_cluster: a seed always gives the same trace" COMMAND relevo_sim_cluster --twice --fencing 7)

add_test(NAME "sim_cluster: the checks detect the planted bug no-guard-time"
  COMMAND relevo_sim_cluster --plant no-guard-time 1 100)
add_test(NAME "sim_cluster: the checks detect the planted bug guard-hears-nothing"
  COMMAND relevo_sim_cluster --plant guard-hears-nothing 1 400)
add_test(NAME "sim_cluster: the checks detect the planted bug claims-overwrite"
  COMMAND relevo_sim_cluster --witness --plant claims-overwrite 1 100)
add_test(NAME "sim_cluster: the checks detect the planted bug power-stays-off"
  COMMAND relevo_sim_cluster --takeovers --plant power-stays-off 1 100)
foreach(bug no-grace device-does-nothing status-always-off wrong-port repeated-call endless-calls late-call
    unfencing-does-nothing promoted-max-two disk-drops-writes monitor-misreports results-dropped updates-ignored
    refusals-dropped no-signs-of-life)
  add_test(NAME "sim_cluster: the checks detect the planted bug ${bug}"
    COMMAND relevo_sim_cluster --fencing --plant ${bug} 1 200)
endforeach()
foreach(bug device-does-nothing holdings-ignored early-watchdog)
  add_test(NAME "sim_cluster: with watchdogs, the checks detect the planted bug ${bug}"
    COMMAND relevo_sim_cluster --watchdog --plant ${bug} 2 200)
endforeach()
