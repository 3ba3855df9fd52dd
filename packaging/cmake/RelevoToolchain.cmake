# Compiler flags for every target: one warning set, ccache and mold where present.
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -g1")
set(CMAKE_CXX_FLAGS_DEBUG "-O0 -g")
# For `make demo`, `make test` and `make quick`. GCC compiles -Og as fast as -O0, and the result is fast enough for a cluster.
set(CMAKE_CXX_FLAGS_QUICK "-Og")
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # The speed of -Og comes mostly from inlining, so these passes are not worth their compile time.
  # Keep -ftree-fre and -ftree-copy-prop. Without them, _FORTIFY_SOURCE reports overflows that cannot happen.
  string(JOIN " " CMAKE_CXX_FLAGS_QUICK ${CMAKE_CXX_FLAGS_QUICK} -fstack-reuse=none -fno-lifetime-dse -fno-guess-branch-probability
    -fno-ipa-profile -fno-ipa-reference -fno-ipa-reference-addressable -fno-tree-sink -fno-tree-slsr -fno-tree-ter
    -fno-forward-propagate -fno-split-wide-types -fno-dce -fno-shrink-wrap -fno-compare-elim -fno-cprop-registers
    -fno-combine-stack-adjustments -fno-reorder-blocks -fira-algorithm=priority)
endif()

add_compile_options("-fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=" -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion
  -Wold-style-cast -Wnon-virtual-dtor -Woverloaded-virtual -Wformat=2)
if(RELEVO_WERROR)
  add_compile_options(-Werror)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC reports these inside its own library's inlined code.
  add_compile_options(-Wno-error=maybe-uninitialized -Wno-error=restrict -Wno-error=array-bounds
    -Wno-error=stringop-overflow -Wno-error=dangling-pointer -Wno-error=free-nonheap-object)
  # GCC spends about a fifth of its parsing time collecting garbage. With enough memory, it can wait until it uses 1 GiB.
  cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
  cmake_host_system_information(RESULT cores QUERY NUMBER_OF_LOGICAL_CORES)
  math(EXPR memory_per_core "${memory_mib} / ${cores}")
  if(memory_per_core GREATER 3000)
    add_compile_options(--param=ggc-min-heapsize=1048576)
  endif()
  # This warning guesses from a function's signature, and reports lookups that take a temporary key.
  add_compile_options(-Wno-dangling-reference)
else()
  # A view of a temporary string is an error in every preset with Clang: GCC does not see it.
  add_compile_options(-Werror=dangling-gsl)
endif()
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
  # Nodes with different processors must compute the same results, so char and floating point behave as on x86-64.
  add_compile_options(-fsigned-char -ffp-contract=off -mbranch-protection=standard -Wno-psabi)
endif()
if(RELEVO_SANITIZE)
  # Line numbers are enough for a report, and full debug information slows the build down.
  add_compile_options(-g1 -fsanitize=${RELEVO_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${RELEVO_SANITIZE})
endif()
if(RELEVO_FUZZ)
  # No sanitizer notices the use of an empty std::optional, or an index between the size and the capacity of a vector.
  add_compile_definitions(_GLIBCXX_ASSERTIONS)
endif()

# Clang uses the C++ library of the GCC in PATH. By itself, it would choose that of the distribution, which can be older.
set(gcc ${CMAKE_CXX_COMPILER})
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  find_program(RELEVO_GCC g++ REQUIRED)
  set(gcc ${RELEVO_GCC})
  execute_process(COMMAND ${gcc} -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_directory)
  add_compile_options(--gcc-install-dir=${gcc_directory})
  add_link_options(--gcc-install-dir=${gcc_directory})
endif()

# A GCC that was installed beside the distribution's own brings a newer C++ runtime, which the nodes do not have.
# The programs then contain that runtime, so that they can be packaged and copied. The sanitizers need the shared one.
execute_process(COMMAND ${gcc} -print-file-name=libstdc++.so OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH ${runtime} runtime)
set(RELEVO_STATIC_RUNTIME ${RELEVO_PORTABLE})
if(NOT runtime MATCHES "^(/usr)?/lib(64)?/")
  if(RELEVO_SANITIZE)
    cmake_path(GET runtime PARENT_PATH CMAKE_BUILD_RPATH)
  else()
    set(RELEVO_STATIC_RUNTIME ON)
  endif()
endif()

# Every build is hardened, so that no sequence of commands can install or package one that is not.
include(CheckPIESupported)
check_pie_supported(LANGUAGES CXX)
add_compile_options(-fstack-protector-strong -fstack-clash-protection)
add_link_options(LINKER:-z,relro LINKER:-z,now LINKER:-z,noexecstack)
if(NOT RELEVO_SANITIZE AND NOT CMAKE_CXX_FLAGS MATCHES "-D_FORTIFY_SOURCE=3")
  # _FORTIFY_SOURCE needs the optimizer, and hides memory errors from AddressSanitizer. A packager's higher level stays.
  add_compile_options("$<$<NOT:$<CONFIG:Debug>>:-U_FORTIFY_SOURCE;-D_FORTIFY_SOURCE=2>")
endif()

find_program(CCACHE_PROGRAM ccache)
if(CCACHE_PROGRAM AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CCACHE_PROGRAM})
endif()
find_program(MOLD_PROGRAM mold)
if(MOLD_PROGRAM AND NOT RELEVO_FUZZ AND NOT CMAKE_CROSSCOMPILING)  # a cross compiler does not find it
  # Some versions of mold, such as that of Debian 13, cannot read the linker scripts that GCC 16 adds to every program.
  include(CheckLinkerFlag)
  check_linker_flag(C -fuse-ld=mold RELEVO_MOLD_WORKS)
  if(RELEVO_MOLD_WORKS)
    set(CMAKE_LINKER_TYPE MOLD)
  endif()
endif()
add_link_options(LINKER:--gc-sections)  # a program uses few of the JSON members that common/message compiles
add_compile_definitions(RELEVO_INTERNAL)  # hides what common/base/result.hpp offers only to users of the client library
set(RELEVO_GENERATED ${CMAKE_BINARY_DIR}/generated)
include_directories(${CMAKE_SOURCE_DIR} ${RELEVO_GENERATED})

# Most of a file's compile time is its headers: the sources of a module share them. The presets `dev` and `tidy` compile each
# file alone, so that a missing include is still found.
option(RELEVO_UNITY "compile the sources of a module together" ON)
set(CMAKE_UNITY_BUILD ${RELEVO_UNITY})
set(CMAKE_UNITY_BUILD_BATCH_SIZE 24)
if(RELEVO_UNITY)
  add_compile_options(-Wno-shadow)  # between the names that two files keep to themselves
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options(-Wno-subobject-linkage)
  endif()
endif()
