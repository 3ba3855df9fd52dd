"""A relevo-hostd of the previous release keeps API tokens in its shared data, and does not restore a revoked one."""
import contextlib
import json
import subprocess
from collections.abc import Iterator

from api_caller import TWO, with_new_token
from api_schema import curl_status
from kit import PASSWORD, Client, cluster
from labkit import RELEVO, Lab, expect, main, wait_until
from releases import Programs

ROOT, PORT = "/run/previous", 3333


@contextlib.contextmanager
def previous_daemon(lab: Lab, programs: str) -> Iterator[None]:
    """Runs the previous release on nodo2 as a third host, with its own files and port."""
    script = f"mkdir -p {ROOT}/run {ROOT}/var/lib; echo $$ > {ROOT}/pid; exec {programs}/bin/relevo-hostd --root {ROOT} --port {PORT}"
    with subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", "sh", "-c", script]):
        try:
            wait_until("the previous release answers", lambda: curl_status(lab, "nodo2", f"https://127.0.0.1:{PORT}/relevo/v1/about") == "200")
            yield
        finally:
            lab.sh("nodo2", "sh", "-c", f"kill $(cat {ROOT}/pid)", check=False)


def stored_tokens(lab: Lab) -> set[str]:
    entries = json.loads(lab.sh("nodo2", "find", ROOT, "-name", "hosts.json", "-exec", "cat", "{}", "+"))["entries"]
    return {entry["value"]["name"] for name, entry in entries.items() if name.startswith("api-token/") and entry["value"]}


def previous_release() -> None:
    with Programs() as programs, cluster("curl") as (lab, key):
        client = Client(lab, key)
        with previous_daemon(lab, programs.top):
            lab.sh("nodo1", "pcs", "host", "auth", "previous", f"addr={TWO}:{PORT}", "-u", "hacluster", "-p", PASSWORD)
            kept, revoked = (with_new_token(lab, client, name, "viewer") for name in ("kept", "revoked"))
            expect(stored_tokens(lab) == {"kept", "revoked"}, "the previous release stores the tokens")
        expect("cannot reach previous" in lab.sh("nodo1", "sh", "-c", "relevo token revoke revoked 2>&1"), "a revocation names the unreachable host")
        with previous_daemon(lab, programs.top):
            wait_until("the previous release has synchronized", lambda: stored_tokens(lab) == {"kept"})
            expect((kept.send("me").status, revoked.send("me").status) == (200, 401), "its outdated copy neither drops nor restores a token")


main(previous_release)
