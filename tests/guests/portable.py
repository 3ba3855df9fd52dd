"""A guest with the portable packages joins two x86-64 lab hosts, takes over an address, reboots, and takes it over again.

usage: portable.py arm64|selinux

`arm64` emulates that processor. `selinux` enforces Debian's policy, and expects no denial for Relevo. Run `make dist` first.
The arm64 guest also runs one suite of unit tests, which tests/platforms/arm64_unit_tests builds.
"""
import json
import re
import sys
import tempfile
from pathlib import Path

from arm64_image import Arm64Image
from guest import Guest, Identity
from image import SOURCE, Contents, Image, need_guest_tools
from labkit import BIN, VIP, Lab, expect, main, wait_until
from skips import need_program

LIMIT = 240
UNIT = "[Service]\nExecStart=/bin/sleep infinity\n"
NODES = [f"nodo{number}.example.com" for number in (1, 2, 3)]
# The policy of RHEL is not available, so its module is only compiled against Debian's policy, with its types added.
FEDORA_TYPES = " ".join(f"(type cluster_{name}t) (roletype object_r cluster_{name}t)" for name in ("", "exec_", "conf_", "var_lib_", "var_log_", "var_run_"))
SELINUX = Contents("guests/selinux", "softdog", "selinux-policy-default selinux-utils policycoreutils", f"""
    echo '{FEDORA_TYPES}' > /tmp/types.cil
    semodule --priority=300 --install=/tmp/types.cil --install=/usr/lib/relevo/host/selinux/fedora/relevo.cil
    semodule --priority=300 --remove=types --remove=relevo
    sed -i 's/^SELINUX=.*/SELINUX=enforcing/' /etc/selinux/config
    setfiles -e /proc -e /sys -e /dev -e /srv/files -m /etc/selinux/default/contexts/files/file_contexts /""", "security=selinux audit=1")


def addresses(guest: Guest) -> str:
    # SELinux does not let `ip` write to the file of the command channel.
    return guest.sh("ip -o address | cat")


def denials(guest: Guest) -> list[str]:
    lines = guest.sh("journalctl --quiet --output=cat _TRANSPORT=audit _TRANSPORT=kernel | cat").splitlines()
    assert any("audit" in line for line in lines), "the journal has no audit records"
    return [line for line in lines if re.search("avc: +denied|SELINUX_ERR", line) and re.search("relevo|corosync_|pacemaker_", line)]


def check_selinux(guest: Guest) -> None:
    expect(guest.sh("getenforce").strip() == "Enforcing", "SELinux is enforcing")
    domains = set(re.findall(r":(\w+_t):", guest.sh("ps -o label= -C relevo-membershipd,relevo-resmgrd,relevo-hostd,IPaddr2")))
    expect(domains == {"pacemaker_t"}, f"the daemons run in the cluster domain: {domains}")
    found = denials(guest)
    expect(not found, "SELinux has denied nothing to Relevo" + "".join(f"\n{line}" for line in found))


def take_over(lab: Lab, guest: Guest) -> None:
    """Moves the address to the first node, and powers that node off."""
    def status() -> str:
        return str(lab.sh("nodo2", "corosync-quorumtool", "-s", check=False) + lab.sh("nodo2", "crm_mon", "-1", check=False))

    wait_until("all nodes are online", lambda: re.search(r"Online: \[ \S+ \S+ \S+ \]", status()), LIMIT, 1)
    lab.wait_owner("nodo1", LIMIT)
    lab.lab("power-off", "nodo1")
    wait_until("the guest has the address", lambda: f" {VIP}/" in addresses(guest), LIMIT, 1)
    expect("1 received" in lab.sh("client", "ping", "-c", "1", "-w", "30", VIP), "a client reaches the address on the guest")
    wait_until("the lease guard runs", lambda: re.search(rf"{VIP}/.*valid_lft ([4-9]|\d\d)sec", addresses(guest)), LIMIT, 1)


def check_service(lab: Lab, guest: Guest) -> None:
    """Adds a service while the guest is a standby. It must get the start guard."""
    for node in ("nodo1", "nodo2"):
        lab.sh(node, "sh", "-c", f"printf '{UNIT}' > /etc/systemd/system/app.service")
    guest.write_file("/etc/systemd/system/app.service", UNIT)
    said = lab.sh("nodo2", "sh", "-c", f"relevo service add app --vip {VIP} 2>&1", timeout=600)
    expect("app unchecked" in said and "SELinux is enforcing" in said, "the trial reports that it cannot check the guest")
    guest.sh("systemctl start app; ! systemctl is-active app")


