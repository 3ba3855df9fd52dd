"""A secret reaches the agents on every node, and appears in no file and in no ordinary output."""
import os
import re
import signal

from labkit import expect, main, wait_until
from secret_lab import KEYS, SecretLab, digest

MARK = os.urandom(8).hex()
FIRST, SECOND, FENCE = f"{MARK} <first> & ñ", f"-{MARK}-second", f"{MARK}-fence"
AS_HACLUSTER = "setpriv --reuid hacluster --regid haclient --clear-groups"


def stored(lab: SecretLab, node: str = "nodo1") -> str:
    return lab.script(node, "relevo secret get db login").removesuffix("\n")


def missing_value_fails_start(lab: SecretLab) -> None:
    lab.script("nodo1", """pcs property set stonith-enabled=false
        pcs resource create db ocf:relevo:recorder login=lrm:// --disabled
        pcs constraint location db prefers nodo3.example.com=200 nodo2.example.com=100
        pcs resource enable db""")
    wait_until("the status gives the reason", lambda: "'login' has no value" in lab.script("nodo1", "crm_mon -1"))
    expect(not any(call.startswith("db start") for call in lab.calls("nodo3")), "the agent is not started without its secret")
    lab.expect_call("nodo3", "db stop", "lrm://")
    expect("'login' has no value" in lab.attempt("nodo1", "crm_verify -L -VV").stderr, "crm_verify reports the missing value")


def absent_node_catches_up(lab: SecretLab) -> None:
    lab.stop("nodo3")
    lab.lab("power-off", "nodo3")
    lab.script("nodo1", "relevo secret set db login; pcs resource cleanup db", FIRST + "\n")
    modes = lab.script("nodo2", f"stat -c %a:%U {KEYS} {KEYS}/*").split()
    expect(modes == ["700:root", "600:root"], f"the other node has stored the key when the command returns: {modes}")
    lab.expect_call("nodo2", "db start", FIRST)
    lab.lab("power-on", "nodo3")
    lab.script("nodo3", ": > /var/tmp/calls")
    lab.start_nodes("nodo3")
    lab.expect_call("nodo3", "db start", FIRST)
    expect(all(call.endswith(digest(FIRST)) for call in lab.calls("nodo3")), "the node that was off has the value from its first probe on")


def new_value_restarts(lab: SecretLab) -> None:
    lab.script("nodo1", "relevo secret rotate-key; relevo cluster key rotate")
    before = lab.script("nodo1", "cibadmin -Q -o resources")
    lab.script("nodo2", "relevo secret set db login", FIRST)
    expect(lab.script("nodo1", "cibadmin -Q -o resources") == before, "setting the same value changes nothing")
    lab.script("nodo2", f"cibsecret set db login {SECOND}")
    lab.expect_call("nodo3", "db stop", FIRST)
    lab.expect_call("nodo3", "db start", SECOND)
    lab.script("nodo1", "relevo undo --yes")
    expect(stored(lab) == FIRST, "undo restores the previous value")
    without_value = re.sub(r"<nvpair [^>]*relevo-secret-[^>]*>", "", before)
    lab.script("nodo1", "cibadmin --replace -o resources --xml-pipe; crm_resource --wait", without_value)
    expect(stored(lab) == FIRST, "a replacement that has only the placeholder keeps the value")


def manual_runs_get_value(lab: SecretLab) -> None:
    for command, action in (("pcs resource debug-start db --full", "start"), ("pcs resource debug-stop db", "stop"),
                            ("crm_resource --validate -r db", "validate-all"), ("crm configure validate-all db", "validate-all"),
                            ("pcs resource update db login=lrm:// --agent-validation", "validate-all")):
        expect(MARK not in lab.script("nodo1", f": > /var/tmp/calls; {command}"), f"'{command}' does not print the value")
        lab.expect_call("nodo1", f"db {action}", FIRST)


def lost_keys_are_restored(lab: SecretLab) -> None:
    lab.script("nodo2", f"for file in {KEYS}/*; do echo damaged > $file; done")
    lab.expect_refusal("cibsecret check db login", "is missing", node="nodo2")
    lab.script("nodo1", "cibsecret sync")
    expect(stored(lab, "nodo2") == FIRST, "sync repairs damaged key files")
    lab.stop("nodo2")
    lab.script("nodo2", f"rm -r {KEYS} /var/lib/relevo/cib")
    lab.start_nodes("nodo2")
    wait_until("a node with an empty disk receives the keys", lambda: lab.attempt("nodo2", "cibsecret check db login").returncode == 0)
    lab.script("nodo3", "crm_resource --wait; : > /var/tmp/calls")
    os.kill(lab.pid_of("nodo3", "relevo-resmgrd"), signal.SIGKILL)
    lab.expect_call("nodo3", "db monitor", FIRST)
    lab.script("nodo3", "crm_resource --wait")
    expect(all(call.endswith(digest(FIRST)) for call in lab.calls("nodo3")), "a restarted resource manager has the value at once")


def fence_agent_gets_value(lab: SecretLab) -> None:
    lab.script("nodo1", """pcs stonith create power fence_recorder pcmk_host_list=nodo3.example.com
        relevo secret set power login
        crm configure validate-all power
        pcs stonith fence nodo3.example.com --off""", FENCE)
    lab.expect_call("nodo1", "fence validate-all", FENCE)
    expect(f"fence off {digest(FENCE)}" in lab.calls("nodo1") + lab.calls("nodo2"), "the agent that fences a node receives the value")
    lab.lab("power-on", "nodo3")
    lab.start_nodes("nodo3")


