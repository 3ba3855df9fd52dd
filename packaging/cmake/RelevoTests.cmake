# The functions that declare tests and their programs. docs/TESTING.md describes how the tests are run.

# UBSan is slow to compile into the code that Catch2's macros generate. The libraries keep it, and the tests keep ASan.
# Test cases run once, so optimizing them would cost more time than it saves.
set(RELEVO_SUITE_OPTIONS $<$<CONFIG:Release>:-Og -g0>)
if(RELEVO_SANITIZE)
  list(APPEND RELEVO_SUITE_OPTIONS -fno-sanitize=undefined)
endif()
set(suite_headers ${RELEVO_STANDARD_HEADERS} <filesystem> <fstream> ${RELEVO_SUPPORT}/suite_tag.hpp)
relevo_precompiled_headers(tests ${suite_headers})
relevo_precompiled_headers(json_tests ${suite_headers} ${RELEVO_JSON_HEADERS})
foreach(target relevo_headers_tests relevo_headers_json_tests)
  target_link_libraries(${target} PRIVATE Catch2::Catch2)
  target_compile_options(${target} PRIVATE ${RELEVO_SUITE_OPTIONS})
endforeach()

add_library(relevo_empty_main OBJECT EXCLUDE_FROM_ALL ${RELEVO_SUPPORT}/empty_main.cpp)

# relevo_module_tests(name PURE|SHELL DEP...) adds these tests for the library relevo_<name>:
#   link.<name>    links the whole archive into an empty program, so that an undeclared dependency fails
#   purity.<name>  (PURE only) checks that the archive uses no clock, socket, file, thread or random source
function(relevo_module_tests name kind)
  set(lib relevo_${name})
  add_executable(${lib}_linktest EXCLUDE_FROM_ALL $<TARGET_OBJECTS:relevo_empty_main>)
  # The linker would not report an undefined symbol in a section that it discards.
  target_link_libraries(${lib}_linktest PRIVATE
    -Wl,--no-gc-sections,--strip-all,--whole-archive $<TARGET_FILE:${lib}> -Wl,--no-whole-archive ${ARGN})
  add_dependencies(${lib}_linktest ${lib})
  set_target_properties(${lib}_linktest PROPERTIES LINKER_LANGUAGE CXX RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/link_tests)
  add_test(NAME link.${name} COMMAND ${lib}_linktest)
  if(kind STREQUAL PURE)
    add_test(NAME purity.${name} COMMAND ${RELEVO_SUPPORT}/check_purity.sh $<TARGET_FILE:${lib}>)
  endif()
endfunction()

# relevo_test_program(name SOURCES ... DEPS ...): builds a program that tests run, as BUILD/tests/<name>.
function(relevo_test_program name)
  relevo_program(${name} ${ARGN})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
endfunction()