def check_doctor(lab: Lab, guest: Guest) -> None:
    def grade() -> str:
        findings = json.loads(lab.sh("nodo2", "relevo", "doctor", "--json", "--only", "hosts.selinux", check=False))["findings"]
        return " ".join(f"{finding['status']} {finding['evidence']}" for finding in findings)

    wait_until("the doctor finds no denial", lambda: grade().startswith("PASS"), LIMIT, 1)
    guest.sh("""cp /usr/bin/touch /usr/sbin/probe; chcon -t corosync_exec_t /usr/sbin/probe;
        ! systemd-run --wait /usr/sbin/probe /usr/planted""")
    wait_until("the doctor reports a planted denial", lambda: re.match(r"WARN .*probe \(corosync_t\)", grade()), LIMIT, 1)
    expect(denials(guest), "this test finds the planted denial too")


def run_process_tests(guest: Guest) -> None:
    """QEMU's user mode cannot report a failed start of a program, so this suite needs a whole system."""
    said = guest.sh("install /dev/vdb /root/unit_io; /root/unit_io", 600)
    expect("All tests passed" in said and "skipped" not in said, f"the suite unit_io passes: {said.splitlines()[-2:]}")


def test() -> None:
    is_arm64 = sys.argv[1] == "arm64"
    need_guest_tools()
    build, packages = Path(BIN).parent, SOURCE / "build/dist"
    if is_arm64:
        need_program("qemu-system-aarch64", "qemu-system-arm")
    image = Arm64Image(build, Contents("guests/arm64", "softdog"), packages) if is_arm64 else Image(build, SELINUX, packages)
    suite = f"-drive if=none,id=suite,file={SOURCE}/build/portable-arm64/suites/unit_io,format=raw,readonly=on -device virtio-blk-pci,drive=suite"
    with (Lab(nodes=3, bare=True, systemd=not is_arm64) as lab, tempfile.TemporaryDirectory() as work,
          Guest(image, lab, Identity(3, NODES[2], ["172.31.0.13/16"]), Path(work), suite.split() if is_arm64 else []) as guest):
        # The guest takes the name and the address of the third lab host.
        lab.lab("power-off", "nodo3")
        for node in ("nodo1", "nodo2"):
            lab.sh(node, "sh", "-c", "echo hacluster:secret | chpasswd")
        guest.wait_for_boot()
        if is_arm64:
            expect(guest.sh("uname -m; dpkg --install --force-depends /srv/packages/*.deb").startswith("aarch64"), "an arm64 guest installs the packages")
            run_process_tests(guest)
        guest.write_file("/etc/hosts", lab.sh("nodo1", "cat", "/etc/hosts"))
        guest.sh("echo hacluster:secret | chpasswd; systemctl enable --now relevo-hostd")
        # The emulated processor is too slow for the default timers.
        lab.sh("nodo2", "sh", "-ec", f"""relevo host auth -u hacluster -p secret {' '.join(NODES)}
            relevo cluster setup test {' '.join(NODES)} totem token=5000 --start --enable --wait=120
            relevo property set stonith-enabled=false
            relevo resource create vip ocf:heartbeat:IPaddr2 ip={VIP} meta resource-stickiness=0
            relevo constraint location vip prefers {NODES[0]}=100 {NODES[2]}=50""", timeout=LIMIT)
        take_over(lab, guest)
        guest.sh("relevo resource create from-guest ocf:pacemaker:Dummy; crm_resource --wait")
        query = "cibadmin --query --scope configuration"
        expect(guest.sh(query) == lab.sh("nodo2", *query.split()), "a change from the guest gives both nodes the same configuration")
        if not is_arm64:
            check_selinux(guest)
        lab.lab("power-on", "nodo1")
        lab.wait_owner("nodo1", LIMIT)
        if not is_arm64:
            check_service(lab, guest)
        guest.sh("systemd-run --on-active=1 systemctl reboot")
        wait_until("the guest reboots", lambda: "RESET" in guest.events, LIMIT)
        guest.wait_for_boot()
        take_over(lab, guest)
        if not is_arm64:
            wait_until("the service runs on the guest", lambda: guest.run("systemctl is-active app").returncode == 0, LIMIT, 1)
            check_selinux(guest)
            lab.lab("power-on", "nodo1")
            check_doctor(lab, guest)


if __name__ == "__main__":
    main(test)
