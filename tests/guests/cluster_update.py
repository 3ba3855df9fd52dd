"""Runs `relevo cluster update` with real reboots on two guests, while a client requests a page from nginx."""
import contextlib
import itertools
import shlex
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from guest import Guest
from image import TRIAL_STARTS, Image, need_guest_tools
from labkit import BIN, expect, main, run, wait_until
from skips import need_program
from storage_cluster import LIMIT, Cluster, Status, two_guests, wait_until_idle
from storage_stacks import create_cluster

ADDRESS = "192.0.2.100"
LONGEST_SWITCHOVER = 90  # seconds, on an emulated processor
BROKEN_FILE = "/etc/nginx/conf.d/broken.conf"
Answers = list[tuple[float, str]]


@contextlib.contextmanager
def client(cluster: Cluster) -> Iterator[Answers]:
    """Records the time of each request and the node that answered it. The name is empty if the request failed."""
    answers: Answers = []
    stopping = threading.Event()

    def request() -> None:
        done = run("ip", "netns", "exec", f"{cluster.lab.name}-client", "curl", "--silent", "--fail", "--noproxy", "*", "--max-time", "10",
                   f"http://{ADDRESS}/", check=False)
        answers.append((time.monotonic(), done.stdout.strip() if done.returncode == 0 else ""))

    def repeat() -> None:
        while not stopping.wait(0.5):
            request()

    request()
    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        yield answers
    finally:
        stopping.set()
        thread.join()
    request()


def start_update(guest: Guest, command: str) -> None:
    """Disconnects from the update as soon as it has started."""
    output = guest.run(f""": > /run/output; relevo cluster update --run {shlex.quote(command)} >> /run/output 2>&1 &
        until grep -q 'update continues' /run/output || ! kill -0 $!; do sleep 1; done; cat /run/output; kill -KILL $!""", LIMIT).stdout
    assert "update continues" in output, output


def wait_for_end(observer: Guest) -> str:
    def final_progress() -> str:
        with contextlib.suppress(AssertionError):  # the observer reboots too
            output: str = observer.run("relevo cluster update --status").stdout
            if "is complete" in output or "has stopped" in output:
                return output
        return ""

    progress = str(wait_until("the update ends", final_progress, 6 * LIMIT, 15))
    print(progress, flush=True)
    return progress


def update_with_reboots(cluster: Cluster, active: Guest, passive: Guest) -> None:
    for guest in cluster.guests:
        guest.events.clear()
    with client(cluster) as answers:
        start_update(active, "echo updated >> /var/lib/updates; touch /run/reboot-required")
        expect("is complete" in wait_for_end(passive), "the update survives the reboot of its own node")
    served = [answer for answer in answers if answer[1]]
    expect([name for name, _ in itertools.groupby(name for _, name in served)] == [active.name, passive.name], "the service moves once")
    outages = sum(not name for name, _ in itertools.groupby(name for _, name in answers))
    gap = max(later[0] - earlier[0] for earlier, later in itertools.pairwise(served))
    expect(outages <= 1 and answers[-1][1] and gap < LONGEST_SWITCHOVER, f"only that move interrupts the client ({gap:.1f} s)")
    status = Status(passive)
    for guest in cluster.guests:
        expect("RESET" in guest.events and guest.sh("cat /var/lib/updates").split() == ["updated"], f"{guest.name} ran the command once and rebooted")
        expect(status.node_is(guest, online="true", standby="false"), f"{guest.name} is back in service")
    expect(not cluster.switch.fenced and not status.failures(), "no node was fenced, and no operation failed")


def update_that_breaks_nginx(cluster: Cluster, active: Guest, passive: Guest) -> None:
    with client(cluster) as answers:
        start_update(active, f"echo 'no_such_directive;' > {BROKEN_FILE}; touch /run/reboot-required")
        error = wait_for_end(active).partition("has stopped")[2]
    expect("nginx" in error and passive.name in error, "the update stops, and names the service and the first node")
    expect("did not pass" in error, "the trial start has found the defect")
    expect({name for _, name in answers} == {active.name}, f"{active.name} answered all {len(answers)} requests")
    expect(Status(active).node_is(passive, online="true", standby="true"), f"{passive.name} stays in standby")
    expect(active.run(f"test -e {BROKEN_FILE}").returncode != 0 and not cluster.switch.fenced, f"{active.name} is unchanged, and no node was fenced")
    active.sh(f"relevo cluster update --resume --reboot never --run 'rm -f {BROKEN_FILE}'", 3 * LIMIT)


def test() -> None:
    need_guest_tools()
    need_program("curl", "curl")
    with two_guests(Image(Path(BIN).resolve().parent, TRIAL_STARTS)) as cluster:
        create_cluster(cluster, None)
        first, second = cluster.guests
        for guest in cluster.guests:
            guest.write_file("/var/www/html/index.html", guest.name)
            guest.sh("systemctl disable --now nginx")
        first.sh(f"relevo service add nginx --vip {ADDRESS} --start-timeout 300s --stop-timeout 300s", 2 * LIMIT)
        first.sh(f"relevo service move nginx {first.name}", LIMIT)
        first.sh("relevo cluster disable")  # this node must rejoin nevertheless
        wait_until_idle(first)
        update_with_reboots(cluster, first, second)
        update_that_breaks_nginx(cluster, second, first)


if __name__ == "__main__":
    main(test)
