"""Tests a mirror on two guests that have no fence device, but a witness and watchdogs. Run `make deb deps-witness` first.

A client of PostgreSQL commits during a power loss, an isolation of the primary, a split, and a restore of the configuration.
"""
from guest import Guest
from image import need_guest_tools
from labkit import expect, main, wait_until
from mirror_cluster import POSTGRESQL, Mirrored, boot_and_join, database_servers, expect_refusal, lose_power
from skips import need_program
from storage_cluster import CLUSTER_LINK, LIMIT, Cluster, wait_for_node
from witness_servers import REGION, Minio, Network
from witness_share_cluster import watchdog_of, witness_of


def fence_with_watchdogs(cluster: Cluster, store: Minio) -> None:
    for guest in cluster.guests:
        # The third reset within an hour would put a node in standby, so it forgets its resets at each boot.
        guest.write_file("/etc/tmpfiles.d/forget-resets.conf", "r! /var/lib/relevo/watchdog-resets\n")
        guest.sh("echo i6300esb >/etc/modules-load.d/hardware.conf; modprobe i6300esb")
    first = cluster.guests[0]
    first.write_file("/root/key", store.credentials(), "600")
    first.sh(f"""pcs stonith delete fence-node1 fence-node2
        relevo quorum witness add s3 {store.url} --region {REGION} --key-file /root/key
        relevo stonith sbd enable""", LIMIT)


def settle(service: Mirrored, observer: Guest) -> Guest:
    """Waits until either node could take over, and returns the active one."""
    for guest in service.cluster.guests:
        guest.wait_for_boot()
        wait_until(f"{guest.name} could claim the vote, and has an armed watchdog",
                   lambda: witness_of(guest).get("state") == "ready" and watchdog_of(guest).get("state") == "armed", LIMIT, 3)
        guest.sh("sync")
        guest.events.clear()
    active = service.wait_until_redundant(observer)
    service.expect_no_loss()
    return active


def serve_alone(service: Mirrored, survivor: Guest) -> None:
    wait_for_node(survivor, service.cluster.peer_of(survivor), online="false", unclean="false")
    expect(service.wait_for_service(survivor) is survivor, f"{survivor.name} serves the client")
    service.expect_no_loss()
    expect("RESET" not in survivor.events, f"{survivor.name} was not reset")


def await_reset(cluster: Cluster) -> Guest:
    """Returns the other guest."""
    wait_until("a watchdog resets a node", lambda: any("RESET" in guest.events for guest in cluster.guests), LIMIT, 1)
    return next(guest for guest in cluster.guests if "RESET" not in guest.events)


def power_loss(service: Mirrored, active: Guest) -> Guest:
    survivor = lose_power(service.cluster, active)
    serve_alone(service, survivor)
    boot_and_join(service.cluster, active)
    return survivor


def isolation(service: Mirrored, active: Guest) -> Guest:
    active.isolate()
    survivor = await_reset(service.cluster)
    expect(survivor is not active, "the isolated node is reset")
    serve_alone(service, survivor)
    active.connect()
    return survivor


def split(service: Mirrored, _active: Guest) -> Guest:
    """The client and the store still reach both nodes."""
    service.cluster.set_link(CLUSTER_LINK, cut=True)
    survivor = await_reset(service.cluster)
    serve_alone(service, survivor)
    service.cluster.set_link(CLUSTER_LINK, cut=False)
    return survivor


def restore(service: Mirrored, active: Guest) -> Guest:
    first = service.cluster.guests[0]
    expect_refusal(first, "relevo config restore /root/before.tar.bz2", "while it runs")
    first.sh(f"""relevo config backup /root/after; relevo service remove {service.name}
        relevo config restore /root/after.tar.bz2""", LIMIT)
    return active


def test() -> None:
    need_guest_tools()
    need_program("psql", "postgresql-client")
    with database_servers() as cluster, Minio(Network("192.0.2.1", f"{cluster.lab.name}-client")) as store:
        service, active = Mirrored(cluster, POSTGRESQL), cluster.guests[0]
        fence_with_watchdogs(cluster, store)
        active.sh(f"{POSTGRESQL.fill}\nrelevo config backup /root/before; {POSTGRESQL.add_command}", 2 * LIMIT)
        with service.writer:
            active = settle(service, active)
            for fault in (power_loss, isolation, split, restore):
                print(f"---- {fault.__name__}", flush=True)
                active = settle(service, fault(service, active))


if __name__ == "__main__":
    main(test)
