relevo_library(membership_corosync_libraries SHELL SOURCES connection.cpp
  DEPS relevo_common_base relevo_common_io relevo_common_ipc)

add_custom_target(relevo_corosync_libraries)

# relevo_drop_in_library(target SONAME name EXPORTS pattern [VERSION symbol_version] SOURCES ... DEPS ...)
#
# Builds BUILD/corosync/<name>, which exports only the C functions that match the pattern.
function(relevo_drop_in_library target)
  cmake_parse_arguments(ARG "" "SONAME;EXPORTS;VERSION" "SOURCES;DEPS" ${ARGN})
  set(exports ${CMAKE_CURRENT_BINARY_DIR}/${target}.map)
  file(CONFIGURE OUTPUT ${exports} CONTENT "${ARG_VERSION} { global: ${ARG_EXPORTS}; local: *; };\n")
  add_library(${target} SHARED ${ARG_SOURCES})
  target_link_libraries(${target} PRIVATE ${ARG_DEPS})
  # The tables of handles outlive dlclose(), so the code must too.
  target_link_options(${target} PRIVATE LINKER:--version-script=${exports} LINKER:--as-needed LINKER:-z,nodelete)
  set_target_properties(${target} PROPERTIES PREFIX "" SUFFIX "" OUTPUT_NAME ${ARG_SONAME} DEFINE_SYMBOL "" LINK_DEPENDS ${exports}
    LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/corosync)
  relevo_use_headers(${target})
  add_dependencies(relevo_corosync_libraries ${target})
  set_property(GLOBAL APPEND PROPERTY RELEVO_COROSYNC_LIBRARIES ${target})
endfunction()

set(shared relevo_membership_corosync_libraries relevo_membership_corosync)
relevo_drop_in_library(corosync_cpg SONAME libcpg.so.4 EXPORTS cpg_* VERSION COROSYNC_CPG_1.0 SOURCES libcpg.cpp DEPS ${shared})
relevo_drop_in_library(corosync_quorum SONAME libquorum.so.5 EXPORTS quorum_* VERSION COROSYNC_QUORUM_1.0
  SOURCES libquorum.cpp DEPS ${shared})
relevo_drop_in_library(corosync_cmap SONAME libcmap.so.4 EXPORTS cmap_* VERSION COROSYNC_CMAP_1.0 SOURCES libcmap.cpp DEPS ${shared})
relevo_drop_in_library(corosync_cfg SONAME libcfg.so.7 EXPORTS corosync_cfg_* VERSION COROSYNC_CFG_0.82
  SOURCES libcfg.cpp DEPS ${shared})
