# The functions that declare the product's libraries and programs. RelevoTests.cmake has those for tests.
set(RELEVO_SUPPORT ${CMAKE_SOURCE_DIR}/tests/support)

# Parsing the standard library, fmt and JSON would take about three seconds for each object, so they are precompiled.
# That can hide a missing #include. The test "headers" and clang-tidy compile without them, and so does the preset "dev".
option(RELEVO_PRECOMPILE "precompile the library headers" ON)

# relevo_precompiled_headers(name HEADER...): declares a set of headers that is compiled when a target first uses it.
function(relevo_precompiled_headers name)
  file(CONFIGURE OUTPUT ${RELEVO_GENERATED}/empty.cpp CONTENT "")
  add_library(relevo_headers_${name} OBJECT EXCLUDE_FROM_ALL ${RELEVO_GENERATED}/empty.cpp)
  target_link_libraries(relevo_headers_${name} PRIVATE fmt::fmt)
  target_precompile_headers(relevo_headers_${name} PRIVATE ${ARGN})
  set_target_properties(relevo_headers_${name} PROPERTIES UNITY_BUILD OFF
    CXX_COMPILER_LAUNCHER ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/precompile.sh)
endfunction()

set(RELEVO_STANDARD_HEADERS ${CMAKE_CURRENT_LIST_DIR}/precompiled/standard.hpp)
set(RELEVO_JSON_HEADERS ${CMAKE_CURRENT_LIST_DIR}/precompiled/json.hpp)
relevo_precompiled_headers(standard ${RELEVO_STANDARD_HEADERS})
relevo_precompiled_headers(json ${RELEVO_STANDARD_HEADERS} ${RELEVO_JSON_HEADERS})

# relevo_use_headers(target [name]): compiles a target with a set of precompiled headers.
# The default is "json" if the target links JSON directly, and "standard" otherwise.
function(relevo_use_headers target)
  if(NOT RELEVO_PRECOMPILE)
    return()
  endif()
  get_target_property(libraries ${target} LINK_LIBRARIES)
  if(ARGN)
    set(name ${ARGN})
  elseif(nlohmann_json::nlohmann_json IN_LIST libraries)
    set(name json)
  else()
    set(name standard)
  endif()
  target_link_libraries(${target} PRIVATE fmt::fmt)
  target_precompile_headers(${target} REUSE_FROM relevo_headers_${name})
  # CMake compiles a program with -fPIE, but the headers were compiled with -fPIC.
  target_compile_options(${target} PRIVATE -fPIC)
endfunction()

# relevo_program(name SOURCES ... DEPS ...): builds a program.
function(relevo_program name)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPS" ${ARGN})
  add_executable(${name} ${ARG_SOURCES})
  target_link_libraries(${name} PRIVATE ${ARG_DEPS})
  relevo_use_headers(${name})
endfunction()

# relevo_library(name PURE|SHELL [WITH_SUBDIRECTORIES] [SOURCES ...] DEPS ...)
#
# Builds one directory as the static library relevo_<name>, and adds its link test and purity test.
# SOURCES defaults to the *.cpp files of the directory. WITH_SUBDIRECTORIES adds those of its subdirectories.
function(relevo_library name kind)
  cmake_parse_arguments(ARG "WITH_SUBDIRECTORIES" "" "SOURCES;DEPS" ${ARGN})
  if(NOT kind MATCHES "^(PURE|SHELL)$")
    message(FATAL_ERROR "relevo_library(${name}): second word must be PURE or SHELL, not '${kind}'")
  endif()
  if(ARG_WITH_SUBDIRECTORIES)
    file(GLOB_RECURSE ARG_SOURCES CONFIGURE_DEPENDS *.cpp)
  elseif(NOT ARG_SOURCES)
    file(GLOB ARG_SOURCES CONFIGURE_DEPENDS *.cpp)
  endif()
  add_library(relevo_${name} STATIC ${ARG_SOURCES})
  target_link_libraries(relevo_${name} PUBLIC ${ARG_DEPS})
  set_target_properties(relevo_${name} PROPERTIES LINKER_LANGUAGE CXX RELEVO_KIND ${kind})
  relevo_use_headers(relevo_${name})
  if(RELEVO_TESTS)
    relevo_module_tests(${name} ${kind} ${ARG_DEPS})
  endif()
endfunction()
