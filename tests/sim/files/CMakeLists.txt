relevo_test_program(relevo_sim_files SOURCES main.cpp world.cpp DEPS relevo_cli_plans_files relevo_resmgr_model nlohmann_json::nlohmann_json)

add_test(NAME "sim_files: 2000 histories lose no edit, and end with one revision or a conflict" COMMAND relevo_sim_files 1 2000)
foreach(bug highest-number-wins edits-are-ignored overwrite-is-blind absent-nodes-agree)
  add_test(NAME "sim_files: the checks detect the planted bug ${bug}" COMMAND relevo_sim_files --plant ${bug} 1 2000)
endforeach()
