#cloud-config
# Use the same user data on every node. Replace the node names, the addresses and the key with your own.
packages: [relevo, relevo-hostd, resource-agents]  # from your own repository; omit this line if the image includes them
write_files:
  - path: /etc/corosync/corosync.conf
    permissions: "0644"
    content: |
      totem {
        version: 2
        cluster_name: cluster1
      }
      nodelist {
        node {
          nodeid: 1
          name: nodo1
          ring0_addr: 172.31.0.11
        }
        node {
          nodeid: 2
          name: nodo2
          ring0_addr: 172.31.0.12
        }
        node {
          nodeid: 3
          name: nodo3
          ring0_addr: 172.31.0.13
        }
      }
      quorum {
        provider: corosync_votequorum
      }
  - path: /etc/corosync/authkey
    permissions: "0400"
    encoding: b64
    content: KEY  # relevo keygen cluster.key && base64 -w0 cluster.key
runcmd:
  - systemctl enable --now relevo-hostd relevo-membershipd relevo-resmgrd
