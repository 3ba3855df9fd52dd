# `relevo witness`, against real storage servers.
foreach(scenario IN ITEMS refusals unsafe_stores changes moves closing_after_restart lone_removal lowered_votes azure stops recovery
                          node_changes fencing update name_servers proxy_settings temporary_errors)
  relevo_system_test(witness.${scenario} witness_commands.py ${scenario})
endforeach()

# Failover with a witness.
foreach(case IN ITEMS watchdog unfenced disturbances holder_daemons store_process stale_node unblock no_late_claim stopped_manager standby
                      stop_all faulty_store lost_claim)
  relevo_system_test(witness.failover.${case} failover.py ${case} IMPORTS watchdog)
endforeach()
relevo_system_test(witness.failover.reports reports.py TIMEOUT 300 IMPORTS watchdog)
