"""`resource disable --safe` and `move --strict` refuse a change only if the resource may write an attribute that another one reads."""
from labkit import Lab, expect, main
from skips import need_program

AGENT = """#!/bin/sh
case $1 in
  meta-data) echo '<resource-agent name="test"><parameters/><actions/></resource-agent>';;
  start) touch /run/$OCF_RESOURCE_INSTANCE; {start};;
  stop) rm -f /run/$OCF_RESOURCE_INSTANCE; {stop};;
  monitor) [ -e /run/$OCF_RESOURCE_INSTANCE ] || exit 7;;
esac
"""
AGENTS = "/usr/lib/ocf/resource.d/test"
UNIT = "[Service]\nExecStart=/bin/sleep infinity\n"
FILES = {
    f"{AGENTS}/quiet": AGENT.format(start="true", stop="true"),
    f"{AGENTS}/drains": AGENT.format(start="true", stop="attrd_updater -n drain -U 1"),
    f"{AGENTS}/publishes": AGENT.format(start="attrd_updater -n $OCF_RESOURCE_INSTANCE.up -U 1", stop="attrd_updater -n $OCF_RESOURCE_INSTANCE.up -D"),
    "/usr/local/bin/drain-node": "#!/bin/sh\nattrd_updater -n drain -U 1\n",
    "/etc/systemd/system/quiet-unit.service": UNIT,
    "/etc/systemd/system/draining-unit.service": UNIT + "ExecStopPost=-/usr/local/bin/drain-node\n",
}
SETUP = """
relevo resource create quiet ocf:test:quiet; relevo resource create drains ocf:test:drains; relevo resource create publishes ocf:test:publishes
relevo resource create quiet-unit systemd:quiet-unit; relevo resource create draining-unit systemd:draining-unit
relevo resource create other ocf:heartbeat:Dummy
relevo constraint location other rule score=-INFINITY defined drain or defined busy
relevo constraint location other rule score=10 defined publishes.up
crm_resource --wait
"""


def test() -> None:
    need_program("systemctl", "systemd")
    with Lab(2, systemd=True) as lab:
        def succeeds(line: str) -> bool:
            return str(lab.sh("nodo1", "sh", "-c", f"crm_resource --wait; {line} >&2; echo $?")).strip() == "0"

        for node in lab.nodes():
            lab.sh(node, "sh", "-ec", "mount -t tmpfs tmpfs /usr/lib/ocf; mount -t tmpfs tmpfs /usr/local/bin")
            for path, text in FILES.items():
                lab.sh(node, "sh", "-ec", 'mkdir -p "${1%/*}"; printf %s "$2" > "$1"; case $2 in "#!"*) chmod 755 "$1"; esac', "sh", path, text)
            lab.sh(node, "systemctl", "daemon-reload")
        lab.sh("nodo1", "sh", "-ec", SETUP)
        for resource in ("drains", "publishes", "draining-unit"):
            expect(not succeeds(f"relevo resource disable {resource} --safe"), f"disabling {resource} is refused")
            expect(not succeeds(f"relevo resource move {resource} --strict"), f"moving {resource} is refused")
        for resource in ("quiet", "quiet-unit"):
            expect(succeeds(f"relevo resource move {resource} --strict"), f"{resource} can be moved")
        lab.sh("nodo2", "attrd_updater", "-n", "busy", "-U", "1")
        for resource in ("quiet", "quiet-unit"):
            expect(succeeds(f"relevo resource disable {resource} --safe"), f"{resource} can be disabled, although an administrator has set an attribute")


main(test)
