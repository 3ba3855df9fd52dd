"""`relevo service move`, `restart`, `stop`, `start` and `logs` on two hosts with systemd."""
from labkit import RELEVO, VIP, Lab, expect, main, run
from skips import need_program
from systemd_lab import shell, unit_property, wait_idle, write_file

SECOND, PROXY_ADDRESS = "172.31.0.120", "172.31.0.121"
UNIT = """[Service]
ExecStartPre=/bin/test ! -e /run/%N.broken
ExecStart=/bin/sh -c 'printf "%N is \\\\033[1mready\\\\n"; exec sleep infinity'
"""


def service(lab: Lab, arguments: str, *expected: str, fails: bool = False) -> str:
    done = run(RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "sh", "-c", f"relevo service {arguments}", check=False, timeout=200)
    output = str(done.stdout + done.stderr)
    print(f"$ relevo service {arguments}\n{output}", end="")
    assert (done.returncode != 0) == fails and all(text in output for text in expected), f"exit code {done.returncode}, expected {expected}"
    return output


def processes(lab: Lab, unit: str) -> dict[str, str]:
    """Returns the main process of the unit on each node that runs it."""
    return {node: pid for node in lab.nodes() if (pid := unit_property(lab, node, unit, "MainPID")) != "0"}


def configuration(lab: Lab) -> str:
    return shell(lab, "nodo1", "cibadmin -Q -o resources; cibadmin -Q -o constraints")


def runs_only_on(lab: Lab, node: str) -> bool:
    return (all(list(processes(lab, unit)) == [node] for unit in ("app", "worker", "mail"))
            and lab.owners(VIP) == lab.owners(SECOND) == [node])


def check_moves(lab: Lab) -> None:
    for action in ("move", "restart", "stop", "start"):
        service(lab, f"{action} app --plan", "Nothing was changed")
    service(lab, "move app nodo1", "nodo1")
    service(lab, "move app nodo7", "does not exist", fails=True)
    expect(runs_only_on(lab, "nodo1"), "previews, a refusal and a move to the current node change nothing")
    service(lab, "move app", "also interrupts these resources: mail")
    expect(runs_only_on(lab, "nodo2"), "a move takes all units, all addresses and the service that shares one")
    shell(lab, "nodo1", "relevo resource ban mail-service nodo1")
    service(lab, "move app nodo1", "mail", fails=True)
    expect(runs_only_on(lab, "nodo2"), "a move that the other service cannot follow is refused")
    shell(lab, "nodo1", "relevo resource clear mail-service")
    service(lab, "move mail nodo1")
    expect(runs_only_on(lab, "nodo1"), "a service can move an address that is in another group")


def check_restart_and_stop(lab: Lab) -> None:
    before = {unit: processes(lab, unit) for unit in ("app", "worker", "mail")}
    service(lab, "restart app")
    expect(runs_only_on(lab, "nodo1") and [unit for unit in before if processes(lab, unit) == before[unit]] == ["mail"],
           "a restart replaces the processes of this service only")
    for _ in range(2):
        service(lab, "stop app", "relevo service start app")
    expect(not processes(lab, "app") and not processes(lab, "worker") and processes(lab, "mail") == before["mail"], "a stop affects this service only")
    service(lab, "restart app", "relevo service start app", fails=True)
    shell(lab, "nodo1", "relevo property set maintenance-mode=true")
    service(lab, "start app", "manage", fails=True)
    shell(lab, "nodo1", "relevo property set maintenance-mode=false")
    service(lab, "start app")
    expect(runs_only_on(lab, "nodo1") and processes(lab, "mail") == before["mail"], "a start brings all units back")
    shell(lab, "nodo1", "relevo resource disable mail-service --wait")
    service(lab, "start mail")
    expect(runs_only_on(lab, "nodo1"), "a start also enables a disabled group")


def check_everywhere(lab: Lab) -> None:
    before = processes(lab, "proxy")
    [standby] = lab.owners(PROXY_ADDRESS)
    service(lab, "move proxy")
    [holder] = lab.owners(PROXY_ADDRESS)
    expect(holder != standby and processes(lab, "proxy") == before, "only the address of a service that runs everywhere moves")
    shell(lab, standby, "touch /run/proxy.broken")
    for _ in range(2):
        service(lab, "restart proxy", standby, fails=True)
    expect(processes(lab, "proxy") == {holder: before[holder]}, "a restart that fails on the standby leaves the serving copy alone")
    service(lab, "stop proxy")
    expect(not processes(lab, "proxy") and not lab.owners(PROXY_ADDRESS), "a stop ends all copies")
    service(lab, "start proxy", "relevo resource cleanup proxy", fails=True)
    shell(lab, standby, "rm /run/proxy.broken; relevo resource cleanup proxy")
    service(lab, "start proxy")
    service(lab, "restart proxy")


def check_everywhere_on_shared_address(lab: Lab) -> None:
    before, app = processes(lab, "cache"), processes(lab, "app")
    expect("interrupts" not in service(lab, "restart cache"), "the restart announces no other interruption")
    after = processes(lab, "cache")
    expect(all(after[node] != before[node] for node in lab.nodes()), "a restart replaces every copy")
    service(lab, "stop cache", "no longer follows")
    expect(not processes(lab, "cache"), "a stop ends all copies")
    service(lab, "start cache")
    expect(len(processes(lab, "cache")) == 2 and processes(lab, "app") == app, "the service that shares the address was never interrupted")


def check_logs(lab: Lab) -> None:
    text = service(lab, "logs app --since 1d", "nodo1", "nodo2", "app is", "worker is")
    times = [line[:23] for line in text.splitlines()]
    expect(times == sorted(times) and "mail is" not in text and "\033" not in text, "the log is sorted, and has no other unit and no control character")
    expect(service(lab, "logs app -n 3").splitlines() == text.splitlines()[-3:], "--lines selects the latest entries")
    expect("nodo1" not in service(lab, "logs app --node nodo2 -n 5", "nodo2"), "--node selects one node")
    service(lab, "logs app --since '2999-01-01 10:00'", "no matching entries")
    for arguments, cause in (("app -n 0", "1 to 2000"), ("app --since soon", "not a valid time"), ("relevo-hostd", "not a service")):
        service(lab, f"logs {arguments}", cause, fails=True)
    shell(lab, "nodo2", "relevo cluster stop --force")
    service(lab, "logs app --node nodo2 -n 1", "nodo2")
    shell(lab, "nodo2", "systemctl stop relevo-hostd")
    service(lab, "logs app -n 1", " nodo1", "cannot read the journal of nodo2", fails=True)


def test() -> None:
    need_program("/lib/systemd/systemd", "systemd")
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            for unit in ("app", "worker", "mail", "proxy", "cache"):
                write_file(lab, node, f"/etc/systemd/system/{unit}.service", UNIT)
        shell(lab, "nodo2", shell(lab, "nodo1", f"relevo vip add {VIP} | grep '^relevo vip join'"))
        wait_idle(lab, "nodo1")
        service(lab, f"add app worker --vip {VIP} --vip {SECOND}")
        service(lab, f"add mail --vip {SECOND}")
        service(lab, f"add cache --vip {VIP} --everywhere --check 'command /bin/systemctl is-active cache'")
        service(lab, f"add proxy --vip {PROXY_ADDRESS} --everywhere")
        original = configuration(lab)
        for check in (check_moves, check_restart_and_stop, check_everywhere, check_everywhere_on_shared_address, check_logs):
            check(lab)
            expect(configuration(lab) == original, "no constraint and no target role remains")


if __name__ == "__main__":
    main(test)
