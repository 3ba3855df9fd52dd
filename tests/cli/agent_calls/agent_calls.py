"""Compares the answers of Relevo's tools with Pacemaker's, for each way in which Debian's resource agents call them.

usage: agent_calls.py file|live|coverage [--record]

file      runs file_calls.txt. Each section starts with a new copy of cib.xml.
live      runs live_calls.txt in a lab (root), and then checks the answers on nodes that are cut off.
coverage  checks that each installed agent that calls a tool is named in a section that calls that tool.
--record  runs Debian's Pacemaker 2.1.5 instead, and writes its answers to file_answers.txt or live_answers.txt.

A list of calls has sections. "[NAME...]" starts one and names the agents. Each other line is a shell command.
Where Relevo differs on purpose, lines that start with ">" follow the command and give Relevo's answer.
An answer is the standard output and the exit code. Agents do not read the text of errors.
RELEVO_BIN names the directory of the built programs.
"""
import difflib
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from labkit import BIN, Lab, expect, main, wait_until
from skips import skip

HERE = Path(__file__).resolve().parent
SYSTEM_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
TOOLS = r"\b(attrd_updater|cibadmin|crm_(?:attribute|failcount|master|mon|node|resource|simulate|standby|ticket)|pacemakerd)\b"

# These agents name a tool only in their description or in a message.
ONLY_MENTIONED = {("SAPDatabase", "cibadmin"), ("pingd", "crm_mon")}


def sections(kind: str) -> list[tuple[str, list[str]]]:
    found: list[tuple[str, list[str]]] = []
    for line in (HERE / f"{kind}_calls.txt").read_text().splitlines():
        if line.startswith("["):
            found.append((line, []))
        elif line and not line.startswith(("#", ">")):
            found[-1][1].append(line)
    return found


def script_of(title: str, calls: list[str], pause: float = 0) -> str:
    """Returns a shell script that prints each call with its answer."""
    def quoted(text: str) -> str:
        return "'" + text.replace("'", "'\\''") + "'"
    lines = [f"echo {quoted(title)}"]
    for call in calls:
        lines += [f"printf '$ %s\\n' {quoted(call)}", f"( {call} ) 2>/dev/null || echo \"exit $?\""]
        lines += [f"sleep {pause}"] if pause else []
    return "\n".join([*lines, "echo"])


def answers_on_file(record: bool) -> str:
    path = SYSTEM_PATH if record else f"{BIN}:{BIN}/compat:{SYSTEM_PATH}"
    text = ""
    for title, calls in sections("file"):
        with tempfile.TemporaryDirectory() as directory:
            shutil.copy(HERE / "cib.xml", directory)
            environment = {"PATH": path, "LC_ALL": "C", "TZ": "UTC", "CIB_file": f"{directory}/cib.xml", "RELEVO_ROOT": directory}
            text += subprocess.run(["bash", "-c", script_of(title, calls)], cwd=directory, env=environment, text=True,
                                   stdout=subprocess.PIPE, check=True, timeout=120).stdout
    return text


def start_two_of_three(lab: Lab, record: bool) -> None:
    members = "".join(f"node {{\nname: nodo{n}\nnodeid: {n}\nring0_addr: 172.31.0.1{n}\n}}\n" for n in (1, 2, 3))
    configuration = (f"totem {{\nversion: 2\ncluster_name: calls\ntransport: knet\n}}\nnodelist {{\n{members}}}\n"
                     "quorum {\nprovider: corosync_votequorum\n}\n")
    for node in lab.nodes():
        lab.sh(node, "sh", "-ec", """mkdir -p /etc/ocf/test; echo "$0" > /etc/ocf/test/probe; chmod +x /etc/ocf/test/probe
            mount -t overlay overlay -o lowerdir=/etc/ocf:/usr/lib/ocf/resource.d /usr/lib/ocf/resource.d
            rm -f /etc/corosync/corosync.conf; echo hacluster:lab-only-1 | chpasswd""", (HERE / "probe").read_text())
    if not record:
        lab.sh("nodo1", "sh", "-ec", """pcs host auth -u hacluster -p lab-only-1 nodo1 nodo2 nodo3
            pcs cluster setup calls nodo1 nodo2 nodo3; pcs cluster start nodo1 nodo2""")
        return
    for node in ("nodo1", "nodo2"):
        lab.sh(node, "sh", "-ec", f"""PATH={SYSTEM_PATH}; echo "$0" > /etc/corosync/corosync.conf
            corosync; PCMK_logfacility=none setsid pacemakerd >/dev/null 2>&1 </dev/null &""", configuration)


