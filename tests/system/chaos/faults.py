"""What happens to a cluster in a round: each fault is one function, and it leaves the hosts on and the network whole.

A fault acts through `c` (chaos.Round): c.rng decides, c.wait(least, most) lets time pass, the other verbs are below. Marks
say what a cluster without fencing cannot prevent while the fault lasts:
  @splits   the network, or a host's time, is cut: two nodes without an arbiter both go on
  @doubles  a host that cannot act keeps what it had: a service may be on two hosts
"""
import signal

from service_crash import crash_service

FAULTS = []
MEMBERSHIP, MANAGER, SUPERVISOR = "relevo-membershipd", "relevo-resmgrd", "supervise"


def fault(function):
    FAULTS.append(function)
    return function


def splits(function):
    function.splits = True
    return function


def doubles(function):
    function.doubles = True
    return function


# ---- power

@fault
def a_host_loses_power(c):
    node = c.rng.choice(c.nodes)
    c.off(node)
    c.wait(0, c.rng.choice([0.1, 1, 5]))
    c.on(node)


@fault
def hosts_lose_power_one_after_the_other(c):
    for node in c.some(2):
        c.off(node)
        c.wait(0, 0.6)
    c.wait(0, 3)
    c.all_on()


@fault
def all_hosts_lose_power(c):
    c.together(c.off, c.nodes)
    c.wait(0, 1)
    if c.rng.random() < 0.5:
        c.together(c.on, c.nodes)
    c.all_on(most=3)


@fault
def hosts_take_turns(c):
    """Off A, change, off B, on A: the newest state must win, whoever is back first."""
    for _ in range(c.rng.randint(2, 5)):
        node = c.rng.choice(c.nodes)
        (c.on if node in c.dark else c.off)(node)
        c.wait(0, 2)
    c.all_on()


# ---- network

@fault
@splits
def the_network_breaks(c):
    for _ in range(c.rng.randint(1, 3)):
        c.lab("partition", c.sides())
        c.wait(0, c.rng.choice([0.5, 4]))
        if c.rng.random() < 0.5:
            c.lab("heal")
            c.wait(0, 1)
    c.lab("heal")


@fault
@splits
def a_path_carries_one_way(c):
    a, b = c.rng.sample(range(1, len(c.nodes) + 1), 2)
    c.lab("one-way", f"{a}:{b}")
    c.wait(0, c.rng.choice([1, 6]))
    c.lab("heal")


@fault
@splits
def packets_get_lost(c):
    for node in c.some():
        c.lab("loss", node, f"{c.rng.randint(10, 30)}%")
    c.wait(2, 8)
    c.lab("heal")


@splits
def a_carrier_is_lost(c):
    node = c.rng.choice(c.nodes)
    for _ in range(c.rng.randint(1, 3)):
        c.lab("link-down", node)
        c.wait(0, c.rng.choice([1.5, 4]))
        c.lab("link-up", node)
        c.wait(0, 1)


# ---- time and processes

@fault
@splits
@doubles
def hosts_stand_still(c):
    nodes = c.some(c.rng.choice([1, 1, 2]))
    for node in nodes:
        c.lab("pause", node)
    c.wait(0.2, c.rng.choice([1, 3, 10]))
    for node in nodes:
        c.lab("resume", node)


@fault
@splits
@doubles
def a_daemon_stands_still(c):
    node, program = c.rng.choice(c.nodes), c.rng.choice([MEMBERSHIP, MANAGER, SUPERVISOR])
    c.signal(node, program, signal.SIGSTOP)
    c.wait(0.2, c.rng.choice([1, 4, 10]))
    c.signal(node, program, signal.SIGCONT)


@fault
@doubles
def daemons_are_killed(c):
    for _ in range(c.rng.randint(1, 3)):
        node = c.rng.choice(c.nodes)
        for program in c.rng.choice([[MEMBERSHIP], [MANAGER], [MEMBERSHIP, MANAGER], [MANAGER, MEMBERSHIP]]):
            c.signal(node, program, signal.SIGKILL)
        c.wait(0, 2)


@fault
def a_daemon_is_killed_everywhere(c):
    program = c.rng.choice([MEMBERSHIP, MANAGER])
    for node in c.nodes:
        c.signal(node, program, signal.SIGKILL)


@fault
@doubles
def a_supervisor_is_killed(c):
    """Perhaps its stand-in and what they watched, too. `cluster start` takes the node over as it finds it, or is not needed."""
    node = c.rng.choice(c.nodes)
    for _ in range(c.rng.randint(1, 2)):
        c.signal(node, SUPERVISOR, signal.SIGKILL)
    c.wait(0, 1)
    for program in c.rng.choice([[], [MEMBERSHIP], [MANAGER]]):
        c.signal(node, program, signal.SIGKILL)
        c.wait(0, 2)
    c.run(node, "relevo", "cluster", "start", check=False)


# ---- administration

@fault
def standby_storm(c):
    def storm(node, rng):
        for _ in range(rng.randint(3, 8)):
            c.run(node, "pcs", "node", rng.choice(["standby", "unstandby"]), f"{rng.choice(c.nodes)}.example.com", check=False)
    c.each(storm)
    c.run(c.rng.choice(c.nodes), "pcs", "node", "unstandby", "--all")


@fault
def services_are_moved(c):
    def move(node, rng):
        for _ in range(rng.randint(1, 4)):
            c.run(node, "pcs", "resource", "move", rng.choice(c.services), f"{rng.choice(c.nodes)}.example.com", check=False)
    c.each(move)
    for service in c.services:
        c.run(c.rng.choice(c.nodes), "pcs", "resource", "clear", service)


@fault
def the_cluster_is_stopped_and_started(c):
    nodes = c.some()
    if c.rng.random() < 0.5:
        c.together(c.stop, nodes)
    else:
        for node in nodes:
            c.stop(node)
            c.wait(0, 1)
    c.wait(0, 1)
    c.together(c.start, c.rng.sample(nodes, len(nodes)))


@fault
def services_are_taken_away(c):
    """Under the cluster's hands: the kernel loses an address, a Dummy its file."""
    for _ in range(c.rng.randint(1, 3)):
        c.take_away(c.rng.choice(c.things))
        c.wait(0, 2)


@fault
def a_service_process_is_killed(c):
    crash_service(c.cluster, c.rng)


# ---- disks

@fault
def a_disk_is_full(c):
    node = c.rng.choice(c.nodes)
    with c.small_disk(node):
        c.run(node, "sh", "-c", "head -c 1000000 /dev/zero > /var/lib/relevo/filler", check=False)
        c.wait(1, 4)
        c.run(node, "rm", "-f", "/var/lib/relevo/filler")


@fault
def a_disk_is_read_only(c):
    node = c.rng.choice(c.nodes)
    with c.small_disk(node):
        c.run(node, "mount", "-o", "remount,ro", "/var/lib/relevo")
        c.wait(1, 4)
        c.run(node, "mount", "-o", "remount,rw", "/var/lib/relevo")


@fault
def a_disk_is_replaced(c):
    """The host comes back with nothing but its configuration file and key."""
    node = c.rng.choice(c.nodes)
    c.off(node)
    c.empty_disk(node)
    c.wait(0, 2)
    c.on(node)


# Those that may strike while another lasts: disks and administration need a host that answers.
CAN_MEET = FAULTS[:FAULTS.index(a_supervisor_is_killed)]
UNDER_SYSTEMD = [a_carrier_is_lost if one is a_supervisor_is_killed else one for one in FAULTS]
