# The rules for `cmake --install`. The programs locate each other and the agents by relative paths (common/io/installation.hpp),
# so the installed tree is relocatable. The units contain absolute paths, so they are generated at install time.
include(GNUInstallDirs)

install(TARGETS relevo RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
set(daemons relevo-membershipd relevo-resmgrd relevo-arbiter relevo-hostd relevo-witness relevo-metrics)
install(TARGETS ${daemons} RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(TARGETS agent_heartbeat_IPaddr2 agent_heartbeat_Dummy RUNTIME DESTINATION lib/relevo/ocf/resource.d/heartbeat)
install(TARGETS agent_pacemaker_Dummy RUNTIME DESTINATION lib/relevo/ocf/resource.d/pacemaker)
install(PROGRAMS ${CMAKE_SOURCE_DIR}/agents/ocf/resource.d/pacemaker/controld DESTINATION lib/relevo/ocf/resource.d/pacemaker)
install(TARGETS agent_relevo_healthcheck agent_relevo_tracker RUNTIME DESTINATION lib/relevo/ocf/resource.d/relevo)
install(PROGRAMS ${CMAKE_SOURCE_DIR}/agents/ocf/resource.d/relevo/mirror-mount DESTINATION lib/relevo/ocf/resource.d/relevo)
install(FILES ${CMAKE_SOURCE_DIR}/agents/fallback/ocf-shellfuncs DESTINATION lib/relevo/ocf/fallback/lib/linbit)
install(TARGETS hook_hetzner hook_digitalocean RUNTIME DESTINATION lib/relevo/ocf/hooks)
install(PROGRAMS ${CMAKE_SOURCE_DIR}/agents/hooks/aws DESTINATION lib/relevo/ocf/hooks)
# The controld agent and the package relevo-compat add this directory to the search path of the loader.
get_property(corosync_libraries GLOBAL PROPERTY RELEVO_COROSYNC_LIBRARIES)
foreach(library IN LISTS corosync_libraries)
  # The RPM build strips only executable files, and finds only their dependencies.
  install(TARGETS ${library} LIBRARY DESTINATION lib/relevo/corosync
    PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
endforeach()
install(PROGRAMS ${CMAKE_SOURCE_DIR}/agents/alerts/mail DESTINATION lib/relevo/alerts)
install(PROGRAMS ${CMAKE_SOURCE_DIR}/agents/fallback/attribute ${CMAKE_SOURCE_DIR}/agents/fallback/ping
  DESTINATION lib/relevo/ocf/fallback/resource.d/pacemaker)
install(PROGRAMS ${CMAKE_SOURCE_DIR}/packaging/setup-host DESTINATION lib/relevo)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/packaging/firewall ${CMAKE_SOURCE_DIR}/packaging/pam ${CMAKE_SOURCE_DIR}/packaging/selinux
  DESTINATION lib/relevo/host)
install(FILES ${CMAKE_SOURCE_DIR}/packaging/haclient.uidgid DESTINATION lib/relevo/host)
foreach(preset relevo relevo-arbiter)
  install(FILES ${CMAKE_SOURCE_DIR}/packaging/systemd/${preset}.preset DESTINATION lib/systemd/system-preset RENAME 85-${preset}.preset)
endforeach()
set(journal_catalog ${CMAKE_BINARY_DIR}/relevo.catalog)
install(CODE "execute_process(COMMAND python3 -B ${CMAKE_SOURCE_DIR}/packaging/systemd/journal_catalog.py ${journal_catalog}
  COMMAND_ERROR_IS_FATAL ANY)")
install(FILES ${journal_catalog} DESTINATION lib/systemd/catalog)
foreach(users relevo relevo-hostd relevo-arbiter)
  install(FILES ${CMAKE_SOURCE_DIR}/packaging/systemd/${users}.sysusers DESTINATION lib/sysusers.d RENAME ${users}.conf)
endforeach()
install(DIRECTORY ${CMAKE_SOURCE_DIR}/packaging/monitoring DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/docs/guide ${CMAKE_SOURCE_DIR}/docs/internals DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES ${CMAKE_SOURCE_DIR}/docs/client-library.md DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(DIRECTORY ${CMAKE_SOURCE_DIR}/packaging/ansible ${CMAKE_SOURCE_DIR}/packaging/cloud-init DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/packaging/container DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)

# The manual pages and the completion scripts are the output of the programs, which may be for another processor.
list(JOIN CMAKE_CROSSCOMPILING_EMULATOR " " emulator)
file(WRITE ${CMAKE_BINARY_DIR}/emulator.txt "${emulator}")
get_property(field_names GLOBAL PROPERTY RELEVO_FIELD_NAMES)
install(CODE "
  set(names ${field_names})
  set(emulator ${CMAKE_CROSSCOMPILING_EMULATOR})
  set(ENV{RELEVO_EMULATOR} \"${emulator}\")
  set(units ${CMAKE_SOURCE_DIR}/packaging/systemd)
  set(bindir ${CMAKE_INSTALL_BINDIR})
  set(sbindir ${CMAKE_INSTALL_SBINDIR})
  set(docdir ${CMAKE_INSTALL_DOCDIR})
")
install(SCRIPT ${CMAKE_SOURCE_DIR}/packaging/install_links.cmake)

# The client library: one static archive of these modules, and its public headers.
add_library(relevo-client STATIC $<TARGET_OBJECTS:relevo_membership_client> $<TARGET_OBJECTS:relevo_common_io>
  $<TARGET_OBJECTS:relevo_common_ipc> $<TARGET_OBJECTS:relevo_common_base> $<TARGET_OBJECTS:relevo_common_message>)
set_target_properties(relevo-client PROPERTIES LINKER_LANGUAGE CXX)
if(RELEVO_PORTABLE)
  # The client library needs the fmt of the distribution, so it is not portable.
  install(CODE "execute_process(COMMAND ${CMAKE_SOURCE_DIR}/packaging/dist/third_party.sh ${CMAKE_CXX_COMPILER_VERSION}
    OUTPUT_FILE ${CMAKE_BINARY_DIR}/third-party.txt COMMAND_ERROR_IS_FATAL ANY)")
  install(FILES ${CMAKE_BINARY_DIR}/third-party.txt DESTINATION ${CMAKE_INSTALL_DOCDIR})
  return()
endif()
set(libdir ${CMAKE_INSTALL_LIBDIR})
if(CMAKE_LIBRARY_ARCHITECTURE)  # Debian's multiarch directory, under any prefix
  set(libdir lib/${CMAKE_LIBRARY_ARCHITECTURE})
endif()
file(RELATIVE_PATH to_prefix /${libdir}/pkgconfig /)
configure_file(packaging/relevo-client.pc.in relevo-client.pc @ONLY)
install(TARGETS relevo-client ARCHIVE DESTINATION ${libdir} COMPONENT dev)
install(FILES ${CMAKE_BINARY_DIR}/relevo-client.pc DESTINATION ${libdir}/pkgconfig COMPONENT dev)
foreach(header common/base/bytes common/base/ids common/base/result common/base/sign_of_life common/base/text common/base/time
    common/base/view common/io/loop common/message/message membership/groups/types membership/client/client)
  cmake_path(GET header PARENT_PATH folder)
  install(FILES ${CMAKE_SOURCE_DIR}/${header}.hpp DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/relevo/${folder} COMPONENT dev)
endforeach()
