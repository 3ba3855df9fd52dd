"""Creates the storage services in a cluster of two guests. DRBD and NFS come from the manual."""
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from labkit import wait_until
from storage_clients import SectorWriter, WebWriter, Writer
from storage_cluster import LIMIT, Cluster, Status, wait_until_idle
from tutorial import Administrator

# DRBD tolerates 9 s of silence. It still notices a lost peer before a cluster with a token timeout of 30 s does.
DRBD_DEFAULTS = """global { usage-count no; cmd-timeout-short 100; }
common { net { ping-timeout 50; timeout 90; } }
"""
UPLOAD_SITE = """server {
  listen 8080;
  access_log off;
  root /var/www/html/lines;
  client_body_temp_path /var/www/html/lines;
  dav_methods PUT;
}
"""
IQN = "iqn.2001-04.com.example:lines"


def create_cluster(cluster: Cluster, token: int | None, two_links: bool = False) -> None:
    """Creates the cluster that the tutorials require. It has the name that `relevo vip add` gives, and no virtual IP."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda guest: guest.sh("echo hacluster:secret | chpasswd; systemctl enable --now relevo-hostd"), cluster.guests))
    first = cluster.guests[0]
    nodes = " ".join(f"node{number} addr=192.0.2.1{number}" + (f" addr=198.51.100.1{number}" if two_links else "") for number in (1, 2))
    first.sh(f"""relevo host auth -u hacluster -p secret node1 addr=192.0.2.11 node2 addr=192.0.2.12
        relevo cluster setup servers {nodes} --start --enable --wait=120""", LIMIT)
    if token:
        first.sh(f"pcs cluster config update totem token={token}")
    first.sh("""pcs stonith create fence-node1 fence_guest pcmk_host_list=node1 pcmk_delay_base=5s
        pcs stonith create fence-node2 fence_guest pcmk_host_list=node2""")


def adapt_operations(cluster: Cluster, file: str) -> None:
    """Adapts the operations in a CIB file on node1 to the emulated processor.

    An agent can take a minute there. At their usual intervals, the monitors alone would use the whole processor.
    """
    cluster.guests[0].sh(f"""sed -i -E 's/ timeout="[0-9]+s?"/ timeout="300s"/; s/ interval="([1-9][0-9]*)s?"/ interval="\\10s"/' {file}""")


def adapt_file(cluster: Cluster, group: str) -> None:
    """Makes the group in GROUP.xml start on node1, and adapts its operations."""
    cluster.guests[0].sh(f"pcs -f /tmp/{group}.xml constraint location add first-start {group} node1 100")
    adapt_operations(cluster, f"/tmp/{group}.xml")


def wait_for_group(cluster: Cluster, group: str) -> None:
    first = cluster.guests[0]
    wait_until_idle(first)
    wait_until(f"the group {group} is started on node1", lambda: Status(first).node_of(group) == first.name, LIMIT, 3)
    first.sh("pcs constraint remove first-start")


def create_drbd(cluster: Cluster, admin: Administrator) -> Writer:
    for guest in cluster.guests:
        guest.write_file("/etc/drbd.d/global_common.conf", DRBD_DEFAULTS)
        guest.write_file("/etc/nginx/conf.d/lines.conf", UPLOAD_SITE)
    admin.run_through("relevo cluster cib web.xml")
    cluster.guests[0].sh("pcs -f /tmp/web.xml resource update web-fs options=sync")
    adapt_file(cluster, "web")
    admin.run_through("cib-push")
    wait_for_group(cluster, "web")
    admin.finish()
    return WebWriter(cluster.lab, "http://192.0.2.100:8080", cluster.work)


def create_nfs(cluster: Cluster, admin: Administrator) -> Writer:
    admin.run_through("relevo cluster cib nfs.xml")
    adapt_file(cluster, "nfs")
    admin.run_through("cib-push")
    wait_for_group(cluster, "nfs")
    admin.finish()
    writer = SectorWriter(cluster.lab, "nfs://192.0.2.101/srv/nfs/export/lines", cluster.work)
    writer.on_client("qemu-img", "create", "-f", "raw", writer.url, "16M", limit=LIMIT)
    return writer


def create_iscsi(cluster: Cluster, _: Administrator) -> Writer:
    cluster.guests[0].sh(f"""cd /tmp; pcs cluster cib iscsi.xml
        create() {{ pcs -f iscsi.xml resource create "$@" --group iscsi; }}
        create iscsi-daemon systemd:tgt
        create iscsi-target ocf:heartbeat:iSCSITarget implementation=tgt iqn={IQN} tid=1 allowed_initiators=192.0.2.1
        create iscsi-lun ocf:heartbeat:iSCSILogicalUnit implementation=tgt target_iqn={IQN} lun=1 path=/dev/vdd
        create iscsi-ip ocf:heartbeat:IPaddr2 ip=192.0.2.102 cidr_netmask=24""")
    adapt_file(cluster, "iscsi")
    cluster.guests[0].sh("pcs cluster cib-push /tmp/iscsi.xml --config")
    wait_for_group(cluster, "iscsi")
    return SectorWriter(cluster.lab, f"iscsi://192.0.2.102/{IQN}/1", cluster.work)


class Stack(NamedTuple):
    group: str
    page: str | None
    create: Callable[[Cluster, Administrator], Writer]


STACKS = {
    "drbd": Stack("web", "drbd.md", create_drbd),
    "nfs": Stack("nfs", "tutorial-nfs.md", create_nfs),
    "iscsi": Stack("iscsi", None, create_iscsi),
}


def create_stacks(cluster: Cluster, stacks: list[Stack], token: int | None) -> list[Writer]:
    """Creates the cluster and the stacks, and returns a client for each stack."""
    admin = Administrator(cluster.run_on_host)
    create_cluster(cluster, token)
    writers = []
    for stack in stacks:
        if stack.page:
            admin.open(stack.page)
        writers.append(stack.create(cluster, admin))
    for guest in cluster.guests:
        guest.sh("sync")
    return writers