def check_cut_off_nodes(lab: Lab) -> None:
    """Ends the membership daemon on nodo2, which leaves nodo1 without quorum. Both nodes then stop the agent."""
    lab.sh("nodo1", "crm_ticket", "-t", "site", "--grant", "--force")
    lab.sh("nodo2", "corosync-cfgtool", "-H")
    for node, state in (("nodo2", "without a membership daemon"), ("nodo1", "without quorum")):
        log = wait_until(f"the agent stops on {node}", lambda: lab.sh(node, "cat", "/tmp/stop.log", check=False), 120, 0.2)
        answers = rf'permanent=[1-9]\d* partition={node} quorum=0 name="stopping" host="{node}" value="yes"'
        expect(re.fullmatch(answers, log.strip()), f"an agent that stops {state} gets its answers: {log.strip()}")
    lab.sh("nodo1", "crm_ticket", "-t", "site", "--revoke", "--force", "-S", "owner", "-v-1")
    expect(lab.sh("nodo1", "crm_ticket", "-t", "site", "-G", "granted") == "false\n", "a ticket can be revoked without quorum")


def answers_in_lab(record: bool) -> str:
    resource = """<clone id="probe-clone"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/>
        <nvpair id="m2" name="notify" value="true"/><nvpair id="m3" name="clone-max" value="2"/></meta_attributes>
        <primitive id="probe" class="ocf" provider="test" type="probe"><operations>
        <op id="o1" name="monitor" interval="1h" role="Promoted" timeout="30s"/></operations></primitive></clone>"""
    with Lab(nodes=3, bare=True) as lab:
        def shell(script: str, *words: str) -> str:
            path = f"PATH={SYSTEM_PATH}; " if record else ""
            return str(lab.sh("nodo1", "bash", "-c", f"{path}cd /tmp; {script}", *words, check=False, timeout=300))

        start_two_of_three(lab, record)
        wait_until("two nodes are online", lambda: "Online: [ nodo1 nodo2 ]" in shell("crm_mon -1"), 120, 0.5)
        shell('crm_attribute -n stonith-enabled -v false; cibadmin -C -o resources -X "$0"', resource)
        # The lists in a notification depend on what else is pending.
        wait_until("both instances run", lambda: "Unpromoted: [ nodo1 nodo2 ]" in shell("crm_mon -1"), 120, 0.5)
        shell("crm_resource --wait; crm_attribute --promotion=probe -v 10")
        wait_until("the promoted instance is monitored", lambda: " role=" in shell("grep ^monitor probe.log"), 120, 0.5)
        # Pacemaker writes attributes asynchronously.
        answers = "".join(shell(script_of(title, calls, 0.3 if record else 0)) for title, calls in sections("live"))
        if not record:
            check_cut_off_nodes(lab)
        return answers


def expected_answers(kind: str, recorded: str) -> str:
    """Returns the recorded answers, with the intended differences in their place."""
    answers = re.split(r"(?m)^(?=\$ )", recorded)
    call, replaced = 0, set()
    for line in (HERE / f"{kind}_calls.txt").read_text().splitlines():
        if line.startswith(">"):
            if call not in replaced:
                answers[call] = answers[call].splitlines(True)[0]
            replaced.add(call)
            answers[call] += f"{line[2:]}\n" if line != ">" else ""
        elif line and not line.startswith(("#", "[")):
            call += 1
    return "".join(answers)


def compare(kind: str, record: bool) -> None:
    answers = answers_on_file(record) if kind == "file" else answers_in_lab(record)
    recorded = HERE / f"{kind}_answers.txt"
    if record:
        recorded.write_text(answers)
        return
    expected = expected_answers(kind, recorded.read_text())
    difference = "".join(difflib.unified_diff(expected.splitlines(True), answers.splitlines(True), "Pacemaker", "Relevo"))
    if difference:
        raise AssertionError(f"the answers differ\n{difference}")
    print(f"{answers.count(chr(10) + '$ ')} calls have the expected answer")


def check_coverage() -> None:
    covered = {(agent, tool) for kind in ("file", "live") for title, calls in sections(kind)
               for agent in title.strip("[]").split() for tool in re.findall(TOOLS, " ".join(calls))}
    used = set()
    for path in Path("/usr/lib/ocf").glob("*/*/*"):
        if path.is_file() and not path.name.startswith(".") and path.parent.name in ("heartbeat", "pacemaker"):
            code = re.sub(r"(?m)^\s*#.*", "", path.read_text(errors="replace"))
            used |= {(path.name, tool) for tool in re.findall(TOOLS, code)}
    # Other releases of the agents have other calls, and the answers were recorded on Debian 12.
    if not used or 'VERSION_ID="12"' not in Path("/etc/os-release").read_text():
        skip("needs the package resource-agents of Debian 12")
    missing = sorted(used - covered - ONLY_MENTIONED)
    if missing:
        raise AssertionError(f"these agents call a tool, but no section lists the call: {missing}")
    print(f"{len(used)} pairs of agent and tool are covered")


if __name__ == "__main__":
    mode, recording = sys.argv[1], "--record" in sys.argv
    if mode == "live":
        main(lambda: compare("live", recording))
    elif mode == "file":
        compare("file", recording)
    else:
        check_coverage()
