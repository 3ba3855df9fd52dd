# The ha_cluster_* variables have the same names and structure as in the role linux-system-roles/ha_cluster.
ha_cluster_cluster_name: cluster1
ha_cluster_hacluster_password: ""        # required
ha_cluster_corosync_key_src: null        # key file for a new cluster, on the control node; by default, a key is generated
ha_cluster_node_options: []              # [{node_name: n1, attributes: [{attrs: [{name: site, value: a}]}]}]; optional: utilization, pcs_address, corosync_addresses
ha_cluster_cluster_properties: []        # [{attrs: [{name: stonith-enabled, value: false}]}]
ha_cluster_resource_primitives: []       # [{id: VIP, agent: "ocf:heartbeat:IPaddr2", instance_attrs: [{attrs: [{name: ip, value: ...}]}]}]; optional: meta_attrs, operations, utilization, copy_operations_from_agent
ha_cluster_resource_groups: []           # [{id: web, resource_ids: [VIP, nginx]}]; optional: meta_attrs
ha_cluster_resource_clones: []           # [{resource_id: ping}]; optional: id, promotable, meta_attrs
ha_cluster_constraints_location: []      # [{resource: {id: web}, node: n1, options: [{name: score, value: 100}]}]; optional: id, and rule instead of node
ha_cluster_constraints_colocation: []    # [{resource_follower: {id: web}, resource_leader: {id: ping-clone}}]; optional: resource_sets, id, options
ha_cluster_constraints_order: []         # [{resource_first: {id: ping-clone}, resource_then: {id: web}}]; optional: resource_sets, id, options

relevo_keep_others: true                 # if false, remove resources and constraints that no variable defines, as ha_cluster does
# relevo_package is an apt package name (relevo), or the path of the relevo .deb file on the control node.
# The relevo-hostd .deb file must be in the same directory.
relevo_package: ""                       # if empty, build Relevo from relevo_checkout
relevo_checkout: /vagrant                # path of the source tree on the managed hosts
relevo_prefix: "{{ '/usr' if relevo_package else '/usr/local' }}"
relevo_address: "{{ ansible_host | default(inventory_hostname) }}"   # address at which the other nodes reach this node
