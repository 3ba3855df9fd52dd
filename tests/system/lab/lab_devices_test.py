"""Tests the simulated watchdogs and shared disks of the lab, and that a host cannot see the machine's watchdog."""
import glob
import os
import socket
import subprocess
import time

from labkit import RELEVO, Lab, expect, main, need_disks, run, wait_until

CAP_SYS_MODULE = 16
READ_SECTOR = ("dd", "if=/dev/lab-disk1", "iflag=direct", "count=1", "status=none")


def host_root(lab: Lab, number: int) -> str:
    return f"/proc/{lab.status()['nodes'][number - 1]['pid']}/root"


def open_watchdog(lab: Lab, number: int, answer: bytes = b"ok") -> socket.socket:
    device = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    device.connect(f"{host_root(lab, number)}/dev/watchdog")
    expect(device.recv(64) == answer, f"opening the watchdog of nodo{number} gives {answer.decode()}")
    return device


def ask(device: socket.socket, request: bytes) -> bytes:
    device.send(request)
    return device.recv(64)


def check_isolation(lab: Lab) -> None:
    expect(lab.sh("client", "sh", "-c", "ls /sys/class/watchdog; find /dev -name 'watchdog*'") == "",
           "a host without a simulated watchdog lists none")
    for path in filter(os.path.exists, ("/dev", "/sys/class/watchdog")):
        expect(os.stat(host_root(lab, 1) + path).st_dev != os.stat(path).st_dev, f"a host has its own {path}")
    for process in ("1", "self"):
        capabilities = int(lab.sh("client", "grep", "CapBnd", f"/proc/{process}/status").split()[1], 16)
        expect(not capabilities >> CAP_SYS_MODULE & 1, f"the children of process {process} cannot load kernel modules")
    expect(lab.sh("client", "python3", "-c", "import os; print(os.isatty(os.openpty()[1]))") == "True\n",
           "pseudo-terminals work in the private /dev")


def check_watchdogs(lab: Lab) -> None:
    with open_watchdog(lab, 1) as disarmed, open_watchdog(lab, 2) as expiring:
        open_watchdog(lab, 1, b"busy").close()
        expect(lab.sh("nodo1", "cat", "/sys/class/watchdog/watchdog0/state") == "active\n", "sysfs shows an armed watchdog")
        expect(ask(disarmed, b"timeout 1") == b"ok 2", "the watchdog grants its minimum timeout")
        expect(ask(disarmed, b"disarm") == b"ok", "the watchdog can be disarmed")
        before = host_root(lab, 2)
        lab.lab("pause", "nodo2")
        ask(expiring, b"timeout 2")
        wait_until("the paused host boots again", lambda: host_root(lab, 2) not in (before, "/proc/None/root"), every=0.3)
    expect(lab.resets() == {"nodo1": 0, "nodo2": 1}, "only the host whose watchdog expired was reset")


def start_hung_read(lab: Lab) -> subprocess.Popen[bytes]:
    lab.lab("disk-hang", "nodo2", 1)
    reader = subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", *READ_SECTOR],
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    time.sleep(0.3)
    expect(lab.sh("nodo1", *READ_SECTOR).startswith("two") and reader.poll() is None, "a disk hangs for one node only")
    return reader


def check_disks(lab: Lab) -> None:
    for text in ("one", "two"):
        lab.sh("nodo1", "sh", "-c", f"echo {text} | dd of=/dev/lab-disk1 oflag=direct conv=sync")
        expect(lab.sh("nodo2", *READ_SECTOR).startswith(text), "a node reads what another node has written")
    lab.lab("disk-fail", "nodo2", 1)
    expect(lab.sh("nodo2", *READ_SECTOR, check=False) == "", "a failed disk cannot be read")
    expect(lab.status()["faults"] == ["disk 1 fails on nodo2"], "the status lists the fault")
    expect("from 1 to 1" in lab.lab("disk-fail", "nodo2", 2, check=False).stderr, "an unknown disk is refused")
    reader = start_hung_read(lab)
    lab.lab("disk-repair", "nodo2", 1)
    expect(reader.wait(30) == 0, "a blocked read completes after the repair")
    reader = start_hung_read(lab)
    lab.lab("power-off", "nodo2")
    expect(reader.wait(30) != 0, "a host with a blocked read can be powered off")
    lab.lab("power-on", "nodo2")


def has_loop_devices(lab: Lab) -> bool:
    return f"{lab.name}-nodo" in run("cat", os.devnull, *glob.glob("/sys/block/loop*/loop/backing_file"), check=False).stdout


def test() -> None:
    need_disks()
    with Lab(nodes=2, bare=True, watchdog=2, disks=1) as lab:
        check_isolation(lab)
        check_watchdogs(lab)
        check_disks(lab)
        reader = start_hung_read(lab)
        expect(has_loop_devices(lab), "the lab has loop devices")
    reader.wait(30)
    wait_until("the loop devices are detached although a read was blocked", lambda: not has_loop_devices(lab))


main(test)
