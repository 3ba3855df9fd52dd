"""`relevo report` in a lab: all hosts, secrets, an incident, the size limit, a wrong clock and a silent host."""
import base64
import io
import json
import os
import re
import tarfile
import time
from datetime import datetime

from labkit import BIN, RELEVO, Lab, expect, main, run, wait_until
from metrics_client import wait_for_hosts
from systemd_lab import shell

SECOND, THIRD = "hosts/nodo2.example.com/", "hosts/nodo3.example.com/"
LOG = "/var/log/relevo/test.log"
PASSWORD = "pw" + os.urandom(8).hex()


def report(lab: Lab, command: str) -> tuple[str, dict[str, str]]:
    """Runs a command that writes /tmp/r.tar.bz2. Returns its output and the files of the archive."""
    output = shell(lab, "nodo1", command)
    print(output)
    files = {}
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(lab.sh("nodo1", "base64", "/tmp/r.tar.bz2")))) as archive:
        for member in archive:
            if content := archive.extractfile(member):
                files[member.name.removeprefix("./r/")] = content.read().decode()
    return output, files


def log(lab: Lab, node: str, seconds: float, text: str) -> None:
    shell(lab, node, f"echo \"$(env -u TZ date -d @{seconds} '+%F %T.%3N') {text}\" >> {LOG}")


def covers_all_hosts(lab: Lab) -> None:
    shell(lab, "nodo1", f"pcs resource create db ocf:pacemaker:Dummy passwd={PASSWORD} state=/run/db.state op monitor interval=1s --force --wait")
    log(lab, "nodo2", time.time() - 1800, f"old login with {PASSWORD}")
    shell(lab, "nodo2", "ln -s /etc/relevo/authkey /var/log/relevo/link.old")
    output, files = report(lab, "pcs cluster report /tmp/r")
    expect("3 hosts" in output and "Warning" not in output, "all hosts are collected")
    for host in ("", SECOND, THIRD):
        expect(all("db" in files[host + name] for name in ("cib.xml", "status.txt", "history.txt", "plan.txt", "resmgrd.log")),
               f"/{host} has the CIB, the status, the history, the plan and the log")
    expect("PASS" in files["doctor.txt"], "the report has the findings of relevo doctor")
    expect("old login with (hidden)" in files["timeline.txt"], "a password from the CIB is hidden in a log")
    expect(not re.search(f'{PASSWORD}|digest="[0-9a-f]', "".join(files.values())), "no file has the password or its hash")
    expect(not any(re.search("key|link.old", name) for name in files), "no key and no symbolic link is collected")
    replay = run(RELEVO, "crm_simulate", "--xml-pipe", "--run", input=files[SECOND + "cib.xml"]).stdout
    expect("db" in replay and "Restart" not in replay, "crm_simulate accepts the CIB, and plans no restart")


def keeps_existing_file(lab: Lab) -> None:
    before = shell(lab, "nodo1", "chmod 644 /tmp/r.tar.bz2; cksum /tmp/r.tar.bz2")
    expect("--overwrite" in shell(lab, "nodo1", "! relevo report /tmp/r"), "an existing file needs --overwrite")
    expect(shell(lab, "nodo1", "cksum /tmp/r.tar.bz2") == before, "the file is unchanged")
    files = report(lab, "relevo report /tmp/r --overwrite --local")[1]
    expect("cib.xml" in files and not any("/" in name for name in files), "--local collects only this host")
    expect(shell(lab, "nodo1", "stat -c %a /tmp/r.tar.bz2") == "600", "only the owner can read the new file")


def selects_incident(lab: Lab) -> None:
    def failures() -> list[str]:
        incidents = json.loads(lab.sh("nodo1", "relevo", "history", "--incidents", "--json"))
        return [one["id"] for one in incidents if (one["cause"], one["resource"]) == ("resource_failed", "db")]

    owner = lab.sh("nodo1", "crm_resource", "--locate", "-Q", "-r", "db").split(".")[0]
    shell(lab, owner, "rm /run/db.state")
    wait_until("the history has the failure", failures)
    wait_until("another node lists the same ID", lambda: failures()[0] in lab.sh("nodo2", "relevo", "history", "--incidents"))
    files = report(lab, f"pcs cluster report /tmp/r --overwrite --incident {failures()[0]}")[1]
    expect("failed" in files["timeline.txt"] and files[SECOND + "test.log"] == "", "--incident selects the period of the failure")


def limits_size(lab: Lab) -> None:
    shell(lab, "nodo2", f"seq -f \"$(env -u TZ date -d '-10 min' '+%F %T') {'ñ' * 200} line %g\" 4000 >> {LOG}")
    output, files = report(lab, "relevo report /tmp/r --overwrite --max-size 4")
    kept = files[SECOND + "test.log"]
    expect(sum(len(text.encode()) for text in files.values()) <= 4_000_000, "the report is within the size limit")
    numbers = [int(number) for number in re.findall(r"ñ{200} line (\d+)", kept)]
    expect(1 < numbers[0] < 3000 and numbers == list(range(numbers[0], 4001)), "only the oldest lines are cut")
    expect(re.findall(r"(\S+) exceeds the size limit", output) == ["nodo2.example.com"], "a warning names the host")


def corrects_clock_and_lists_silent_host(lab: Lab) -> None:
    # Each lab node has its own /etc. The library is listed only while relevo-hostd restarts.
    before = shell(lab, "nodo2", "pidof relevo-hostd").split()
    shell(lab, "nodo2", f"""test -e /var/lib/relevo-lab-host; cp {BIN}/../tests/libclock_ahead.so /etc
        echo /etc/libclock_ahead.so > /etc/ld.so.preload; systemctl restart relevo-hostd""")
    wait_until("relevo-hostd has restarted",
               lambda: len(set(shell(lab, "nodo2", "pidof relevo-hostd", check=False).split()) - set(before)) >= len(before))
    wait_for_hosts(lab)
    shell(lab, "nodo2", "rm /etc/ld.so.preload")
    start = time.time() - 60
    log(lab, "nodo1", start, "step 1")
    log(lab, "nodo2", start + 3600 + 10, "step 2")
    log(lab, "nodo1", start + 20, "step 3")
    # While only its privileged helper is paused, the host accepts the connection and never answers.
    shell(lab, "nodo3", "for pid in $(pidof relevo-hostd); do if grep -q '^Uid:.0' /proc/$pid/status; then kill -STOP $pid; fi; done")
    output, files = report(lab, "crm report -Z /tmp/r")
    steps = re.findall(r"^(\S+) .* step (\d)$", files["timeline.txt"], re.M)
    expect([step for _, step in steps] == ["1", "2", "3"], f"the timeline has the real order: {steps}")
    offset, uncertainty = map(int, re.findall(r"nodo2\S+ clock offset (\S+) ms, uncertainty (\d+)", files["summary.txt"])[0])
    expect(abs(offset - 3_600_000) <= uncertainty + 2, f"the summary has the offset: {offset} ms, uncertainty {uncertainty} ms")
    expect(abs(datetime.fromisoformat(steps[1][0]).timestamp() - start - 10) * 1000 <= uncertainty + 4, "the time is corrected")
    expect(all("nodo3.example.com is missing" in text for text in (output, files["summary.txt"])), "the silent host is listed")


def test() -> None:
    with Lab(nodes=3) as lab:
        wait_for_hosts(lab)
        covers_all_hosts(lab)
        keeps_existing_file(lab)
        selects_incident(lab)
        limits_size(lab)
        corrects_clock_and_lists_silent_host(lab)


main(test)
