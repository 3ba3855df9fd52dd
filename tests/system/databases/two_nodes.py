"""The manual's recipes for databases work on two nodes, through a failover, the return of the old primary and an update.

usage: two_nodes.py paf|pgsql|galera|redis    with tests/support and tests/docs in PYTHONPATH

The nodes run systemd. The commands that prepare PAF, create the resources and start the update are read from the manual.
"""
import re
import sys

from database import LIMIT, Database
from databases import installed_database
from doctor_findings import problems_in
from labkit import Lab, expect, main, wait_until
from markdown import GUIDE, code_blocks  # type: ignore[import]
from skips import need_program

AGENTS = {"paf": "pgsqlms", "pgsql": "pgsql", "galera": "galera", "redis": "redis"}
NODES = ("nodo1.example.com", "nodo2.example.com")
REQUEST_REBOOT = "touch /run/reboot-required"
ROWS_AT_RISK = 20  # what the client writes in one second


def block_with(page: str, text: str) -> str:
    return str(next(block.text for block in code_blocks((GUIDE / page).read_text(encoding="utf-8")) if text in block.text))


def for_lab(commands: str) -> str:
    return commands.replace("192.0.2.", "172.31.0.").replace("cidr_netmask=24", "cidr_netmask=16").replace("node1,node2", ",".join(NODES))


def copy_to_standby(database: Database, standby: str, primary: str) -> None:
    database.shell(standby, block_with("databases.md", "pg_basebackup").replace("PRIMARY", primary))


def prepare_paf(database: Database) -> None:
    database.on_each(database.nodes, for_lab(block_with("databases.md", "replication.conf"))
                     + "echo host postgres postgres 172.31.0.1/32 trust >> pg_hba.conf; systemctl reload postgresql")
    copy_to_standby(database, "nodo2", "nodo1")
    database.shell("nodo1", "systemctl stop postgresql")


def recipe(name: str) -> str:
    """Returns the commands that create the resources. The clone is always db-clone."""
    agent = f"ocf:heartbeat:{AGENTS[name]} "
    if name == "pgsql":
        commands = block_with("tutorial-postgresql.md", agent).replace(" nodo3.example.com", "")
        return re.sub(r"(?<= )pgsql(?= ocf|-clone)", "db", commands)
    commands = "".join(block_with("databases.md", text) for text in ("cp cib.xml old.xml", agent, "cib-push"))
    if name == "paf":
        commands = block_with("databases.md", "cluster disable") + commands
    return for_lab(commands)


def set_up(database: Database, name: str) -> None:
    if name == "paf":
        prepare_paf(database)
    else:
        database.create_data()
    database.shell("nodo2", database.shell("nodo1", "relevo cluster create | grep '^relevo vip join'"))
    # A fenced node stays off until the test powers it on, as a server does for minutes.
    database.shell("nodo1", "relevo stonith create power fence_relevo_lab; relevo fencing setup --yes; relevo property set stonith-action=off")
    if name == "pgsql":
        database.shell("nodo1", "relevo cluster disable --all")
    database.shell("nodo1", recipe(name))
    database.wait_until_healthy()
    database.create_table()


def lose_primary(database: Database, name: str) -> None:
    wait_until("the client has written for some seconds", lambda: len(database.acknowledged) > 5 * ROWS_AT_RISK, LIMIT, 0.5)
    lost = database.primary()
    database.lab.lab("power-off", lost)
    if name == "paf":  # The manual warns that asynchronous replication can lose the last transactions.
        del database.acknowledged[-ROWS_AT_RISK:]
    database.check_rows("a power loss", absent=1)
    database.lab.lab("power-on", lost)
    if name == "paf":
        copy_to_standby(database, lost, database.primary())
    else:
        database.repair(lost)
    if name in ("paf", "pgsql"):
        database.shell(lost, "relevo cluster start")
    database.check_rows(f"the return of {lost}")
    written = database.rows(database.primary())
    wait_until(f"{lost} has all rows", lambda: written <= database.rows(lost), LIMIT, 1)
    expect([node.split(".")[0] for node in database.fenced_nodes()] == [lost], f"only {lost} has been fenced, once")


def update(database: Database, name: str) -> None:
    command = f"relevo cluster update --run '{REQUEST_REBOOT}'"
    if name == "pgsql":
        command = block_with("tutorial-postgresql.md", "cluster update").strip().replace("COMMAND", REQUEST_REBOOT)
    resets, fenced = database.lab.resets(), database.fenced_nodes()
    # The update continues without the terminal, which the reboot of its node would close.
    print(database.shell("nodo1", f"{command} 2>&1 | sed '/update continues/q'"))

    def final_progress() -> str:
        progress = database.shell("nodo1", "relevo cluster update --status 2>&1", check=False)
        return progress if "is complete" in progress or "has stopped" in progress else ""

    progress = wait_until("the update ends", final_progress, 3 * LIMIT, 2)
    expect("is complete" in progress, f"the update is complete\n{progress}")
    expect(all(count == resets[node] + 1 for node, count in database.lab.resets().items()), "each node has rebooted once")
    database.check_rows("an update with reboots")
    expect(len(database.fenced_nodes()) <= len(fenced), "the update has fenced no node")


def test() -> None:
    name = sys.argv[1]
    kind = installed_database(name)
    need_program("/lib/systemd/systemd", "systemd")
    # With a simulated watchdog, a host that reboots itself starts again.
    with Lab(nodes=2, bare=True, systemd=True, watchdog=1) as lab:
        database = kind(lab)
        set_up(database, name)
        with database.client_writing():
            database.check_rows("the first start")
            lose_primary(database, name)
            update(database, name)
        problems = problems_in(lab.sh("nodo1", "relevo", "doctor", "--json", check=False))
        expect(all(grade != "FAIL" for grade, _ in problems), "the doctor finds no failure")


if __name__ == "__main__":
    main(test)
