"""An administrator sets again what a running command has set for its own use. The command must then leave that setting alone."""
from collections.abc import Iterator
from contextlib import contextmanager

from labkit import VIP, Lab, expect, main, wait_until
from skips import need_program
from systemd_lab import shell, wait_idle, write_file

# The stop of this unit waits while the file /run/UNIT.hold exists.
UNIT = """[Service]
ExecStart=/bin/sleep infinity
ExecStop=/bin/sh -c 'while [ -e /run/%N.hold ]; do sleep 0.1; done'
[Install]
WantedBy=multi-user.target
"""


def on_node(lab: Lab, command: str) -> str:
    return str(shell(lab, "nodo1", command))


def cib_has(lab: Lab, xpath: str) -> bool:
    return on_node(lab, f"cibadmin -Q --xpath \"{xpath}\" >/dev/null 2>&1 && echo yes; true") == "yes"


def stop_of(resource: str) -> str:
    return f"//*[@id='{resource}']/meta_attributes/nvpair[@name='target-role'][@value='Stopped']"


@contextmanager
def running(lab: Lab, command: str, setting: str, unit: str = "none") -> Iterator[None]:
    """Runs the body after the command has made its setting, while the unit cannot stop on nodo1."""
    wait_idle(lab, "nodo1")
    on_node(lab, f"touch /run/{unit}.hold; rm -f /run/ended; setsid sh -c '{command}; touch /run/ended' >/run/command.log 2>&1 </dev/null &")
    wait_until(f"'{command}' has made its setting", lambda: shell(lab, "nodo2", f"cibadmin -Q --xpath \"{setting}\" 2>/dev/null", check=False), 60, 0.05)
    yield
    on_node(lab, f"rm /run/{unit}.hold")
    wait_until(f"'{command}' has ended", lambda: on_node(lab, "ls /run/ended 2>/dev/null || true"), 120)
    wait_idle(lab, "nodo1")


def rolling_restart(lab: Lab) -> None:
    with running(lab, "relevo service restart proxy", stop_of("proxy-check"), "proxy"):
        on_node(lab, "relevo resource disable proxy-check")
    expect(cib_has(lab, stop_of("proxy-check")), "a rolling restart keeps a health check disabled")
    on_node(lab, "relevo service start proxy")

    with running(lab, "relevo service restart proxy", stop_of("proxy-check"), "proxy"):
        on_node(lab, "setsid relevo service stop proxy >/dev/null 2>&1 </dev/null &")
        wait_until("the service is disabled", lambda: cib_has(lab, stop_of("proxy")))
    expect(lab.owners() == ["nodo1"] and on_node(lab, "systemctl is-active app") == "active",
           "a stop during a rolling restart leaves the other service on the address running")
    expect(not cib_has(lab, "//cluster_property_set[@id='relevo-apply-temporary']"), "the cluster has nothing left to revert")
    on_node(lab, "relevo service start proxy")


def restart_on_one_node(lab: Lab) -> None:
    on_node(lab, "relevo resource create agent systemd:agent clone --wait")
    ban = "//rsc_location[starts-with(@id,'cli-ban-agent')]"
    with running(lab, "relevo resource restart agent-clone nodo1.example.com", ban, "agent"):
        on_node(lab, "relevo resource ban agent-clone nodo1.example.com")
    expect(cib_has(lab, ban) and "was kept" in on_node(lab, "cat /run/command.log"), "a restart keeps the administrator's ban, and says so")
    on_node(lab, "relevo resource clear agent-clone; relevo resource delete agent-clone")


def failed_apply(lab: Lab) -> None:
    on_node(lab, "relevo export > /run/without.yaml; relevo resource create agent systemd:agent --disabled;"
                 "relevo constraint location agent prefers nodo1.example.com; relevo resource enable agent --wait")
    with running(lab, "relevo apply /run/without.yaml --prune --yes", stop_of("agent"), "agent"):
        on_node(lab, "relevo resource disable agent; relevo resource meta app x=1")
    expect(cib_has(lab, stop_of("agent")), "a failed apply keeps a resource disabled")


def renewal(lab: Lab) -> None:
    maintenance = "//nvpair[@name='maintenance-mode'][@value='true']"
    with running(lab, "relevo cluster renew", maintenance):
        wait_until("nodo2 has enabled maintenance mode",
                   lambda: shell(lab, "nodo2", "relevo property set maintenance-mode=true && echo yes", check=False) == "yes", 30, 0.1)
    expect("stays enabled" in on_node(lab, "cat /run/command.log") and cib_has(lab, maintenance), "a renewal keeps the administrator's maintenance mode")


def test() -> None:
    need_program("/lib/systemd/systemd", "systemd")
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            for unit in ("app", "proxy", "agent"):
                write_file(lab, node, f"/etc/systemd/system/{unit}.service", UNIT)
        shell(lab, "nodo2", on_node(lab, f"relevo vip add {VIP} | grep '^relevo vip join'"))
        wait_idle(lab, "nodo1")
        on_node(lab, f"relevo service add app --vip {VIP}; relevo service add proxy --vip {VIP} --everywhere --tcp 2224")
        rolling_restart(lab)
        restart_on_one_node(lab)
        failed_apply(lab)
        renewal(lab)


if __name__ == "__main__":
    main(test)
