relevo_test_program(steady_load SOURCES steady_load.cpp DEPS relevo_membership_client nlohmann_json::nlohmann_json)
# Short runs of what `endurance.py` can do for long: docs/TESTING.md.
foreach(case IN ITEMS "one-way 8" "pulled-link 4" "pauses 3")
  string(REPLACE " " ";" words ${case})
  list(GET words 0 name)
  add_test(NAME system.endurance.${name} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/endurance.py ${words})
  set_tests_properties(system.endurance.${name} PROPERTIES TIMEOUT 180 RUN_SERIAL TRUE SKIP_RETURN_CODE 77
    REQUIRED_FILES $<TARGET_FILE:steady_load>
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;RELEVO_TESTS=${CMAKE_BINARY_DIR}/tests;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/support")
endforeach()
