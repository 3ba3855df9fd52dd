"""`relevo service add` keeps the PostgreSQL that has the data, although the other node has the virtual IP."""
import os
import pty
import select
import subprocess
import time

from labkit import RELEVO, VIP, Lab, expect, main, wait_until
from service_command import configuration, enable_fencing, quick_start, services, unit_states
from skips import need_program
from systemd_lab import shell, wait_idle

ADD = f"relevo service add postgresql --vip {VIP}"
DATA = "/var/lib/postgresql"
QUESTION = b"[Y/n]"


def sql(lab: Lab, node: str, statement: str) -> str:
    return shell(lab, node, f"cd /; runuser -u postgres -- psql -XAtqc '{statement}'", check=False)


def on_terminal(lab: Lab, command: str, answer: str = "", typed_before: str = "") -> tuple[int, bytes]:
    """Runs a command on nodo2 with a terminal, and answers its question. Returns the exit status and the output."""
    terminal, other_end = pty.openpty()
    os.write(terminal, typed_before.encode())
    seen, end = b"", time.monotonic() + 240
    with subprocess.Popen([RELEVO, "lab", "exec", "--name", lab.name, "nodo2", "--", *command.split()],
                          stdin=other_end, stdout=other_end, stderr=other_end, start_new_session=True) as child:
        while time.monotonic() < end:
            if select.select([terminal], [], [], 0.2)[0]:
                seen += os.read(terminal, 65536)
            elif child.poll() is not None:
                break
            if answer and QUESTION in seen:
                os.write(terminal, answer.encode())
                answer = ""
        child.kill()
    os.close(other_end)
    os.close(terminal)
    print(seen.decode())
    return child.returncode, seen


def expect_orders(lab: Lab) -> None:
    wait_idle(lab, "nodo1")
    expect(lab.owners(VIP) == ["nodo2"] and sql(lab, "nodo2", "select id from orders") == "7", "the node with the address has the data")
    expect([active for _, active in unit_states(lab, "postgresql")] == [False, True], "the other copy is stopped")
    expect("rsc_location" not in configuration(lab), "no constraint remains")


def add_again(lab: Lab, options: str = "", typed_before: str = "") -> bytes:
    shell(lab, "nodo2", "relevo service remove postgresql; systemctl start postgresql")
    status, output = on_terminal(lab, f"{ADD} {options}", typed_before=typed_before)
    expect(status == 0, "the addition succeeds")
    expect_orders(lab)
    return output


def test() -> None:
    for program, package in (("pg_ctlcluster", "postgresql"), ("/lib/systemd/systemd", "systemd")):
        need_program(program, package)
    with Lab(nodes=2, bare=True, systemd=True) as lab:
        for node in lab.nodes():
            shell(lab, node, "install -d -o postgres -g postgres /run/postgresql; mkdir -p /var/www/html")
        quick_start(lab, "postgresql")
        enable_fencing(lab)
        wait_until("PostgreSQL answers", lambda: sql(lab, "nodo2", "select 1") == "1", 60, 0.5)
        sql(lab, "nodo2", "create table orders as select 7 as id")
        before = configuration(lab), unit_states(lab, "postgresql")
        expect(lab.owners(VIP) == ["nodo1"] and DATA in shell(lab, "nodo2", f"{ADD} --plan"), "the plan names the data")

        status, output = on_terminal(lab, ADD, "n\n")
        expect(status == 1 and output.index(DATA.encode()) < output.index(QUESTION), "the warning precedes the question")
        expect((configuration(lab), unit_states(lab, "postgresql")) == before, "the answer 'n' changes nothing")

        status, output = on_terminal(lab, ADD)
        expect(status == 0 and QUESTION in output, "the command continues on an unattended terminal")
        expect_orders(lab)
        expect(QUESTION not in add_again(lab, "--yes"), "--yes skips the question")
        expect(QUESTION not in add_again(lab, typed_before="n\n"), "waiting input is not taken as an answer")

        output = add_again(lab, f"--local-files {DATA}")
        expect(DATA.encode() not in output and QUESTION not in output and services(lab)[0]["local_files"] == [DATA],
               "--local-files accepts the data")
        expect(DATA in shell(lab, "nodo1", "relevo service update postgresql --local-files none"), "'none' restores the warning")


if __name__ == "__main__":
    main(test)