# relevo_test_library(name SOURCES ... DEPS ...): builds a library that several test programs share.
function(relevo_test_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  add_library(${name} STATIC ${ARG_SOURCES})
  target_link_libraries(${name} PUBLIC ${ARG_DEPS})
  relevo_use_headers(${name})
endfunction()

# relevo_test(name [PATHS] SOURCES ... [SEPARATE ...] DEPS ...): adds a suite of Catch2 test cases, which is compiled as the target test_<name>.
#
# The suites below tests/unit/GROUP or tests/GROUP share the program BUILD/tests/test_GROUP, and the tag [suite_<name>] selects one.
# BUILD/suites/<name> has only this suite. `make quick` builds and runs that program.
# The SOURCES are compiled together. SEPARATE lists further sources, whose local names conflict with theirs.
# A suite that uses JSON compiles faster if DEPS names nlohmann_json::nlohmann_json, because the library is then precompiled.
# PATHS defines the directories of the test, the sources and the build. The compiler cache cannot share such an object.
function(relevo_test name)
  cmake_parse_arguments(ARG "PATHS" "" "SOURCES;SEPARATE;DEPS" ${ARGN})
  add_library(test_${name} OBJECT ${ARG_SOURCES} ${ARG_SEPARATE})
  if(ARG_SEPARATE)
    set_source_files_properties(${ARG_SEPARATE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endif()
  target_link_libraries(test_${name} PUBLIC ${ARG_DEPS} Catch2::Catch2WithMain)
  target_compile_options(test_${name} PRIVATE ${RELEVO_SUITE_OPTIONS})
  target_compile_definitions(test_${name} PRIVATE RELEVO_SUITE="${name}")
  if(nlohmann_json::nlohmann_json IN_LIST ARG_DEPS)
    relevo_use_headers(test_${name} json_tests)
  else()
    relevo_use_headers(test_${name} tests)
  endif()
  if(NOT RELEVO_PRECOMPILE)
    target_compile_options(test_${name} PRIVATE -include ${RELEVO_SUPPORT}/suite_tag.hpp)
  endif()
  if(ARG_PATHS)
    target_compile_definitions(test_${name} PRIVATE RELEVO_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}"
      RELEVO_SOURCE_DIR="${CMAKE_SOURCE_DIR}" RELEVO_BUILD_DIR="${CMAKE_BINARY_DIR}")
  endif()

  add_executable(suite_${name} EXCLUDE_FROM_ALL)
  target_link_libraries(suite_${name} PRIVATE test_${name})
  set_target_properties(suite_${name} PROPERTIES OUTPUT_NAME ${name} RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/suites)

  cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE directory)
  string(REGEX REPLACE "^tests/(unit/)?([a-z_]+).*" "\\2" group ${directory})
  if(NOT TARGET group_${group})
    add_executable(group_${group})
    set_target_properties(group_${group} PROPERTIES OUTPUT_NAME test_${group} RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  endif()
  target_link_libraries(group_${group} PRIVATE test_${name})

  # Catch2 2 succeeds if no test case has the tag, so the test looks for its message.
  add_test(NAME ${name} COMMAND group_${group} "[suite_${name}]~[.]")
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77 FAIL_REGULAR_EXPRESSION "No tests ran")  # see tests/support/skip.hpp
  if(directory MATCHES "^tests/unit/")
    # A suite that uses only pure libraries reads no clock, so it can run at the lowest priority.
    set(labels "compute;pure_unit")
    foreach(dependency IN LISTS ARG_DEPS)
      set(kind "")
      if(TARGET ${dependency})
        get_target_property(kind ${dependency} RELEVO_KIND)
      endif()
      if(NOT kind STREQUAL "PURE")
        set(labels unit)
      endif()
    endforeach()
    set_tests_properties(${name} PROPERTIES LABELS "${labels}")
  endif()
endfunction()

# relevo_system_test(name SCRIPT [ARGUMENT...] [TIMEOUT seconds] [IMPORTS directory...]): adds the test system.<name>.
# SCRIPT is a Python script, relative to the current directory. The default TIMEOUT is 600.
# The script can import the modules of its own directory, of tests/support, and of the IMPORTS, which are below tests/system.
function(relevo_system_test name script)
  cmake_parse_arguments(ARG "" "TIMEOUT" "IMPORTS" ${ARGN})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 600)
  endif()
  cmake_path(ABSOLUTE_PATH script NORMALIZE)
  list(TRANSFORM ARG_IMPORTS PREPEND ${CMAKE_SOURCE_DIR}/tests/system/)
  list(PREPEND ARG_IMPORTS ${CMAKE_SOURCE_DIR}/tests/support)
  list(JOIN ARG_IMPORTS ":" python_path)
  add_test(NAME system.${name} COMMAND python3 ${script} ${ARG_UNPARSED_ARGUMENTS})
  set_tests_properties(system.${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${ARG_TIMEOUT} LABELS system
    ENVIRONMENT "RELEVO_BIN=${CMAKE_BINARY_DIR}/bin;PYTHONPATH=${python_path}")
endfunction()

# relevo_fuzz(name SOURCES fuzz_x.cpp DEPS ...): adds a fuzz target whose corpus is tests/fuzz/corpus/<name>.
# With RELEVO_FUZZ (clang), this builds a libFuzzer program. Otherwise the target is part of fuzz_replay, and a test replays the corpus.
function(relevo_fuzz name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  if(RELEVO_FUZZ)
    relevo_program(fuzz_${name} ${ARGN})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/fuzz)
    return()
  endif()
  add_library(fuzz_${name} OBJECT ${ARG_SOURCES})
  target_link_libraries(fuzz_${name} PUBLIC ${ARG_DEPS})
  target_compile_definitions(fuzz_${name} PRIVATE LLVMFuzzerTestOneInput=fuzz_${name})
  relevo_use_headers(fuzz_${name})
  set_property(GLOBAL APPEND PROPERTY RELEVO_FUZZ_TARGETS ${name})
  add_test(NAME fuzz.replay.${name} COMMAND fuzz_replay ${name} ${CMAKE_SOURCE_DIR}/tests/fuzz/corpus/${name})
endfunction()

# relevo_fuzz_replay(): builds fuzz_replay. Call it after the last relevo_fuzz().
function(relevo_fuzz_replay)
  get_property(names GLOBAL PROPERTY RELEVO_FUZZ_TARGETS)
  if(NOT names)
    return()
  endif()
  list(TRANSFORM names REPLACE ".+" "RELEVO_FUZZ_TARGET(\\0)" OUTPUT_VARIABLE lines)
  list(JOIN lines "\n" lines)
  file(CONFIGURE OUTPUT ${RELEVO_GENERATED}/tests/fuzz/targets.inc CONTENT "${lines}\n")
  list(TRANSFORM names PREPEND fuzz_)
  relevo_test_program(fuzz_replay SOURCES ${CMAKE_SOURCE_DIR}/tests/fuzz/replay_main.cpp DEPS ${names})
endfunction()
