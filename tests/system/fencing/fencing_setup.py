"""`relevo fencing setup` on bare hosts, with Debian's fence agents and simulated devices.

usage: scenarios.py ipmi|redfish|libvirt|proxmox|vmware|disk|arbiter|watchdog|node_changes
"""
import contextlib
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from doctor_findings import problems_in
from dialogs import answering, on_terminal
from fence_devices import CLIENT_ADDRESS, ManagementBoards, missing_programs
from hypervisors import PASSWORD, READ_ONLY_USER, Hypervisor, Machine
from labkit import RELEVO, VIP, Lab, Ownership, expect, main, need_disks, run, wait_until
from skips import skip

PASSWORD_FILE = "/etc/device-password"
SHARED_DISK = "/dev/disk/by-id/wwn-0x5000"


def need(*programs: str) -> None:
    if missing := missing_programs(*programs):
        skip(f"these programs are missing: {', '.join(missing)}")


@contextlib.contextmanager
def quick_start(nodes: int = 2, watchdog: int = 0, disks: int = 0, password: str = PASSWORD) -> Iterator[Lab]:
    """Returns hosts that share an address, as after the README's quick start."""
    with Lab(nodes=nodes, bare=True, watchdog=watchdog, disks=disks) as lab:
        lab.sh("nodo1", "relevo", "vip", "add", VIP)
        for node in lab.nodes()[1:]:
            lab.sh(node, *lab.sh("nodo1", "relevo", "vip", "invite").splitlines()[-1].split())
        lab.sh("nodo1", "sh", "-c", f'printf "%s\\r\\n\\n" "$1" > {PASSWORD_FILE}', "-", password)
        yield lab


def fencing(lab: Lab, line: str, node: str = "nodo1") -> subprocess.CompletedProcess[str]:
    done: subprocess.CompletedProcess[str] = run(RELEVO, "lab", "exec", "--name", lab.name, node, "--", "relevo", "fencing",
                                                 *line.split(), check=False, timeout=400, input="")
    print(f"$ relevo fencing {line}\n{done.stdout}{done.stderr}")
    return done


def succeeds(lab: Lab, line: str, *texts: str, node: str = "nodo1") -> None:
    done = fencing(lab, line, node)
    expect(done.returncode == 0 and all(text in done.stdout + done.stderr for text in texts), f"it succeeds and says {texts}")


def configuration(lab: Lab) -> tuple[str, list[str]]:
    lines = lab.sh("nodo1", "cat", "/etc/corosync/corosync.conf").splitlines()
    return (lab.sh("nodo1", "relevo", "export"),
            sorted(line.strip() for line in lines if line.strip() and "config_version" not in line))


def changes_nothing(lab: Lab, line: str, *texts: str, code: int = 1) -> None:
    before = configuration(lab)
    done = fencing(lab, line)
    expect(done.returncode == code and all(text in done.stdout + done.stderr for text in texts), f"it exits with {code} and says {texts}")
    expect(configuration(lab) == before, "the configuration is as before")