def value_is_found_nowhere(lab: SecretLab) -> None:
    needles = [MARK, *map(digest, (FIRST, SECOND, FENCE))]
    for node in lab.nodes():
        found = lab.attempt(node, "grep -rlsF -D skip -f - /etc/relevo /var/lib/relevo* /var/log/relevo /run/relevo /var/tmp/calls /proc/[0-9]*/cmdline",
                            "\n".join(needles)).stdout
        expect(found.split() == ["/var/tmp/calls"], f"on {node}, only the agent's own record has a value or its digest: {found.split()}")
    expect("logging in with ***" in lab.script("nodo2", "cat /var/log/relevo/*.log"), "the agent's output is logged without the value")
    output = lab.script("nodo1", """cibadmin -Q; pcs config; pcs status --full; crm configure show; relevo history; relevo explain db
        relevo secret list; pcs resource disable db --plan; crm_simulate -LS
        relevo export; pcs cluster report /var/tmp/report; tar -xOf /var/tmp/report*""")
    keys = lab.script("nodo1", f"grep -h . {KEYS}/*").split()
    expect(not any(needle in output for needle in needles + keys), "no command output and no report has a value or a key")
    expect(lab.script("nodo1", "crm_resource -r db -g login") == "lrm://\n", "the parameter reads as the placeholder")
    for command, value in (("config", FIRST), ("resource config", FIRST), ("stonith config", FENCE)):
        expect(value in lab.script("nodo1", f"pcs {command} --show-secrets"), f"'pcs {command} --show-secrets' shows the value to root")
    output = lab.script("nodo1", f"{AS_HACLUSTER} pcs config --show-secrets")
    expect(MARK not in output and "only root" in output, "--show-secrets shows no value to hacluster")


def bad_input_is_refused(lab: SecretLab) -> None:
    before = lab.script("nodo1", "cibadmin -Q -o resources")
    lab.expect_refusal("cibsecret set nothing login x", "does not exist")
    lab.expect_refusal("relevo secret set db login", "empty", "\n")
    lab.expect_refusal("relevo secret set db login", "longer than 64 KiB", "x" * 65537)
    lab.expect_refusal("relevo secret set power login", "line break", "a\nb")
    lab.expect_refusal("relevo secret set db logn", "--force", "x")
    lab.expect_refusal("relevo secret set db login x", "standard input")
    lab.expect_refusal("cibsecret -C stash db login", "does not accept -C")
    lab.expect_refusal(f"{AS_HACLUSTER} relevo secret get db login", "only root")
    lab.expect_refusal(f"{AS_HACLUSTER} relevo secret set db login --root /.", "only root", "x")
    expect(lab.script("nodo1", "cibadmin -Q -o resources") == before, "the refused commands have changed nothing")
    lab.script("nodo1", "relevo secret set db login", "\ufeff" + "x" * 65536 + "\r\n")
    lab.expect_call("nodo3", "db start", "x" * 65536)


def stash_and_delete(lab: SecretLab) -> None:
    lab.script("nodo1", "pcs resource update db login=plain-value")
    expect("db login" not in lab.script("nodo1", "relevo secret list"), "a plain-text value replaces the secret")
    output = lab.script("nodo1", "cibsecret stash db login; cibadmin -Q; relevo history")
    expect("plain-value" not in output and stored(lab) == "plain-value", "stash hides the value in the CIB and in the history")
    output = lab.script("nodo1", "cibsecret unstash db login; cibsecret -C set db login other; crm_resource -r db -g login; cibsecret -C get db login")
    expect(output == "plain-value\nother\n", "unstash restores the value, and -C does not change the parameter")
    lab.script("nodo1", "relevo secret set db login; pcs config backup /var/tmp/backup", SECOND)
    output = lab.script("nodo1", "cibsecret delete power login; pcs resource delete db; cibadmin -Q -o resources")
    expect("lrm://" not in output, "deleting a secret or its resource removes the value")


def backup_has_keys(lab: SecretLab) -> None:
    for node in ("nodo3", "nodo2"):
        lab.script(node, "relevo cluster stop --force")
    lab.expect_refusal("cibsecret set power login x", "quorum")
    for node in lab.nodes():
        lab.script(node, f"relevo cluster destroy --force; test ! -e {KEYS}")
    output = lab.script("nodo1", """export RELEVO_ROOT=/var/tmp/restored
        pcs config restore /var/tmp/backup.tar.bz2 --local; relevo secret get db login""")
    expect(SECOND in output, "a restore to a stopped node includes the secrets")
    lab.prepare()
    lab.start_nodes(*lab.nodes())
    lab.script("nodo1", "pcs config restore /var/tmp/backup.tar.bz2")
    expect(stored(lab, "nodo3") == SECOND, "a restore to a new running cluster gives the secrets to all nodes")


def test() -> None:
    with SecretLab() as lab:
        lab.prepare()
        lab.start_nodes(*lab.nodes())
        for step in (missing_value_fails_start, absent_node_catches_up, new_value_restarts, manual_runs_get_value, lost_keys_are_restored,
                     fence_agent_gets_value, value_is_found_nowhere, bad_input_is_refused, stash_and_delete, backup_has_keys):
            step(lab)


if __name__ == "__main__":
    main(test)
