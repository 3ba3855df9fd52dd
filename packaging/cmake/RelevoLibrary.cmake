# relevo_library(name PURE|SHELL SOURCES ... DEPS ...)
#
# Builds one directory as the static library relevo_<name>, and adds these tests:
#   link.<name>    links the whole archive into an empty program, so that an undeclared dependency fails
#   purity.<name>  (PURE only) checks that the archive uses no clock, socket, file, thread or random source
# SOURCES defaults to the *.cpp files of the directory. WITH_SUBDIRECTORIES adds those of its subdirectories.
# ALONE lists the sources that must not be part of a unity build, because their private names collide with others.
set(RELEVO_SUPPORT ${CMAKE_SOURCE_DIR}/tests/support)
add_custom_target(relevo_link_tests)  # the programs of the link.* tests
add_custom_target(relevo_unit_tests)  # the programs of the tests with the label "unit"

# The sanitizer build compiles nearly everything a second time in CI, so it precompiles the headers that most files include.
# Other builds do not, because that would hide a missing #include. Libraries (-fPIC) and programs (-fPIE) each need their own.
if(RELEVO_SANITIZE AND RELEVO_TESTS AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_library(relevo_library_headers STATIC EXCLUDE_FROM_ALL ${RELEVO_SUPPORT}/empty_main.cpp)
  add_executable(relevo_test_headers EXCLUDE_FROM_ALL ${RELEVO_SUPPORT}/empty_main.cpp)
  foreach(target relevo_library_headers relevo_test_headers)
    target_link_libraries(${target} PRIVATE fmt::fmt)
    target_precompile_headers(${target} PRIVATE <algorithm> <array> <chrono> <filesystem> <functional> <map> <memory> <optional>
      <set> <span> <string> <variant> <vector> <fmt/format.h> <tl/expected.hpp>)
  endforeach()
  target_link_libraries(relevo_test_headers PRIVATE Catch2::Catch2)
  target_precompile_headers(relevo_test_headers PRIVATE <catch2/catch.hpp>)
  # UBSan is slow to compile into the code that Catch2's macros generate. The libraries keep it, and the tests keep ASan.
  set(RELEVO_TEST_SANITIZER_OPTIONS -fno-sanitize=undefined)
  target_compile_options(relevo_test_headers PRIVATE ${RELEVO_TEST_SANITIZER_OPTIONS})
endif()

function(relevo_reuse_headers target provider)
  if(TARGET ${provider})
    target_link_libraries(${target} PRIVATE fmt::fmt)
    target_precompile_headers(${target} REUSE_FROM ${provider})
  endif()
endfunction()

function(relevo_library name kind)
  cmake_parse_arguments(ARG "WITH_SUBDIRECTORIES" "" "SOURCES;DEPS;ALONE" ${ARGN})
  if(NOT kind MATCHES "^(PURE|SHELL)$")
    message(FATAL_ERROR "relevo_library(${name}): second word must be PURE or SHELL, not '${kind}'")
  endif()
  if(ARG_WITH_SUBDIRECTORIES)
    file(GLOB_RECURSE ARG_SOURCES CONFIGURE_DEPENDS *.cpp)
  elseif(NOT ARG_SOURCES)
    file(GLOB ARG_SOURCES CONFIGURE_DEPENDS *.cpp)
  endif()
  if(ARG_ALONE)
    file(GLOB alone ${ARG_ALONE})
    set_source_files_properties(${alone} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endif()
  set(lib relevo_${name})
  add_library(${lib} STATIC ${ARG_SOURCES})
  target_link_libraries(${lib} PUBLIC ${ARG_DEPS})
  set_target_properties(${lib} PROPERTIES LINKER_LANGUAGE CXX)
  relevo_reuse_headers(${lib} relevo_library_headers)
  if(NOT RELEVO_TESTS)
    return()
  endif()

  add_executable(${lib}_linktest EXCLUDE_FROM_ALL ${RELEVO_SUPPORT}/empty_main.cpp)
  target_link_libraries(${lib}_linktest PRIVATE -Wl,--whole-archive $<TARGET_FILE:${lib}> -Wl,--no-whole-archive ${ARG_DEPS})
  add_dependencies(${lib}_linktest ${lib})
  set_target_properties(${lib}_linktest PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/link_tests)
  add_dependencies(relevo_link_tests ${lib}_linktest)
  add_test(NAME link.${name} COMMAND ${lib}_linktest)

  if(kind STREQUAL PURE)
    add_test(NAME purity.${name} COMMAND ${RELEVO_SUPPORT}/check_purity.sh $<TARGET_FILE:${lib}>)
  endif()
endfunction()

# relevo_test(name [ALONE] [PATHS] SOURCES ... DEPS ...): a Catch2 program. ALONE: its sources use the same names for different
# things, so each is compiled by itself. PATHS tells it where its folder, the sources and the build
# are; what is compiled then serves this checkout only.
function(relevo_test name)
  cmake_parse_arguments(ARG "ALONE;PATHS" "" "SOURCES;DEPS" ${ARGN})
  add_executable(test_${name} ${ARG_SOURCES})
  target_link_libraries(test_${name} PRIVATE ${ARG_DEPS} Catch2::Catch2WithMain)
  relevo_reuse_headers(test_${name} relevo_test_headers)
  # A third of a full build was the optimizer, at work on code that runs once.
  target_compile_options(test_${name} PRIVATE $<$<CONFIG:Release>:-Og> ${RELEVO_TEST_SANITIZER_OPTIONS})
  set_target_properties(test_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
  if(ARG_ALONE)
    set_target_properties(test_${name} PROPERTIES UNITY_BUILD OFF)
  endif()
  if(ARG_PATHS)
    target_compile_definitions(test_${name} PRIVATE RELEVO_TEST_DATA="${CMAKE_CURRENT_SOURCE_DIR}"
      RELEVO_SOURCE_DIR="${CMAKE_SOURCE_DIR}" RELEVO_BUILD_DIR="${CMAKE_BINARY_DIR}")
  endif()
  add_test(NAME ${name} COMMAND test_${name})
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)  # see tests/support/skip.hpp
  cmake_path(RELATIVE_PATH CMAKE_CURRENT_SOURCE_DIR BASE_DIRECTORY ${CMAKE_SOURCE_DIR} OUTPUT_VARIABLE directory)
  if(directory MATCHES "^tests/unit/")
    set_tests_properties(${name} PROPERTIES LABELS unit)
    add_dependencies(relevo_unit_tests test_${name})
  endif()
endfunction()

# relevo_fuzz(name SOURCES fuzz_x.cpp DEPS ...): a libFuzzer program under RELEVO_FUZZ (clang), and always
# a replay test of the corpus in tests/fuzz/corpus/<name>/.
function(relevo_fuzz name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  if(RELEVO_FUZZ)
    add_executable(fuzz_${name} ${ARG_SOURCES})
    target_link_libraries(fuzz_${name} PRIVATE ${ARG_DEPS})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  else()
    add_executable(fuzz_${name} ${ARG_SOURCES} ${CMAKE_SOURCE_DIR}/tests/fuzz/replay_main.cpp)
    target_link_libraries(fuzz_${name} PRIVATE ${ARG_DEPS})
    add_test(NAME fuzz.replay.${name} COMMAND fuzz_${name} ${CMAKE_SOURCE_DIR}/tests/fuzz/corpus/${name})
  endif()
  set_target_properties(fuzz_${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/fuzz)
endfunction()
