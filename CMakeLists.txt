cmake_minimum_required(VERSION 4.4)
project(relevo VERSION 0.5.0 LANGUAGES CXX C)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # No source uses modules, and the scan would turn off unity builds.
set(CMAKE_C_STANDARD 23)
set(CMAKE_C_STANDARD_REQUIRED ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

# CI compiles every commit with GCC 16 only. A new warning from a later GCC must not stop a user's build, so it is
# no error by default. `make check-platforms` fails on any warning.
set(werror_default ON)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 17)
  set(werror_default OFF)
endif()
option(RELEVO_WERROR "treat warnings as errors" ${werror_default})
include(CMakeDependentOption)
set(tests_exist OFF)
if(EXISTS ${CMAKE_SOURCE_DIR}/tests/CMakeLists.txt)
  set(tests_exist ON)
endif()
cmake_dependent_option(RELEVO_TESTS "build the tests, which need Catch2" ON tests_exist OFF)
option(RELEVO_PORTABLE "link all libraries statically, except glibc, PAM, systemd and OpenSSL" OFF)
option(RELEVO_FUZZ "build the fuzz targets with libFuzzer (clang)" OFF)
set(RELEVO_SANITIZE "" CACHE STRING "sanitizers to build with, as -fsanitize takes them")

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/packaging/cmake)
include(RelevoToolchain)
include(RelevoDependencies)
include(RelevoLibrary)
if(RELEVO_TESTS)
  include(RelevoTests)
endif()

enable_testing()

# Each directory with a CMakeLists.txt is a module. tests/tidy/dependencies.py defines which module may use which.
file(GLOB_RECURSE modules CONFIGURE_DEPENDS common/CMakeLists.txt membership/CMakeLists.txt resmgr/CMakeLists.txt cli/CMakeLists.txt)
foreach(file IN LISTS modules)
  cmake_path(GET file PARENT_PATH module)
  add_subdirectory(${module})
endforeach()
add_subdirectory(agents)

if(RELEVO_TESTS)
  add_subdirectory(tests)
endif()

# What `make demo` runs, what commands on a CIB file need, and everything that is installed.
add_custom_target(relevo_demo DEPENDS relevo-demo relevo-membershipd relevo-resmgrd agent_heartbeat_IPaddr2)
add_custom_target(relevo_commands DEPENDS relevo agent_heartbeat_IPaddr2 agent_heartbeat_Dummy agent_pacemaker_Dummy
  agent_relevo_healthcheck agent_relevo_tracker)
add_custom_target(relevo_programs DEPENDS relevo_commands relevo-membershipd relevo-resmgrd relevo-arbiter relevo-hostd relevo-client
  relevo-witness relevo-metrics relevo_corosync_libraries hook_hetzner hook_digitalocean)

include(packaging/install.cmake)
