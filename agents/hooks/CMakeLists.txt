# The hooks that `relevo vip add --via` runs. docs/internals/addresses.md describes their contract.
add_subdirectory(providers)
relevo_library(agents_hooks SHELL SOURCES program.cpp DEPS relevo_agents_hooks_providers relevo_common_http relevo_common_io relevo_common_net)
foreach(provider hetzner digitalocean)
  relevo_program(hook_${provider} SOURCES ${provider}_main.cpp DEPS relevo_agents_hooks)
  set_target_properties(hook_${provider} PROPERTIES OUTPUT_NAME ${provider} RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/ocf/hooks)
endforeach()
configure_file(aws ${CMAKE_BINARY_DIR}/ocf/hooks/aws COPYONLY)
