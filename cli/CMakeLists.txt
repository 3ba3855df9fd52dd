# The multi-call binary, and the links under the field's names.
relevo_program(relevo SOURCES main.cpp DEPS relevo_cli_commands_api relevo_cli_commands_apply
  relevo_cli_commands_cluster relevo_cli_commands_doctor relevo_cli_commands_drill relevo_cli_commands_explain
  relevo_cli_commands_history relevo_cli_commands_hosts relevo_cli_commands_membership relevo_cli_commands_mon
  relevo_cli_commands_quorum relevo_cli_commands_report relevo_cli_commands_secret relevo_cli_commands_service
  relevo_cli_commands_run relevo_cli_commands_update relevo_cli_commands_vip relevo_cli_compat_corosync relevo_cli_compat_crmsh
  relevo_cli_compat_pacemaker relevo_cli_compat_pacemaker_crm_mon relevo_cli_compat_pacemaker_crm_simulate
  relevo_cli_compat_pcs relevo_cli_import_keepalived relevo_cli_import_pacemaker relevo_cli_lab relevo_cli_support
  relevo_cli_commands_fencing relevo_cli_commands_metrics relevo_cli_compat_sbd relevo_cli_admin_alerts relevo_cli_admin_cluster
  relevo_cli_hostd_client relevo_cli_session relevo_cli_admin_witness relevo_common_base relevo_common_io relevo_common_version
  nlohmann_json::nlohmann_json)

# The one list of these names: the program reads it, too.
set(RELEVO_FIELD_NAMES
  pcs pcsd crm sbd
  crm_mon crm_verify crm_simulate cibadmin crm_diff crm_resource crm_node crm_attribute crm_master crm_standby crm_failcount crm_ticket
  crm_report crm_rule crm_shadow crm_error crmadmin stonith_admin attrd_updater iso8601 cibsecret
  pacemakerd pacemaker-based pacemaker-controld pacemaker-fenced pacemaker-schedulerd
  corosync corosync-keygen corosync-quorumtool corosync-cfgtool corosync-cmapctl corosync-cpgtool corosync-blackbox)
list(JOIN RELEVO_FIELD_NAMES " " field_names)
set_property(GLOBAL PROPERTY RELEVO_FIELD_NAMES ${RELEVO_FIELD_NAMES})
target_compile_definitions(relevo PRIVATE RELEVO_FIELD_NAMES="${field_names}")
set(compat ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/compat)
set(link_commands)
foreach(name IN LISTS RELEVO_FIELD_NAMES)
  list(APPEND link_commands COMMAND ${CMAKE_COMMAND} -E create_symlink ../relevo ${compat}/${name})
endforeach()
add_custom_command(TARGET relevo POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E make_directory ${compat} ${link_commands} VERBATIM)

# BUILD/demo/bin/relevo. A program finds the daemons and the agents relative to its own directory, so links lead to them.
set(demo ${CMAKE_BINARY_DIR}/demo/bin)
relevo_program(relevo-demo SOURCES demo_main.cpp DEPS relevo_cli_commands_cluster relevo_cli_compat_pcs relevo_cli_lab)
set_target_properties(relevo-demo PROPERTIES OUTPUT_NAME relevo RUNTIME_OUTPUT_DIRECTORY ${demo})
file(MAKE_DIRECTORY ${demo})
foreach(daemon relevo-membershipd relevo-resmgrd)
  file(CREATE_LINK ../../bin/${daemon} ${demo}/${daemon} SYMBOLIC)
endforeach()
file(CREATE_LINK ../ocf ${CMAKE_BINARY_DIR}/demo/ocf SYMBOLIC)
