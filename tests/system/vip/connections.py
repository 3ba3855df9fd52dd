"""A node resets the TCP connections of an address that it gives to another node, and no other connections."""
import contextlib
import ctypes
import re
import resource
import shutil
import socket
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from labkit import BIN, RELEVO, VIP, Lab, expect, main, run, wait_until
from skips import skip_part

VIP6, PROGRAM_VIP, MANUAL_VIP, NODE_ADDRESS = "fd00::100", "172.31.0.101", "172.31.0.102", "172.31.0.11"
IPV4_PORT, DUAL_STACK_PORT = 7004, 7006
# The parameter unique_clone_address makes the resource manager run the agent's program instead of a batch.
RESOURCES = {"v4": f"ip={VIP}", "v6": f"ip={VIP6} nic=eth0 cidr_netmask=64 nodad=true",
             "program": f"ip={PROGRAM_VIP} unique_clone_address=false"}
ENDPOINTS = {"IPv4": (VIP, IPV4_PORT), "IPv6": (VIP6, DUAL_STACK_PORT), "IPv4 on a dual-stack listener": (VIP, DUAL_STACK_PORT),
             "the agent's program": (PROGRAM_VIP, IPV4_PORT)}
AGENT = Path(BIN).parent / "ocf/resource.d/heartbeat/IPaddr2"
MANY = 4000


def enter_network(lab: Lab, host: str) -> None:
    """Moves the calling thread, and the threads that it starts later, into the network of a host."""
    with open(f"/run/netns/{lab.name}-{host}") as namespace:
        assert ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0, f"cannot enter the network of {host}"


def serve(lab: Lab, node: str) -> None:
    """Greets each connection with the name of the node, and keeps it open."""
    def accept(listener: socket.socket) -> None:
        accepted = []
        while True:
            with contextlib.suppress(OSError):
                accepted.append(listener.accept()[0])
                accepted[-1].sendall(node.encode())

    enter_network(lab, node)
    for listener in (socket.create_server(("", IPV4_PORT)),
                     socket.create_server(("", DUAL_STACK_PORT), family=socket.AF_INET6, dualstack_ipv6=True)):
        threading.Thread(target=accept, args=(listener,), daemon=True).start()


def connect(endpoint: tuple[str, int], node: str = "nodo1") -> socket.socket:
    connection = socket.create_connection(endpoint, 10)
    assert (greeting := connection.recv(16).decode()) == node, f"{greeting} has answered on {endpoint} instead of {node}"
    return connection


def is_reset(connection: socket.socket) -> bool:
    connection.setblocking(False)
    try:
        connection.recv(1)
    except ConnectionResetError:
        return True
    except BlockingIOError:
        pass
    return False


def change(lab: Lab, command: str) -> None:
    lab.sh("nodo1", "sh", "-ec", f"{command}; crm_resource --wait")


def restart_keeps_connections(lab: Lab) -> None:
    connections = [connect(endpoint) for endpoint in ENDPOINTS.values()]
    commands = {"a changed parameter": "pcs resource update v4 arp_count=4", "a restart command": "pcs resource restart site"}
    for cause, command in commands.items():
        last_start = "cibadmin --query --xpath \"//lrm_rsc_op[@operation_key='program_start_0']\""
        before = lab.sh("nodo1", "sh", "-c", last_start)
        change(lab, command)
        expect(lab.sh("nodo1", "sh", "-c", last_start) != before, f"{cause} restarts the addresses")
        for connection in connections:
            connection.sendall(b"x")
        time.sleep(0.2)
        expect(not any(map(is_reset, connections)), "their connections stay open")


