# One line a decoder; its corpus is corpus/<name>/.
relevo_fuzz(packet SOURCES fuzz_packet.cpp DEPS relevo_membership_wire)
relevo_fuzz(ring SOURCES fuzz_ring.cpp DEPS relevo_membership_totem)
relevo_fuzz(agent_variables SOURCES fuzz_agent_variables.cpp DEPS relevo_resmgr_model)
relevo_fuzz(args SOURCES fuzz_args.cpp DEPS relevo_common_args)
relevo_fuzz(quorum_arguments SOURCES fuzz_quorum_arguments.cpp DEPS relevo_cli_commands_quorum)
relevo_fuzz(message SOURCES fuzz_message.cpp DEPS relevo_common_base)
relevo_fuzz(crm SOURCES fuzz_crm.cpp DEPS relevo_cli_compat_crmsh_language)
relevo_fuzz(reload_support SOURCES fuzz_reload_support.cpp DEPS relevo_resmgr_executor)
