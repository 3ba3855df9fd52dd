# Creates a two-node cluster with a virtual IP, and a name server. The addresses are set in the inventory.
# Usage: ansible-playbook -i hosts.yml site.yml
- hosts: dns
  become: true
  gather_facts: false
  roles: [dns]

- hosts: nodes
  become: true
  gather_facts: false
  vars:
    ha_cluster_cluster_properties:
      - attrs:
          - {name: stonith-enabled, value: false}
          - {name: no-quorum-policy, value: ignore}
    ha_cluster_resource_primitives:
      - id: CLUSTER_IP
        agent: "ocf:heartbeat:IPaddr2"
        instance_attrs:
          - attrs:
              - {name: ip, value: "{{ virtual_ip }}"}
              - {name: cidr_netmask, value: "{{ virtual_ip_prefix }}"}
        operations:
          - action: monitor
            attrs: [{name: interval, value: 10s}]
  roles: [relevo]