def move_resets_connections(lab: Lab) -> None:
    def reconnect(connection: socket.socket, endpoint: tuple[str, int]) -> None:
        connection.settimeout(60)
        with contextlib.suppress(ConnectionResetError):
            connection.recv(1)
        connect(endpoint, "nodo2").close()

    connections = {kind: [connect(endpoint) for _ in range(MANY // len(ENDPOINTS))] for kind, endpoint in ENDPOINTS.items()}
    unrelated = connect((NODE_ADDRESS, IPV4_PORT))
    eager = list(ENDPOINTS.values()) * 5
    with ThreadPoolExecutor(len(eager)) as threads:
        clients = [threads.submit(reconnect, connect(endpoint), endpoint) for endpoint in eager]
        change(lab, "crm_resource --resource site --move --node nodo2.example.com")
        errors = [(endpoint, error) for endpoint, client in zip(eager, clients) if (error := client.exception())]
    expect(not errors, f"clients that reconnect at once reach the new node {errors}")
    for kind, some in connections.items():
        count = sum(map(is_reset, some))
        expect(count == len(some), f"{kind}: the move has reset {count} of {len(some)} connections")
    expect(not is_reset(unrelated), "a connection to the node's own address stays open")
    for port in (IPV4_PORT, DUAL_STACK_PORT):
        connect((NODE_ADDRESS, port)).close()
    change(lab, "crm_resource --resource site --move --node nodo1.example.com")
    for endpoint in ENDPOINTS.values():
        connect(endpoint).close()


def manual_agent(lab: Lab) -> Callable[..., tuple[int, str]]:
    """Returns a function that runs an action on nodo1, for an address outside the cluster that is marked as moving."""
    def call(action: str, *wrapper: str) -> tuple[int, str]:
        done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "env", "HA_RSCTMP=/run/manual", f"OCF_RESKEY_ip={MANUAL_VIP}",
                   "OCF_RESKEY_CRM_meta_relevo_moving=true", *wrapper, AGENT, action, check=False)
        return done.returncode, done.stderr
    return call


def copy_on_loopback_keeps_connections(lab: Lab) -> None:
    agent = manual_agent(lab)
    assert agent("start")[0] == 0
    lab.sh("nodo1", "ip", "address", "add", f"{MANUAL_VIP}/32", "dev", "lo")
    connection = connect((MANUAL_VIP, IPV4_PORT))
    expect(agent("stop")[0] == 0 and not is_reset(connection), "a stop resets nothing if a copy of the address stays on lo")
    connect((MANUAL_VIP, IPV4_PORT)).close()
    lab.sh("nodo1", "ip", "address", "del", f"{MANUAL_VIP}/32", "dev", "lo")


def stop_survives_faults(lab: Lab) -> None:
    agent = manual_agent(lab)
    # Each new thread begins with set_robust_list(), so a delay there stalls the thread that resets the connections.
    for fault, injection in {"stalls": "set_robust_list:delay_enter=2000000", "cannot begin": "clone,clone3:error=EAGAIN"}.items():
        assert agent("start")[0] == 0
        connection = connect((MANUAL_VIP, IPV4_PORT))
        code, trace = agent("stop", "strace", "-f", "-e", f"inject={injection}")
        expect(code == 0 and not lab.owners(MANUAL_VIP) and not is_reset(connection), f"if the reset {fault}, the stop does not wait for it")

    requests = [line for line in trace.splitlines() if line.startswith("sendto(")]
    # strace names the message type only if it knows the protocol of the socket.
    removal = next(number for number, line in enumerate(requests, 1) if re.search("type=(RTM_DELADDR|0x15 )", line))
    assert agent("start")[0] == 0
    code, _ = agent("stop", "strace", "-e", f"inject=sendto:error=EIO:when={removal}")
    expect(code == 1 and lab.owners(MANUAL_VIP) == ["nodo1"], "a stop fails if the address cannot be removed")
    code, reason = agent("monitor")
    expect(code == 1 and "receives no packets" in reason, "the next monitor reports that the address does not work")
    expect(agent("start")[0] == 0 and agent("monitor")[0] == 0, "a start repairs it")
    connection = connect((MANUAL_VIP, IPV4_PORT))
    expect(agent("stop")[0] == 0 and is_reset(connection), "the next stop resets its new connection")
    expect(MANUAL_VIP not in lab.sh("nodo1", "ip", "route", "show", "table", "all"), "no route of the address is left")


def test() -> None:
    resource.setrlimit(resource.RLIMIT_NOFILE, (3 * MANY, max(3 * MANY, resource.getrlimit(resource.RLIMIT_NOFILE)[1])))
    with Lab(nodes=2) as lab:
        for node in lab.nodes():
            with ThreadPoolExecutor(1) as thread:
                thread.submit(serve, lab, node).result()
        run("ip", "-n", f"{lab.name}-client", "address", "add", "fd00::1/64", "dev", "eth0", "nodad")
        for name, parameters in RESOURCES.items():
            lab.sh("nodo1", *f"pcs resource create {name} ocf:heartbeat:IPaddr2 {parameters} --group site".split())
        change(lab, "crm_resource --resource site --move --node nodo1.example.com || true")
        wait_until("nodo1 has the addresses", lambda: lab.owners(PROGRAM_VIP) == ["nodo1"])
        with ThreadPoolExecutor(1, initializer=enter_network, initargs=(lab, "client")) as client:
            for part in (restart_keeps_connections, move_resets_connections, copy_on_loopback_keeps_connections):
                client.submit(part, lab).result()
            if shutil.which("strace"):
                client.submit(stop_survives_faults, lab).result()
            else:
                skip_part("the program strace is missing (make deps-optional)")


if __name__ == "__main__":
    main(test)