def converse(lab: Lab, dialog: list[tuple[str, str]]) -> str:
    """Runs the setup on a terminal, answers each question, and returns the output."""
    return on_terminal([RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", "relevo", "fencing", "setup"], dialog)


def methods(lab: Lab) -> set[str]:
    return {node["method"] for node in json.loads(lab.sh("nodo1", "relevo", "fencing", "--json"))["nodes"]}


def check_result(lab: Lab, method: str, password: str = PASSWORD) -> None:
    expect(methods(lab) == {method}, f"every node is fenced by {method}")
    lab.sh("nodo1", "relevo", "status", "wait", "60")
    findings = problems_in(lab.sh("nodo1", "relevo", "doctor", "--json", check=False))
    # The lab's watchdog is a virtual one, and doctor takes an SBD disk as a sign of shared data.
    expect(findings == ({("WARN", "configuration.verify")} if method == "disk" else set()), "doctor finds nothing else")
    for node in lab.nodes():
        files = lab.sh(node, "grep", "-rlsF", password, "/var/lib/relevo", "/var/lib/relevo-hostd", "/var/log/relevo", check=False)
        expect(files == "", f"no file on {node} has the password in plain text {files}")


def survives(lab: Lab, fault: str, survivor: str) -> None:
    """Applies a fault to the node that holds the address."""
    holder = lab.wait_one_owner()
    lab.lab(fault, holder)
    wait_until(f"the address moves to {survivor} after {fault} of {holder}", lambda: lab.owners() == [survivor], 120)


def ipmi() -> None:
    need(*ManagementBoards.PROGRAMS)
    with quick_start(password=ManagementBoards.PASSWORD, watchdog=1, disks=1) as lab, ManagementBoards(lab) as boards:
        for node in lab.nodes():
            lab.sh(node, "touch", "/dev/ipmi0")
        changes_nothing(lab, "setup", "Every node has a BMC", "1. Power off a failed node through its BMC, with IPMI", "--user NAME")
        account = f"--user admin --password-file {PASSWORD_FILE} --option cipher=3"
        changes_nothing(lab, f"setup --address {boards.address('nodo1')} {account} --yes", "the same machine")
        line = f"setup --device ipmi --address nodo1={boards.address('nodo1')} --address nodo2={boards.address('nodo2')} {account}"
        changes_nothing(lab, line, "add --yes")
        changes_nothing(lab, f"{line} --plan", "together with its BMC", code=0)
        changes_nothing(lab, f"{line} --option lanplsu=1 --yes", "lanplsu")
        succeeds(lab, f"{line} --prefer nodo2 --yes", "nodo2.example.com continues")
        check_result(lab, "device", ManagementBoards.PASSWORD)
        changes_nothing(lab, f"{line} --prefer nodo2 --yes", "Fencing is enabled", code=0)
        changes_nothing(lab, f"{line} --user nodo2=other --yes", "Nothing was changed")

        lab.lab("partition", "1:2")
        wait_until("only nodo2 has the address", lambda: lab.owners() == ["nodo2"], 90)
        time.sleep(12)
        expect({node for _, node, _ in boards.switched} == {"nodo1"}, "in a split, only the other node is powered off")
        lab.lab("heal")
        boards.boot("nodo1")
        wait_until("nodo1 has rejoined", lambda: fencing(lab, "setup --plan").returncode == 0, 90, 2)

        succeeds(lab, "setup --disk /dev/lab-disk1 --yes", "with its watchdog as the fallback")
        check_result(lab, "device+disk", ManagementBoards.PASSWORD)
        with ThreadPoolExecutor(1) as thread:
            test = thread.submit(succeeds, lab, "test nodo2 --yes", "has rebooted and has rejoined")
            wait_until("the BMC powers nodo2 off", lambda: any(node == "nodo2" for _, node, _ in boards.switched), 90)
            boards.boot("nodo2")
            test.result()
        run("ip", "-n", f"{lab.name}-client", "address", "del", f"{boards.address('nodo1')}/16", "dev", "eth0")
        done = fencing(lab, "test nodo1 --yes", "nodo2")
        expect(done.returncode == 1 and "could not fence" in done.stderr and not any(lab.resets().values()),
               "the watchdog does not hide a dead BMC from the test")
        lab.sh("nodo1", "relevo", "vip", "take")
        lab.wait_owner("nodo1")
        survives(lab, "power-off", "nodo2")


def redfish() -> None:
    need("fence_redfish")
    with quick_start() as lab, Hypervisor(lab) as hypervisor:
        for address in ("172.31.0.51", "172.31.0.52"):
            run("ip", "-n", f"{lab.name}-client", "address", "add", f"{address}/16", "dev", "eth0")
        line = ("setup --device redfish --address nodo1=172.31.0.51 --address nodo2=172.31.0.52 --user admin "
                f"--password-file {PASSWORD_FILE} --insecure --yes")
        hypervisor.redfish_systems = 2
        changes_nothing(lab, line, "several systems", "/redfish/v1/Systems/2")
        hypervisor.redfish_systems = 1
        succeeds(lab, f"{line} --test", "nodo2.example.com was fenced, has rebooted")
        expect([one.power_offs for one in hypervisor.machines] == [0, 1, 0], "the test has powered off only nodo2")
        check_result(lab, "device")
        changes_nothing(lab, line, code=0)

        def doctor_reports_systems() -> bool:
            return "several systems" in lab.sh("nodo1", "relevo", "doctor", check=False)

        hypervisor.redfish_systems = 2
        expect(not doctor_reports_systems(), "the devices of the setup name their system")
        lab.sh("nodo1", "relevo", "stonith", "update", "fence-nodo2", "systems_uri=")
        lab.sh("nodo1", "relevo", "status", "wait", "60")
        expect(doctor_reports_systems(), "doctor reports a device that does not name its system")


def libvirt() -> None:
    need("fence_virsh", "sshd", "ssh", "curl")
    with quick_start() as lab, Hypervisor(lab) as hypervisor, hypervisor.ssh_server() as key:
        # Only the UUID finds the right machine, because another one has the name of the node.
        hypervisor.set_firmware("QEMU")
        hypervisor.machine("nodo2").name, hypervisor.machine("mail").name = "web-b", "nodo2"
        line = f"setup --address {CLIENT_ADDRESS} --ssh-key {key} --test --yes"
        for machine in hypervisor.machines[:2]:
            machine.is_on = False  # The hypervisor has only an old definition of the machine.
            changes_nothing(lab, line, "off")
            machine.is_on = True
        lab.sh("nodo2", "mv", key, f"{key}.away")
        changes_nothing(lab, line, "Every node is a KVM guest", "nodo2.example.com: the device fence-nodo1", "previous fencing configuration")
        lab.sh("nodo2", "mv", f"{key}.away", key)
        succeeds(lab, line, "nodo2.example.com was fenced, has rebooted")
        expect([one.power_offs for one in hypervisor.machines] == [0, 1, 0], "the test has powered off only nodo2")
        check_result(lab, "device")
        survives(lab, "pause", "nodo2")


def proxmox() -> None:
    need("fence_pve")
    with quick_start() as lab, Hypervisor(lab) as hypervisor:
        hypervisor.set_firmware("QEMU", "Proxmox distribution of EDK II")
        line = f"setup --address {CLIENT_ADDRESS} --password-file {PASSWORD_FILE} --yes"
        changes_nothing(lab, f"{line} --vm nodo1=101 --vm nodo2=102", "--insecure")
        hypervisor.machine("nodo1").name, hypervisor.machine("nodo2").name = "web-a", "web-b"
        changes_nothing(lab, f"{line} --insecure", "--vm nodo2.example.com=ID")
        changes_nothing(lab, line, "For a self-signed certificate, add --insecure")
        changes_nothing(lab, f"{line} --address nodo1={CLIENT_ADDRESS}:8006", "--option ipport=PORT")
        seen = converse(lab, [("Arrangement [1]", "yes"), ("Arrangement [1]", ""),
                              ("Address of the Proxmox server of nodo1", f"https://{CLIENT_ADDRESS}/"),
                              ("Address of the Proxmox server of nodo1", CLIENT_ADDRESS),
                              ("[root@pam]", ""), ("Password of root@pam", PASSWORD), (f"[{CLIENT_ADDRESS}]", ""),
                              ("[root@pam]", ""), ("[the same]", ""), ("self-signed", "y"),
                              ("ID of the virtual machine nodo1", "101"), ("ID of the virtual machine nodo2", "102"),
                              ("Continue?", "y"), ("Test fencing now?", "y")])
        expect(PASSWORD not in seen, "the terminal does not show the password")
        expect([one.power_offs for one in hypervisor.machines] == [0, 1, 0], "the test has powered off only nodo2")
        check_result(lab, "device")
        survives(lab, "pause", "nodo2")


def vmware() -> None:
    need("fence_vmware_rest")
    with quick_start() as lab, Hypervisor(lab) as hypervisor:
        hypervisor.set_firmware("VMware, Inc.")
        hypervisor.machine("nodo2").name = "Web server B"
        line = f"setup --address {CLIENT_ADDRESS} --password-file {PASSWORD_FILE} --insecure --test --yes"
        changes_nothing(lab, f"{line} --user admin --vm nodo2=missing", "Every node is a VMware guest", "Nothing was changed")
        hypervisor.machine("Web server B").name = "nodo2.example.com"
        changes_nothing(lab, f"{line} --user {READ_ONLY_USER}", "could not fence", "previous fencing configuration")
        changes_nothing(lab, f"{line} --user admin --vm nodo2=mail", "is still running", "previous fencing configuration")
        expect(fencing(lab, f"{line} --user admin --plan").returncode == 0, "nodo2 has stayed in the cluster")
        changes_nothing(lab, f"{line} --user admin --vm nodo1=nodo2 --vm nodo2=nodo1", "would power off")
        lab.sh("nodo1", "relevo", "stonith", "level", "add", "1", "nodo1", "gone", "--force")
        changes_nothing(lab, f"{line} --user admin", "relevo stonith level clear")
        lab.sh("nodo1", "relevo", "stonith", "level", "clear")
        succeeds(lab, f"{line} --user admin", "nodo2.example.com was fenced, has rebooted")
        lab.sh("nodo1", "relevo", "constraint", "location", "add", "ban", "fence-nodo1", "nodo2.example.com", "-INFINITY")
        changes_nothing(lab, "setup --yes", "may run fence-nodo1, so no other node could fence it")
        lab.sh("nodo1", "relevo", "constraint", "delete", "ban")
        lab.sh("nodo1", "relevo", "stonith", "update", "fence-nodo2", "plug=mail")
        expect("fence-nodo2 is now disabled" in fencing(lab, f"{line} --user admin --vm nodo2=mail").stderr
               and "target-role=Stopped" in lab.sh("nodo1", "relevo", "stonith", "config", "fence-nodo2"),
               "an existing device that reboots another machine is disabled")
        expect("'relevo stonith enable fence-nodo2'" in lab.sh("nodo1", "relevo", "status"), "the status names the disabled device")
        expect(fencing(lab, f"{line} --user admin --vm nodo2=mail").returncode == 1
               and "target-role=Stopped" in lab.sh("nodo1", "relevo", "stonith", "config", "fence-nodo2"),
               "the device stays disabled if it fails the test again")
        lab.sh("nodo1", "relevo", "stonith", "update", "fence-nodo2", "plug=nodo2.example.com")
        expect("Only a reboot proves" in fencing(lab, "setup --yes").stderr
               and "target-role" not in lab.sh("nodo1", "relevo", "stonith", "config", "fence-nodo2"),
               "a plain setup enables the device, and warns that it is unproven")
        lab.sh("nodo1", "relevo", "stonith", "disable", "fence-nodo2")
        succeeds(lab, f"{line} --user admin", "nodo2.example.com was fenced, has rebooted")
        check_result(lab, "device")
        survives(lab, "pause", "nodo2")


def disk() -> None:
    need_disks()
    with quick_start(watchdog=1, disks=3) as lab:
        changes_nothing(lab, "setup --watchdog --yes", "Add --disk PATH or --arbiter HOST")
        lab.sh("nodo2", "mkswap", "/dev/lab-disk3")
        changes_nothing(lab, "setup --disk /dev/lab-disk3 --yes", "swap")
        for number, node in enumerate(lab.nodes(), 1):
            lab.sh(node, "sh", "-ec", f"mkdir -p /dev/disk/by-id; ln -s /dev/lab-disk1 {SHARED_DISK}; ln -s /dev/lab-disk{number} /dev/local")
        changes_nothing(lab, "setup --yes", "all nodes see an unused disk", SHARED_DISK, "add --disk PATH")
        changes_nothing(lab, "setup --disk /dev/local --yes", "is not the same disk")
        succeeds(lab, "setup --disk /dev/lab-disk1 --test --yes", "nodo2.example.com was fenced, has rebooted")
        expect(lab.resets() == {"nodo1": 0, "nodo2": 1}, "the test has reset only nodo2")
        check_result(lab, "disk")
        changes_nothing(lab, "setup --disk /dev/lab-disk1 --yes", "Fencing is enabled", code=0)
        with Ownership(lab) as ownership:
            survives(lab, "pause", "nodo2")
        expect(ownership.longest_overlap() == 0, "the address was never on both nodes")


def arbiter() -> None:
    with quick_start(watchdog=1) as lab:
        changes_nothing(lab, "setup --yes", "relevo-arbiter add-cluster servers", "--arbiter HOST")
        token = lab.sh("client", "cat", lab.sh("client", "relevo-arbiter", "add-cluster", "servers").split()[0])
        server = subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "client", "--", "relevo-arbiter", "run"],
                                  stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            lab.sh("nodo1", "sh", "-c", f"echo {'0' * 64} > /etc/wrong-token")
            changes_nothing(lab, "setup --arbiter nodo2 --arbiter-token-file /etc/wrong-token --yes", "is a cluster node")
            changes_nothing(lab, f"setup --arbiter {CLIENT_ADDRESS} --arbiter-token-file /etc/wrong-token --yes",
                            "cannot use the arbiter", "previous fencing configuration")
            before = configuration(lab)
            setup = f"relevo fencing setup --arbiter {CLIENT_ADDRESS} --arbiter-token-file /etc/token --yes"
            lab.sh("nodo1", "sh", "-c", f"echo {token.strip()} > /etc/token; {setup} > /tmp/setup 2>&1 & "
                   "until grep -q 'model: net' /etc/corosync/corosync.conf; do kill -0 $! || exit; sleep 0.01; done; kill -TERM $!; wait")
            expect("previous fencing configuration" in lab.sh("nodo1", "cat", "/tmp/setup") and configuration(lab) == before,
                   "a terminated setup reverts its changes")
            lab.sh("nodo1", "sh", "-c", "umask 077; cp /etc/wrong-token /etc/relevo/arbiter.token; "
                                        f"relevo quorum device add model net host={CLIENT_ADDRESS}")
            changes_nothing(lab, "setup --yes", "does not vote")
            lab.sh("nodo1", "relevo", "quorum", "device", "remove")
            converse(lab, [("Arrangement [1]", ""), ("Address of the third machine", CLIENT_ADDRESS),
                           ("Content of the token file", token.strip()), ("Continue?", "y"), ("Test fencing now?", "y")])
            expect(lab.resets() == {"nodo1": 0, "nodo2": 1}, "the test has reset only nodo2")
            check_result(lab, "watchdog")
            survives(lab, "power-off", "nodo2")
        finally:
            server.terminate()
            server.wait()


def watchdog() -> None:
    with quick_start(nodes=3, watchdog=1) as lab:
        changes_nothing(lab, "test nodo2 --yes", "Run 'relevo fencing setup' first")
        changes_nothing(lab, "setup --prefer nodo1 --yes", "--prefer has no effect")
        lab.sh("nodo1", "relevo", "property", "set", "no-quorum-policy=ignore")
        changes_nothing(lab, "setup --yes", "relevo property unset no-quorum-policy")
        lab.sh("nodo1", "relevo", "property", "unset", "no-quorum-policy")
        lab.sh("nodo1", "sh", "-c", "relevo resource create stuck ocf:pacemaker:Dummy op_sleep=2 op stop timeout=1s --wait;"
                                    "relevo resource disable stuck --wait", check=False)
        changes_nothing(lab, "setup --yes", "at once")
        lab.sh("nodo1", "sh", "-ec", "relevo resource update stuck op stop timeout=20s; relevo resource cleanup; relevo resource delete stuck")
        lab.sh("nodo1", "crm_resource", "--wait")
        lab.sh("nodo3", "relevo", "cluster", "stop")
        changes_nothing(lab, "setup --yes", "nodo3.example.com is offline")
        lab.sh("nodo3", "relevo", "cluster", "start", "--wait")
        succeeds(lab, "setup --yes", "Reset a failed node with its watchdog", "run 'relevo fencing test nodo1.example.com'")
        check_result(lab, "watchdog")
        changes_nothing(lab, "test nodo1 --yes", "Run the command on another node")
        lab.sh("nodo1", "relevo", "property", "set", "maintenance-mode=true")
        done = fencing(lab, "test nodo1 --yes", "nodo2")
        expect(done.returncode == 1 and "still runs" in done.stderr, "the test does not reboot a node with unmanaged resources")
        lab.sh("nodo1", "relevo", "property", "unset", "maintenance-mode")
        lab.sh("nodo1", "relevo", "node", "standby", "nodo2", "nodo3", "--wait")
        done = fencing(lab, "test nodo1 --yes", "nodo2")
        expect(done.returncode == 1 and "no other node can run" in done.stderr, "the test does not stop a service")
        lab.sh("nodo1", "relevo", "node", "unstandby", "--all", "--wait")
        succeeds(lab, "test nodo1 --yes", "Moving the resources off", "has rebooted and has rejoined", node="nodo2")
        expect(lab.resets() == {"nodo1": 1, "nodo2": 0, "nodo3": 0}, "the test has reset only nodo1")
        expect("standby" not in lab.sh("nodo2", "relevo", "status"), "no node remains in standby")


def node_changes() -> None:
    """The cluster grows to three nodes, has a machine replaced, changes its device type, and shrinks again."""
    need("fence_pve", "fence_vmware_rest")
    with Lab(nodes=3, bare=True) as lab, Hypervisor(lab) as hypervisor:
        def relevo(line: str, node: str = "nodo1") -> str:
            return str(lab.sh(node, "sh", "-c", f"relevo {line} 2>&1", check=False))

        def terminal(*words: str) -> list[str]:
            done = answering([RELEVO, "lab", "exec", "--name", lab.name, "nodo1", "--", *words], lambda _: "", 60)
            print(done.stdout)
            return done.stdout.splitlines()

        def join(node: str) -> str:
            return relevo(relevo("vip invite").splitlines()[-1].removeprefix("relevo "), node)

        expect("relevo vip add" in relevo("status"), "the status of a bare host names the first command")
        relevo(f"vip add {VIP}")
        join("nodo2")
        hypervisor.has_numeric_ids = False
        lab.sh("nodo1", "sh", "-c", f'echo "$1" > {PASSWORD_FILE}; echo wrong > /etc/wrong', "-", PASSWORD)
        line = f"setup --address {CLIENT_ADDRESS} --user admin --password-file {PASSWORD_FILE} --insecure --yes"
        changes_nothing(lab, f"{line} --device proxmox --vm nodo1=102 --vm nodo2=101", "would power off")
        changes_nothing(lab, f"{line} --device proxmox --vm nodo2=200 --plan", "cannot confirm that the virtual machine 200 (mail)", code=0)
        succeeds(lab, f"{line} --device proxmox", "102 (nodo2)")
        relevo("node standby nodo2 --wait")
        expect(terminal("relevo", "status")[0].endswith("CANNOT fail over"), "the first line shows a blocked failover")
        relevo("node unstandby nodo2 --wait")
        devices = json.loads(relevo("stonith status --json"))
        expect([one["nodes"] for one in devices] == [["nodo2.example.com"], ["nodo1.example.com"]], "each node monitors the other's device")

        warning = "nodo3.example.com cannot be fenced"
        expect(warning in join("nodo3"), "the join warns")
        expect(all(warning in relevo(one) for one in ("status", "status --json", "membership reload")), "the status and a reload warn")
        summary = terminal("relevo", "status")
        expect(summary[0].startswith(f"{VIP}: running on nodo1") and warning in "".join(summary[:3]), "a terminal gets the summary first")
        expect(relevo("status").startswith("Cluster name") and terminal("pcs", "status")[0].startswith("Cluster name"),
               "a pipe and pcs get no summary")
        succeeds(lab, "setup --yes", "Device fence-nodo3 fences", "fence-nodo1 loses its delay")
        check_result(lab, "device")
        expect(len(terminal("relevo", "doctor")) == 1 < len(terminal("relevo", "doctor", "--all", "--only", "hosts")),
               "a healthy doctor prints only the count")
        changes_nothing(lab, f"{line} --device proxmox", code=0)
        changes_nothing(lab, "setup --password-file nodo1=/etc/wrong --yes", "so they were not applied")

        old = hypervisor.machine("nodo3")
        old.name, old.node = "retired", ""
        hypervisor.machines.append(Machine(303, "nodo3", "nodo3"))
        changes_nothing(lab, "setup --yes", "the machine 303 has the name of that node")
        old.is_on = False
        succeeds(lab, "setup --yes", "303 (nodo3)", "These settings change: plug.")
        succeeds(lab, f"{line} --device vmware", "These settings change: agent.")

        expect("to delete the device" in relevo("cluster node remove nodo3"), "the removal names the stale device")
        succeeds(lab, "setup --yes", "fence-nodo3 is deleted")
        exported = relevo("export")
        expect("nodo3" not in exported and exported.count("pcmk_delay_base") == 1, "two devices remain, and one has a delay")
        check_result(lab, "device")
        expect(not any(one.power_offs for one in hypervisor.machines), "no machine was powered off")
        hypervisor.can_power_on = False
        relevo("stonith fence nodo2 --off")
        report = "\n".join(terminal("relevo", "doctor"))
        expect(report.count("hosts.reachable") == 1 and "did not run" not in report, "doctor reports an unreachable host once")


main({one.__name__: one for one in (ipmi, redfish, libvirt, proxmox, vmware, disk, arbiter, watchdog, node_changes)}[sys.argv[1]])
