"""Compares Relevo's SBD devices with those of the sbd package, and runs fence_sbd on them.

The test uses its own loop devices. It runs only the device commands of sbd, which do not open a watchdog.
"""
import os
import random
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from labkit import BIN, expect, main, run
from skips import need_program, skip

OURS, PCS = f"{BIN}/compat/sbd", f"{BIN}/compat/pcs"
ORIGINAL, AGENT = "/usr/sbin/sbd", "/usr/sbin/fence_sbd"
SHORT_TIMEOUTS = ("-1", "1", "-2", "0", "-4", "2")
FILLER = random.Random(1).randbytes(3 << 20)


@contextmanager
def loop_device(content: bytes = FILLER, sector_size: int = 512) -> Iterator[Path]:
    with tempfile.NamedTemporaryFile() as file:
        file.write(content)
        file.flush()
        attached = run("losetup", "--find", "--show", "--sector-size", sector_size, file.name, check=False)
        if attached.returncode != 0:
            skip(f"cannot create a loop device: {attached.stderr.strip()}")
        try:
            yield Path(attached.stdout.strip())
        finally:
            run("losetup", "--detach", attached.stdout.strip())


def expect_refusal(device: Path, reason: str, *command: object) -> None:
    before = device.read_bytes()
    done = run(*command, check=False, stdin=subprocess.DEVNULL)
    expect(done.returncode == 1 and reason in done.stderr and device.read_bytes() == before,
           f"the command fails with '{reason}' and changes nothing: {done.stderr.strip()}")


def formats_match(sector_size: int) -> None:
    images = []
    for writer in (OURS, ORIGINAL):
        with loop_device(sector_size=sector_size) as device:
            for words in ((*SHORT_TIMEOUTS, "create"), ("allocate", "node1"), ("allocate", "n" * 63),
                          ("allocate", "NODE1"), ("-n", "node2", "message", "Node1", "exit")):
                run(writer, "-R", "-d", device, *words)
            for verb in ("dump", "list"):
                expect(run(OURS, "-d", device, verb).stdout == run(ORIGINAL, "-R", "-d", device, verb).stdout != "",
                       f"both programs print the same {verb} of a device from {writer}")
            image = device.read_bytes()
            images.append(image[:33] + image[49:])
    expect(images[0] == images[1], f"with {sector_size}-byte sectors, the devices differ only in the UUID")


def options_and_environment_match() -> None:
    for writer in (ORIGINAL, OURS):
        with loop_device() as device:
            run("env", "SBD_WATCHDOG_TIMEOUT=4", writer, "-R", "-vv", "-D", "-5", "3", "-d", device, "create")
            expect("(watchdog) : 4" in run(OURS, "-d", device, "dump").stdout,
                   f"{writer} accepts -vv, -D and -5, and takes the timeout from SBD_WATCHDOG_TIMEOUT")


def fence_agent_works() -> None:
    with loop_device() as device:
        def agent(action: str) -> subprocess.CompletedProcess[str]:
            return run(AGENT, check=False, input=f"devices={device}\nsbd_path={OURS}\nplug=node1\naction={action}\n")

        expect(agent("monitor").returncode != 0, "fence_sbd rejects a device without a header")
        run(PCS, "stonith", "sbd", "device", "setup", f"device={device}", "watchdog-timeout=1", "allocate-timeout=0",
            "msgwait-timeout=2", "--yes")
        run(OURS, "-d", device, "allocate", "node1")
        expect(agent("monitor").returncode == 0 and "node1" in agent("list").stdout, "fence_sbd monitors and lists")
        expect(agent("reboot").returncode == 0 and "OFF" in agent("status").stdout, "a rebooted node has the status OFF")
        expect("node1\treset" in run(ORIGINAL, "-R", "-d", device, "list").stdout, "sbd reads the reset message")
        expect(agent("on").returncode == 0 and "ON" in agent("status").stdout, "the action 'on' clears the slot")


def message_needs_a_majority() -> None:
    with loop_device() as first, loop_device() as second, loop_device() as broken:
        for words in ((*SHORT_TIMEOUTS, "create"), ("allocate", "node1")):
            run(OURS, "-d", first, "-d", second, *words)
        for devices, code in (((first, second, broken), 0), ((first, broken), 1), ((first, first, broken), 1)):
            options = [f"-d{device}" for device in devices]
            expect(run(OURS, *options, "message", "node1", "exit", check=False).returncode == code,
                   f"a message with {options} exits with {code}")


def bad_input_changes_nothing() -> None:
    with loop_device() as device, tempfile.NamedTemporaryFile() as file:
        sbd, setup = (OURS, "-d", device), (PCS, "stonith", "sbd", "device", "setup", f"device={device}")
        expect_refusal(device, "no SBD header", *sbd, "message", "node1", "reset")
        expect_refusal(device, "not a block device", *sbd, "-d", file.name, "create")
        expect_refusal(device, "at most 3", *sbd, *[f"-d{device}"] * 3, "create")
        expect_refusal(device, "not supported", *sbd, "watch")
        expect_refusal(device, "--yes", *setup)
        expect_refusal(device, "must be longer", *setup, "msgwait-timeout=5", "--yes")
        with os.fdopen(os.open(device, os.O_RDONLY | os.O_EXCL)):
            expect_refusal(device, "in use", *setup, "--yes")
        run("mkswap", "--force", device)
        expect_refusal(device, "type swap", *setup, "--yes")
        run(*sbd, *SHORT_TIMEOUTS, "create")
        expect_refusal(device, "1 to 63", *sbd, "allocate", "n" * 64)
        expect_refusal(device, "no slot", PCS, "stonith", "sbd", "device", "message", device, "node1", "reset")
        expect_refusal(device, "message type", *sbd, "message", "node1", "reboot")
        with loop_device(device.read_bytes()[:8192]) as truncated:
            expect_refusal(truncated, "larger device", OURS, "-d", truncated, "allocate", "node1")


def test() -> None:
    bad_input_changes_nothing()
    message_needs_a_majority()
    need_program(ORIGINAL, "sbd")
    for sector_size in (512, 4096):
        formats_match(sector_size)
    options_and_environment_match()
    need_program(AGENT, "fence-agents")
    fence_agent_works()


if __name__ == "__main__":
    main(test)
