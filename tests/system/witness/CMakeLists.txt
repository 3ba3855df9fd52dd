# `relevo witness`, against real storage servers.
foreach(scenario IN ITEMS refusals unsafe_stores changes moves closing_after_restart lone_removal lowered_votes azure stops recovery
                          node_changes fencing update mixed)
  relevo_system_test(witness.${scenario} witness_commands.py ${scenario} IMPORTS mixed)
endforeach()

# Failover with a witness. tests/soak/steps.py runs the other cases of failover.py.
foreach(case IN ITEMS watchdog unfenced stale_node unblock stopped_manager holder_daemons)
  relevo_system_test(witness.failover.${case} failover.py ${case} TIMEOUT 300 IMPORTS watchdog)
endforeach()
relevo_system_test(witness.failover.reports reports.py TIMEOUT 300 IMPORTS watchdog)
