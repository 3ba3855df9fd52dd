# Every directory below tests/ that has a CMakeLists.txt is built. tests/unit mirrors the source tree.
file(GLOB_RECURSE test_lists CONFIGURE_DEPENDS CMakeLists.txt)
list(REMOVE_ITEM test_lists ${CMAKE_CURRENT_LIST_FILE})
foreach(file IN LISTS test_lists)
  cmake_path(GET file PARENT_PATH folder)
  add_subdirectory(${folder})
  # These tests only compute. tests/support/run_tests.py runs them in the background.
  if(folder MATCHES "/tests/(sim/[a-z]+|corpus|plan_check|scheduler/crm_simulate)$")
    set_property(DIRECTORY ${folder} PROPERTY LABELS compute)
  endif()
endforeach()

# What `make test-sanitizers` runs. An unoptimised build with sanitizers is slow, so each simulator gets only a few seeds.
if(RELEVO_SANITIZE)
  add_custom_target(relevo_sanitizer_tests)
  add_dependencies(relevo_sanitizer_tests relevo_unit_tests relevo-sim-stack relevo_sim_cluster)
  add_test(NAME short_simulation.membership COMMAND relevo-sim-stack --seeds 1..10)
  add_test(NAME short_simulation.cluster COMMAND relevo_sim_cluster 1 2)
  add_test(NAME short_simulation.fencing COMMAND relevo_sim_cluster --fencing 1 2)
  set_tests_properties(short_simulation.membership short_simulation.cluster short_simulation.fencing PROPERTIES LABELS short_simulation)
endif()
