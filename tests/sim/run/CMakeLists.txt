relevo_test_program(relevo_sim_run SOURCES main.cpp history.cpp world.cpp DEPS relevo_cli_plans_run)

add_test(NAME "sim_run: 10000 histories end with the last file and one holder" COMMAND relevo_sim_run 1 10000)
foreach(bug no-beacons reset-keeps-layout votes-for-all taken-ignored start-without-probe rivals-anonymous record-lost)
  add_test(NAME "sim_run: the checks detect the planted bug ${bug}" COMMAND relevo_sim_run --plant ${bug} 1 2000)
endforeach()
