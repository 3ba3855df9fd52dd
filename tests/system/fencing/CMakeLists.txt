# Fence devices and their agents.
foreach(test IN ITEMS switch fencing real_agents)
  relevo_system_test(fencing.${test} ${test}.py TIMEOUT 300)
endforeach()

# `relevo fencing setup`.
foreach(scenario IN ITEMS ipmi redfish libvirt proxmox vmware disk arbiter watchdog node_changes)
  relevo_system_test(fencing.setup.${scenario} fencing_setup.py ${scenario})
endforeach()

# The safety rules. tests/soak/steps.py runs the other cases of short_disturbances.py and pending_fences.py.
function(add_fencing_safety_test name)
  relevo_system_test(fencing.safety.${name} ${name}.py ${ARGN} TIMEOUT 300 IMPORTS chaos page)
endfunction()
add_fencing_safety_test(one_primary)
add_fencing_safety_test(pending_fences --only running_agent slow_device reaction_stop reaction_panic)
add_fencing_safety_test(settings)
add_fencing_safety_test(short_disturbances --only pause-0.5s pause-2s switch-2s flapping-1s)
add_fencing_safety_test(slow_ring)

# Splits and device faults in each arrangement of two nodes.
foreach(arrangement IN ITEMS device disk device_and_disk arbiter device_and_witness)
  relevo_system_test(fencing.first_proof.${arrangement} first_proof.py --only ${arrangement})
endforeach()
