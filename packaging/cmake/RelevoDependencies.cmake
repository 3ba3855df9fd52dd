# Finds the libraries. `make deps` installs them from the distribution; the build downloads nothing.

# Stops the configuration if a dependency is missing (`found` is empty) or older than `minimum`.
function(relevo_require_version name found minimum)
  if(NOT found)
    message(FATAL_ERROR "Relevo needs ${name} ${minimum} or later, but it is not installed. "
      "Run 'make deps' as root, or 'make deps-tests' to build the tests too.")
  elseif(found VERSION_LESS minimum)
    message(FATAL_ERROR "Relevo needs ${name} ${minimum} or later, but found version ${found}. "
      "Install a newer version. docs/guide/install.md lists what a build needs.")
  endif()
endfunction()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CROSSCOMPILING)
  relevo_require_version(GCC "${CMAKE_CXX_COMPILER_VERSION}" 15)  # the newest cross compiler that `make deps-dist` can install
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  relevo_require_version(GCC "${CMAKE_CXX_COMPILER_VERSION}" 16)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  relevo_require_version(Clang "${CMAKE_CXX_COMPILER_VERSION}" 22)
endif()

find_package(fmt QUIET)
relevo_require_version(fmt "${fmt_VERSION}" 9)

# Only Boost's headers are used. Some distributions ship its CMake files with the libraries, so read the header.
find_path(RELEVO_BOOST_INCLUDE_DIR boost/version.hpp)
if(RELEVO_BOOST_INCLUDE_DIR)
  file(STRINGS ${RELEVO_BOOST_INCLUDE_DIR}/boost/version.hpp boost_version REGEX "^#define BOOST_LIB_VERSION ")
  string(REGEX REPLACE ".*\"([0-9]+)_([0-9]+).*" "\\1.\\2" boost_version "${boost_version}")
endif()
relevo_require_version(Boost "${boost_version}" 1.81)

# Relevo's versions of Corosync's libraries compile against the original headers. They link nothing of Corosync.
foreach(header corotypes cpg quorum cmap cfg)
  find_path(RELEVO_${header}_INCLUDE_DIR corosync/${header}.h)
  if(NOT RELEVO_${header}_INCLUDE_DIR)
    message(FATAL_ERROR "Relevo needs the header corosync/${header}.h, but it is not installed. "
      "Run 'make deps' as root. It installs Corosync's headers and libraries, but not its daemon.")
  endif()
endforeach()

if(RELEVO_TESTS)
  find_package(Catch2 QUIET)
  relevo_require_version(Catch2 "${Catch2_VERSION}" 2.13)
  if(Catch2_VERSION VERSION_GREATER_EQUAL 3)
    target_include_directories(Catch2::Catch2 INTERFACE ${CMAKE_SOURCE_DIR}/tests/support/catch2_v3)
  endif()
endif()

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
find_package(OpenSSL 3 REQUIRED)
find_package(pugixml REQUIRED)
find_package(nlohmann_json 3.11 REQUIRED)
pkg_check_modules(PAM REQUIRED IMPORTED_TARGET pam)
block(SCOPE_FOR VARIABLES)
  if(RELEVO_PORTABLE)
    set(CMAKE_FIND_LIBRARY_SUFFIXES .a)
  endif()
  find_package(BZip2 REQUIRED)  # pe-input files are compressed with it
  pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
  pkg_check_modules(NCURSESW REQUIRED IMPORTED_TARGET ncursesw)
  pkg_check_modules(yaml REQUIRED IMPORTED_TARGET yaml-0.1)
endblock()
# The compiler already defines these feature macros. Defining them again would invalidate the precompiled headers.
set_property(TARGET PkgConfig::NCURSESW PROPERTY INTERFACE_COMPILE_OPTIONS)

add_library(relevo_asio INTERFACE)
target_include_directories(relevo_asio SYSTEM INTERFACE ${RELEVO_BOOST_INCLUDE_DIR})
target_compile_definitions(relevo_asio INTERFACE BOOST_ASIO_NO_DEPRECATED)
target_link_libraries(relevo_asio INTERFACE Threads::Threads)

# A process must have only one C++ runtime, so the C++ libraries are linked statically with it. Debian has no archive of fmt.
# The portable programs differ only in how they are linked, so a compiler cache shares their objects with a release build.
if(RELEVO_STATIC_RUNTIME)
  if(NOT TARGET pugixml::static)
    message(FATAL_ERROR "This build links the C++ runtime statically, so it needs libpugixml.a, which is not installed. "
      "Install it, or use the distribution's own compiler.")
  endif()
  set_target_properties(pugixml::pugixml PROPERTIES INTERFACE_LINK_LIBRARIES pugixml::static)
  add_library(relevo_runtime_objects OBJECT ${CMAKE_SOURCE_DIR}/agents/static_format.cpp)
  if(RELEVO_PORTABLE)
    target_sources(relevo_runtime_objects PRIVATE ${CMAKE_SOURCE_DIR}/packaging/dist/old_glibc.cpp)
  endif()
  target_link_libraries(relevo_runtime_objects PRIVATE fmt::fmt)
  add_library(relevo_runtime INTERFACE)
  target_link_libraries(relevo_runtime INTERFACE relevo_runtime_objects $<TARGET_OBJECTS:relevo_runtime_objects>)
  link_libraries(relevo_runtime)
  add_link_options(-static-libstdc++ -static-libgcc LINKER:--as-needed LINKER:--exclude-libs,ALL)
endif()
