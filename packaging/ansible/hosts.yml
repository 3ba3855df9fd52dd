# Inventory for the machines of packaging/vagrant. Replace the names, addresses and password with your own.
all:
  vars:
    virtual_ip: 172.31.0.100
    virtual_ip_prefix: 16
    ha_cluster_hacluster_password: relevo
  children:
    dns:
      hosts:
        dns.example.com: {ansible_host: 172.31.0.10}
    nodes:
      hosts:
        nodo1.example.com: {ansible_host: 172.31.0.11, relevo_address: 172.31.0.11}
        nodo2.example.com: {ansible_host: 172.31.0.12, relevo_address: 172.31.0.12}
