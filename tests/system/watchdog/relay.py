"""A watchdog that passes its requests on to the lab's watchdog, and that can delay a feed or refuse to stop."""
import contextlib
import signal
import socket
import threading
import time

from armed_cluster import LIMIT, ArmedCluster
from labkit import wait_until


class Relay:
    """Replaces the watchdog of one node until it reboots."""

    def __init__(self, cluster: ArmedCluster, node: str, timeout: int) -> None:
        self.cluster, self.node, self.timeout = cluster, node, timeout
        self.stalls_next_feed = False
        self.feeds = 0
        self.closed = False
        self.listener = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        self.listener.bind(str(cluster.path(node, "/run/relay")))
        self.listener.listen()
        threading.Thread(target=self.serve, daemon=True).start()
        cluster.write_sbd_file(node, f"SBD_WATCHDOG_DEV=/run/relay\nSBD_WATCHDOG_TIMEOUT={timeout}\n")
        cluster.lab.sh(node, "relevo", "membership", "reload")
        self.wait_for_feeds()

    def wait_for_feeds(self) -> None:
        before = self.feeds
        wait_until(f"{self.node} feeds its watchdog", lambda: self.feeds > before + 3, LIMIT)

    def serve(self) -> None:
        with self.listener, self.listener.accept()[0] as daemon, \
                socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as device, contextlib.suppress(ConnectionError):
            device.connect(str(self.cluster.path(self.node, "/dev/watchdog")))
            daemon.send(device.recv(64))
            fed = time.monotonic()
            while request := daemon.recv(64):
                if request == b"disarm":
                    daemon.send(b"nowayout")
                    continue
                if self.stalls_next_feed:
                    self.stalls_next_feed = False
                    self.cluster.send_signal(self.node, "relevo-membershipd", signal.SIGSTOP)
                    time.sleep(max(0, fed + 0.9 * self.timeout - time.monotonic()))
                device.send(request)
                fed = time.monotonic()
                self.feeds += 1
                if request.startswith(b"timeout"):
                    daemon.send(device.recv(64))
        self.closed = True
