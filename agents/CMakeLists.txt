# Agents are small programs that must answer in about a millisecond.
add_subdirectory(hooks)
add_subdirectory(lib)
add_subdirectory(address)
add_subdirectory(probes)
add_subdirectory(tracker)

# relevo_agent(PROVIDER TYPE LIBRARIES...): builds ocf/resource.d/PROVIDER/TYPE from the folder of that name.
function(relevo_agent provider type)
  set(target agent_${provider}_${type})
  file(GLOB sources CONFIGURE_DEPENDS ocf/resource.d/${provider}/${type}/*.cpp)
  relevo_program(${target} SOURCES ${sources} DEPS relevo_agents_lib ${ARGN})
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${type}
    RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/ocf/resource.d/${provider})
  if(NOT RELEVO_SANITIZE AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # With the C++ libraries inside, the loader finds only the C library: half the time from exec to answer.
    if(NOT RELEVO_STATIC_RUNTIME)
      target_sources(${target} PRIVATE static_format.cpp)
    endif()
    # mold would make the agent load libm for JSON code that --gc-sections has removed. GNU ld does not.
    target_link_options(${target} PRIVATE -static-libstdc++ -static-libgcc -Wl,--as-needed)
    set_target_properties(${target} PROPERTIES LINKER_TYPE BFD)
  endif()
endfunction()

relevo_agent(heartbeat IPaddr2 relevo_agents_address relevo_resmgr_lease_host relevo_common_net relevo_common_ipc)
relevo_agent(heartbeat Dummy)
relevo_agent(pacemaker Dummy)
relevo_agent(relevo healthcheck relevo_agents_probes relevo_common_config relevo_common_health relevo_common_net relevo_resmgr_model ${CMAKE_DL_LIBS})
# It loads OpenSSL at run time, so the build needs only the headers.
target_include_directories(agent_relevo_healthcheck SYSTEM PRIVATE ${OPENSSL_INCLUDE_DIR})

# It has a process that stays, so it may be larger.
file(GLOB tracker_sources CONFIGURE_DEPENDS ocf/resource.d/relevo/tracker/*.cpp)
relevo_program(agent_relevo_tracker SOURCES ${tracker_sources} DEPS relevo_agents_lib relevo_agents_probes relevo_agents_tracker
  relevo_common_health relevo_common_io relevo_common_net)
set_target_properties(agent_relevo_tracker PROPERTIES OUTPUT_NAME tracker RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/ocf/resource.d/relevo)

configure_file(ocf/resource.d/pacemaker/controld ${CMAKE_BINARY_DIR}/ocf/resource.d/pacemaker/controld COPYONLY)
configure_file(ocf/resource.d/relevo/mirror-mount ${CMAKE_BINARY_DIR}/ocf/resource.d/relevo/mirror-mount COPYONLY)
configure_file(fallback/ocf-shellfuncs ${CMAKE_BINARY_DIR}/ocf/fallback/lib/linbit/ocf-shellfuncs COPYONLY)

# These scripts run only if /usr/lib/ocf has no agent of the same name.
foreach(type attribute ping)
  configure_file(fallback/${type} ${CMAKE_BINARY_DIR}/ocf/fallback/resource.d/pacemaker/${type} COPYONLY)
endforeach()
